/**
 * A network without order. An inbox maps each envelope to its copies, and those map an age and a standing to their number. Without a
 * bound on delays, every age is 0.
 */
import type { MatchState } from '../space.js'
import { EMPTY } from './integer-maps.js'
import { LazyNetwork, type LinkDelay, type PossibleDelivery } from './network.js'

/** Time waits for a `due` copy. An `unsent` one may have been lost in a crash, and a `spare` one stands for any number of duplicates. */
const STANDING = { due: 0, unsent: 1, spare: 2 } as const
const STANDINGS = 4

export class UnorderedNetwork extends LazyNetwork {
  readonly mustDrain = this.boundsDelays && !this.loses

  send(state: number[], envelopes: readonly number[]): void {
    const standing = this.duplicates && !this.mustDrain ? STANDING.spare : STANDING.due
    for (const envelope of envelopes) this.#change(state, envelope, (copies) => this.#added(copies, standing, 1))
  }

  *deliveries(state: MatchState, node: number, _from?: number, message?: object): Generator<PossibleDelivery> {
    for (const [envelope, copies] of this.entriesLike(state[this.nodeCount + node]!, message))
      if (!this.boundsDelays) yield { envelope, way: this.maps.lastKey(copies) }
      else for (const [way] of this.maps.entries(copies, 'descending')) yield { envelope, way }
  }

  deliver(state: number[], { envelope, way }: PossibleDelivery): void {
    if (way % STANDINGS === STANDING.spare) return
    const spare = way - (way % STANDINGS) + STANDING.spare
    this.#change(state, envelope, (copies) =>
      this.#added(this.duplicates ? this.#added(copies, spare, 1) : copies, way, -1),
    )
  }

  crash(state: number[], node: number): void {
    if (!this.mustDrain) return
    const unsent = (way: number): number => (way % STANDINGS === STANDING.due ? way + STANDING.unsent : way)
    for (let slot = this.nodeCount; slot < 2 * this.nodeCount; slot++)
      state[slot] = this.maps.map(state[slot]!, (copies, envelope) =>
        this.system.messages.senderOf(envelope) === node && this.mayBeUnsent(envelope)
          ? this.#moved(copies, unsent)
          : copies,
      )
  }

  hasRivals(_envelope: number, isWhole: boolean): boolean {
    return !isWhole
  }

  protected aged(inbox: number, delayOf: (envelope: number) => LinkDelay): number | undefined {
    let isHeld = false
    const after = this.maps.map(inbox, (copies, envelope) => {
      const { aged, mayExpire } = delayOf(envelope)
      const left = this.#moved(copies, (way) => {
        const [age, standing] = [aged(Math.floor(way / STANDINGS)), way % STANDINGS]
        isHeld ||= age === undefined && standing === STANDING.due && !mayExpire
        return age === undefined ? undefined : age * STANDINGS + standing
      })
      return left === EMPTY ? undefined : left
    })
    return isHeld ? undefined : after
  }

  #change(state: number[], envelope: number, change: (copies: number) => number): void {
    const slot = this.nodeCount + this.system.messages.receiverOf(envelope)
    const copies = change(this.maps.get(state[slot]!, envelope) ?? EMPTY)
    state[slot] = this.maps.with(state[slot]!, envelope, copies === EMPTY ? undefined : copies)
  }

  #added(copies: number, way: number, count: number): number {
    const sum = way % STANDINGS === STANDING.spare ? 1 : (this.maps.get(copies, way) ?? 0) + count
    return this.maps.with(copies, way, sum === 0 ? undefined : sum)
  }

  #moved(copies: number, move: (way: number) => number | undefined): number {
    return this.maps.entries(copies).reduce((result, [way, count]) => {
      const to = move(way)
      return to === undefined ? result : this.#added(result, to, count)
    }, EMPTY)
  }
}
