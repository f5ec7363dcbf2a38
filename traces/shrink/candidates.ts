/** Candidate generators shared by our shrinker and the fast-check arbitrary. */
import { isMessageEvent, isMessageLoss } from '../../kernel/base/events/index.js'
import type { Run } from '../../kernel/index.js'
import { continueWith, type LabelledEvent, labelsOf, type Matching, participantsOf } from '../follow/index.js'

const MATCHINGS: readonly Matching[] = ['content', 'oldest', 'newest']

/** A position in the delta-debugging sweep: the matching, the chunk size, and the next chunk's offset from the end. */
export interface ShrinkProgress {
  readonly matching: Matching
  readonly size: number
  readonly from: number
}

/**
 * Replays the run without some events, skipping any that become disabled. The prefix before the first removal is
 * reused.
 */
export function withoutEvents(
  run: Run,
  labels: readonly LabelledEvent[],
  matching: Matching,
  isLeftOut: (index: number) => boolean,
): Run {
  const first = labels.findIndex((_, i) => isLeftOut(i))
  if (first < 0) return run
  const rest = labels.filter((_, i) => i > first && !isLeftOut(i))
  return continueWith(run.prefix(first), rest, matching)
}

/**
 * Yields the strictly shorter runs that result from removing one chunk: halves, quarters, down to single events, for
 * each matching. Each comes with the position from which to resume if it is accepted.
 */
export function* shorterRuns(run: Run, progress?: ShrinkProgress): IterableIterator<[Run, ShrinkProgress]> {
  const start = progress ?? { matching: 'content', size: Math.ceil(run.length / 2), from: 0 }
  const labels = labelsOf(run)
  for (const matching of MATCHINGS.slice(MATCHINGS.indexOf(start.matching))) {
    const isFirst = matching === start.matching
    let size = Math.min(isFirst ? start.size : Math.ceil(run.length / 2), run.length)
    let from = isFirst ? start.from : 0
    for (; size >= 1; size = size === 1 ? 0 : Math.ceil(size / 2), from = 0) {
      // Start at the end: late events depend on early ones, so they are easier to remove.
      for (; from < run.length; from += size) {
        const end = run.length - from
        const candidate = withoutEvents(run, labels, matching, (i) => i >= end - size && i < end)
        if (candidate.length < run.length) yield [candidate, { matching, size, from }]
      }
    }
  }
}

/** Yields the run without all events of one node, one client or one event type. */
export function* withoutParticipants(run: Run): IterableIterator<Run> {
  const labels = labelsOf(run)
  const participants = labels.map(({ scheduled }) => [scheduled.type, ...participantsOf(scheduled)])
  for (const participant of new Set(participants.flat()))
    for (const matching of MATCHINGS)
      yield withoutEvents(run, labels, matching, (i) => participants[i]!.includes(participant))
}

/** Yields the run without each pair of events. Some, such as a crash and its restart, can only be removed together. */
export function* withoutPairs(run: Run): IterableIterator<Run> {
  const labels = labelsOf(run)
  for (const matching of ['content', 'oldest'] satisfies Matching[])
    for (let first = 0; first < run.length; first++)
      for (let second = first + 1; second < run.length; second++)
        yield withoutEvents(run, labels, matching, (i) => i === first || i === second)
}

/** Yields the run with each message loss replaced by a delivery, so that an irrelevant loss does not look necessary. */
export function* withoutLosses(run: Run): IterableIterator<Run> {
  const labels = labelsOf(run)
  for (const index of labels.keys()) yield* withDelivery(run, labels, index)
}

/** Yields the run with the loss at `index` replaced by a delivery; nothing for other events. */
export function* withDelivery(run: Run, labels: readonly LabelledEvent[], index: number): IterableIterator<Run> {
  const { scheduled, position } = labels[index]!
  if (!isMessageEvent(scheduled) || !isMessageLoss(scheduled)) return
  const arrives: LabelledEvent = { scheduled: { ...scheduled, type: 'deliver' }, position }
  yield continueWith(run.prefix(index), [arrives, ...labels.slice(index + 1)], 'content')
}
