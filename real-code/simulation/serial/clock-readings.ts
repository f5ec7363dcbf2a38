/** Compares two times that come from clocks: each must be a reading of its own run, plus the same offset. */

/** What the clocks of a run have shown, in milliseconds since its start. */
export interface ClockReadings {
  /** Includes 0. */
  readonly timesMs: readonly number[]
  /** Set if a crash has erased readings. They lie between the known ones. */
  readonly hasGaps: boolean
  /** The most by which a server has been ahead of `timesMs`. */
  readonly leadMs: number
}

export const SECOND_MS = 1_000
/** The units to which programs round a time. */
const UNITS_MS = [SECOND_MS, 60_000, 3_600_000, 86_400_000]

export const latestReadingOf = ({ timesMs }: ClockReadings): number => Math.max(...timesMs.map(Math.abs))

export function timesAgree(oneMs: number, one: ClockReadings, otherMs: number, other: ClockReadings): boolean {
  const [difference, leadMs] = [oneMs - otherMs, Math.max(one.leadMs, other.leadMs)]
  const latestMs = Math.max(latestReadingOf(one), latestReadingOf(other))
  // A run starts at midnight, so a reading is rounded down to another unit only after a whole one. Seconds are also rounded up.
  const units = UNITS_MS.filter(
    (unit) => oneMs % unit === 0 && otherMs % unit === 0 && latestMs >= (unit === SECOND_MS ? 1 : unit),
  )
  const slackMs = leadMs + Math.max(1, ...units) - 1
  if (one.hasGaps || other.hasGaps) return Math.abs(difference) <= latestMs + slackMs
  return one.timesMs.some((a) => other.timesMs.some((b) => Math.abs(difference - (a - b)) <= slackMs))
}
