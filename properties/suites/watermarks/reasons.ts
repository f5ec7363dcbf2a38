/** Predicts from the configuration when a watermark drops an event or stalls. */
import type { Config } from '../../../models/watermarks/index.js'
import { eventsOf, windowEnd } from '../../../models/watermarks/model.js'

const newestOf = (events: readonly { minute: number }[]): number => Math.max(0, ...events.map(({ minute }) => minute))
const waitsForAll = ({ watermark, idleness }: Config): boolean => watermark === 'per-partition' && !idleness

/** Whether an event that is at most `lateBy` late can find the watermark `margin` or more past the end of its window. */
export function canBePassed(config: Config, lateBy: number, margin: number): boolean {
  const partitions = eventsOf(config)
  return partitions.some((own) =>
    own.some((event) => {
      const before = own.filter((other) => other !== event && other.time - event.time <= lateBy)
      const newest = partitions.map((events) => newestOf(events === own ? before : events))
      const watermark = (waitsForAll(config) ? Math.min(...newest) : Math.max(...newest)) - config.delay
      return watermark >= windowEnd(event.minute, config) + margin
    }),
  )
}

export function droppedInTimeBecause(config: Config): string | undefined {
  const drops = (tried: Config): boolean =>
    canBePassed(tried, Math.min(tried.delay, tried.disorder), tried.allowedLateness)
  if (!drops(config)) return undefined
  if (!drops({ ...config, clockAhead: 0 }))
    return 'one timestamp from a fast clock pushes the watermark ahead, and closes a window whose events are still arriving'
  return config.watermark === 'global'
    ? 'the watermark follows the partition that is read fastest, so punctual events of a slower partition count as late'
    : 'the watermark moves on without a partition that is marked idle, so its events count as late when it resumes'
}

export const eventDroppedBecause = (config: Config): string | undefined =>
  droppedInTimeBecause(config) ??
  (canBePassed(config, config.disorder, config.allowedLateness)
    ? 'an event that is later than the watermark delay can find its window closed, and is dropped without an error'
    : undefined)

/** The ends of the windows that hold an event and that the newest event of these partitions would close. */
export function dueWindows(config: Config, events = eventsOf(config).flat()): number[] {
  const ends = eventsOf(config)
    .flat()
    .map(({ minute }) => windowEnd(minute, config))
  return ends.filter((end) => end <= newestOf(events) - config.delay)
}

export const stalledBecause = (config: Config): string | undefined =>
  waitsForAll(config) &&
  eventsOf(config).some((events) => dueWindows(config, events).length < dueWindows(config).length)
    ? 'the watermark follows the slowest partition, so one partition without new events keeps the window open'
    : undefined
