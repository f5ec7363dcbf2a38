/** Measures the delays of a run as `maxDelay` counts them, whether or not its clock has that option. */
import { EVENT } from '../../base/events/index.js'
import { kindOf, operandOf, ticksOf } from '../../system/events.js'
import type { StepLog } from '../../system/successor.js'
import { isAging, isAwaited } from '../../system/time/delays.js'
import type { Run } from '../run.js'

export interface Delay {
  readonly ticks: number
  /** The type of the message. */
  readonly type: string
  /** Counts from 1. This step delivers the message, or else it is the last tick for which the message could have arrived. */
  readonly step: number
  readonly isDelivered: boolean
}

/**
 * Returns the longest delay, or `undefined` if no message waits for a tick. A `maxDelay` of that many ticks allows the run. A message
 * that never arrives counts too, since time would have waited for it.
 */
export function longestDelayOf({ system, states, choices }: Run): Delay | undefined {
  let longest: Delay | undefined
  let ages = system.inFlight(system.initial).map(() => 0)
  for (const [i, { event, alternative }] of choices.entries()) {
    const state = states[i]!
    const inFlight = system.inFlight(state)
    const note = (position: number, isDelivered: boolean): void => {
      const ticks = ages[position]!
      if (ticks > (longest?.ticks ?? 0) || (isDelivered && ticks === longest?.ticks && !longest.isDelivered))
        longest = { ticks, type: system.messages.typeOf(inFlight[position]!), step: i + 1, isDelivered }
    }
    if (kindOf(event) === EVENT.tick) {
      ages = ages.map((age, position) => (isAging(system, state, inFlight[position]!) ? age + ticksOf(event) : age))
      for (const [position, envelope] of inFlight.entries())
        if (isAwaited(system, state, envelope)) note(position, false)
      continue
    }
    const log: StepLog = { reaction: undefined, removed: [], added: [], vanished: [] }
    system.successor(state, event, alternative, log)
    if (kindOf(event) === EVENT.deliver) note(log.removed[0]!, true)
    const addedAge = kindOf(event) === EVENT.duplicate ? ages[inFlight.lastIndexOf(operandOf(event))]! : 0
    ages =
      log.insertedAt === undefined
        ? [...ages.filter((_, position) => !log.removed.includes(position)), ...log.added.map(() => addedAge)]
        : ages.toSpliced(log.insertedAt, 0, ages[log.insertedAt - 1]!)
  }
  return longest
}
