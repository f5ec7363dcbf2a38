/**
 * A leap is a tick in which many ticks pass, with no other step between them. No node changes in a tick, so a leap is allowed wherever
 * one tick is, until a message is due (`delays.ts`), and it keeps every skew. Programs cannot leap, because their timers and keys are due
 * at certain ticks.
 */
import { EVENT } from '../../base/events/index.js'
import type { ScheduledEvent } from '../../base/scheduled-event.js'
import { kindOf, ticksOf } from '../events.js'

/** The last tick of any run. It leaves room for several of the most distant deadlines that a look ahead finds, and fits into a `tickEvent`. */
export const TIME_MAX = 2 ** 44

/** Pairs of a time, and the number of ticks that pass at once from there. Searches list that leap in the place of the single tick. */
export type Timetable = readonly (readonly [from: number, ticks: number])[]

/** The options of a system whose clock goes beyond the declared horizon. */
export interface ExtendedClock {
  readonly lastTick: number
  readonly leaps?: Timetable
}

/** The ticks from this time to the end of the leap in which it lies, if any. */
export function restOfLeap(leaps: Iterable<Timetable[number]>, time: number): number | undefined {
  for (const [from, ticks] of leaps) if (from <= time && time < from + ticks) return from + ticks - time
  return undefined
}

export const tickOf = (ticks: number): ScheduledEvent => (ticks === 1 ? { type: 'tick' } : { type: 'tick', by: ticks })

/** The ticks that pass in an event. */
export const ticksIn = (event: ScheduledEvent): number => (event.type === 'tick' ? (event.by ?? 1) : 0)

/** The same run with fewer steps: each stretch of ticks becomes one leap. */
export function withAdjacentTicksMerged(events: readonly ScheduledEvent[]): ScheduledEvent[] {
  const merged: ScheduledEvent[] = []
  for (const event of events) {
    const isAdjacent = event.type === 'tick' && merged.at(-1)?.type === 'tick'
    merged.push(isAdjacent ? tickOf(ticksIn(merged.pop()!) + ticksIn(event)) : event)
  }
  return merged
}

export const hasLeap = ({ choices }: { readonly choices: readonly { readonly event: number }[] }): boolean =>
  choices.some(({ event }) => kindOf(event) === EVENT.tick && ticksOf(event) > 1)

/** The time at which these events end, and the leaps among them. */
export function extendedClockOf(events: readonly ScheduledEvent[]): Required<ExtendedClock> {
  const leaps: [number, number][] = []
  let lastTick = 0
  for (const ticks of events.map(ticksIn)) {
    if (ticks > 1) leaps.push([lastTick, ticks])
    lastTick += ticks
  }
  return { lastTick, leaps }
}
