/** The rules of the reference implementation for a clock with `maxDelay`. Without that option, no message ever ages. */
import { type ReferenceEnvelope, type ReferenceState, writtenOnce } from './state.js'

const isSameLink = (a: ReferenceEnvelope, b: ReferenceEnvelope): boolean => a.from === b.from && a.to === b.to

export const isCopy = (a: ReferenceEnvelope, b: ReferenceEnvelope): boolean =>
  isSameLink(a, b) && writtenOnce(a.message) === writtenOnce(b.message)

export class Delays {
  constructor(
    readonly maxDelay: number,
    readonly fifo: boolean,
  ) {}

  /** An expired message stays in flight, and is never delivered. */
  readonly isExpired = ({ age }: ReferenceEnvelope): boolean => age > this.maxDelay

  /** Of equal messages, an event takes the oldest that can still arrive, which leaves the others the most time. */
  isTaken({ flight }: ReferenceState, position: number): boolean {
    const copies = [...flight.keys()].filter((i) => isCopy(flight[i]!, flight[position]!))
    return position === (copies.find((i) => this.fifo || !this.isExpired(flight[i]!)) ?? copies[0])
  }

  /** Time waits for a message that has used up its delay, unless something keeps it from ever arriving in time. */
  holdsTime(s: ReferenceState, position: number): boolean {
    const envelope = s.flight[position]!
    const ahead = this.fifo ? s.flight.slice(0, position).filter((other) => isSameLink(other, envelope)) : []
    const isBlocked = !s.nodes[envelope.to]!.up || isCutOff(s, envelope) || ahead.some(this.isExpired)
    return envelope.age === this.maxDelay && isAging(s, envelope) && !isBlocked
  }

  /** The messages in flight after one tick. All that have expired have the same age. */
  afterTick(s: ReferenceState): ReferenceEnvelope[] {
    const staysAsItIs = (each: ReferenceEnvelope) =>
      this.maxDelay === Infinity || this.isExpired(each) || !isAging(s, each)
    return s.flight.map((each) => (staysAsItIs(each) ? each : { ...each, age: each.age + 1 }))
  }
}

export const isCutOff = ({ groups }: ReferenceState, { from, to }: ReferenceEnvelope): boolean =>
  groups !== null && !groups.some((group) => group.includes(from) && group.includes(to))

export const hasSlowEnd = ({ nodes }: ReferenceState, { from, to }: ReferenceEnvelope): boolean =>
  [from, to].some((id) => nodes[id]!.marks.includes('slow'))

/** A paused node may have the message in its socket already, so its pause is no delay of the network. */
const isAging = (s: ReferenceState, envelope: ReferenceEnvelope): boolean =>
  !hasSlowEnd(s, envelope) && !s.nodes[envelope.to]!.marks.includes('paused')

/** A duplicate is as old as its original, which for a late one is the youngest of equal messages. */
export function duplicatesOf({ flight }: ReferenceState, position: number, fifo: boolean): ReferenceEnvelope[][] {
  const envelope = flight[position]!
  const late = [...flight, flight.findLast((other) => isCopy(other, envelope))!]
  const isFollowed = flight.slice(position).some((other) => isSameLink(other, envelope) && !isCopy(other, envelope))
  return fifo && isFollowed ? [late, flight.toSpliced(position, 0, envelope)] : [late]
}
