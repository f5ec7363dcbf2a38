/** The leaps that a stepper offers. A leap of n ticks stands for n single ticks, so it can be entered halfway. */
import { EVENT } from '../../../kernel/base/events/index.js'
import { kindOf, type State, type System } from '../../../kernel/index.js'
import { restOfLeap, tickEvent, ticksAllowed } from '../../../kernel/system/time/index.js'

/** Returns an enabled event as it is, unless it is a tick within a leap of the timetable. That becomes the rest of the leap. */
export function withRestOfLeap(system: System, state: State, event: number): number {
  if (kindOf(event) !== EVENT.tick) return event
  const rest = restOfLeap(system.cluster.leaps ?? [], system.timeAt(state))
  return rest === undefined ? event : tickEvent(Math.min(rest, ticksAllowed(system, state)))
}

/** Returns an enabled event as it is, unless it is a leap. That becomes its first tick. */
export const withSingleTick = (event: number): number => (kindOf(event) === EVENT.tick ? tickEvent(1) : event)
