/**
 * Leaps of time in a run that the user has changed. A leap of n ticks stands for n single ticks, so it can be entered halfway,
 * and as many of its ticks pass as the clock has left.
 */
import { EVENT } from '../../../kernel/base/events/index.js'
import {
  type ChosenEvent,
  kindOf,
  type Run,
  type ScheduledEvent,
  type State,
  type System,
} from '../../../kernel/index.js'
import { tickEvent, tickOf, ticksIn } from '../../../kernel/system/time/index.js'

/** Returns the choice for an event of a resumed schedule, or `undefined` if it must be skipped. */
export function resolveResumed(run: Run, event: ScheduledEvent): ChosenEvent | undefined {
  const { system } = run
  const { clock } = system.cluster
  const ticksLeft = clock === null ? 0 : clock.horizon - system.timeAt(run.last)
  return run.resolve(ticksLeft > 0 && ticksIn(event) > ticksLeft ? tickOf(ticksLeft) : event)
}

/** Returns an enabled event as it is, unless it is a tick within a leap of the timetable. That becomes the rest of the leap. */
export function withRestOfLeap(system: System, state: State, event: number): number {
  if (kindOf(event) !== EVENT.tick) return event
  const { cluster } = system
  const now = system.timeAt(state)
  for (const [from, ticks] of cluster.leaps ?? [])
    if (from <= now && now < from + ticks) return tickEvent(Math.min(from + ticks, cluster.clock!.horizon) - now)
  return event
}

/** Returns an enabled event as it is, unless it is a leap. That becomes its first tick. */
export const withSingleTick = (event: number): number => (kindOf(event) === EVENT.tick ? tickEvent(1) : event)
