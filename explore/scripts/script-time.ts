/** Time passes only in the lines of a script, so they say in advance when it leaps, and how far beyond the horizon it goes. */
import { type ExtendedClock, extendedClockOf, TIME_MAX, tickOf } from '../../kernel/system/time/index.js'
import type { AnyScript } from '../../properties/internal.js'

export const isTickCount = (by: unknown): by is number => Number.isInteger(by) && (by as number) > 0

/** Returns `undefined` if no line leaps. A line whose `by` is a mistake is refused when the script is followed. */
export function timeOfScript({ lines }: AnyScript): ExtendedClock | undefined {
  const patterns = lines.flatMap((line) => ('pattern' in line && line.pattern.type === 'tick' ? [line.pattern] : []))
  const { lastTick, leaps } = extendedClockOf(patterns.map(({ by }) => tickOf(isTickCount(by) ? by : 1)))
  if (leaps.length === 0) return undefined
  return { lastTick: Math.min(lastTick, TIME_MAX), leaps: leaps.filter(([from, ticks]) => from + ticks <= TIME_MAX) }
}
