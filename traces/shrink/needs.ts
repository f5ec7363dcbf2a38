/**
 * Checks which events of a counterexample are necessary. Each event is removed along with its dependants: the rest is
 * replayed as far as possible, matching messages by content and by position.
 */
import type { Run } from '../../kernel/index.js'
import { labelsOf, type Matching } from '../follow/index.js'
import { withDelivery, withoutEvents } from './candidates.js'
import { type FailsAt, type ShrinkOptions, untilFailure } from './shrink.js'

const MATCHINGS: readonly Matching[] = ['content', 'same', 'oldest', 'newest']

/**
 * Returns, for each event of a failing run, a run without it that still fails, or `null` if the event is necessary.
 * Returns `undefined` if stopped, or if the budget is spent.
 */
export function failingWithout(
  run: Run,
  failsAt: FailsAt,
  { shouldStop = () => false, budget }: ShrinkOptions = {},
): (Run | null)[] | undefined {
  const labels = labelsOf(run)
  const found: (Run | null)[] = []
  for (const index of labels.keys()) {
    if (shouldStop() || budget?.isSpent('removal')) return undefined
    const candidates = [
      ...MATCHINGS.map((matching) => withoutEvents(run, labels, matching, (i) => i === index)),
      ...withDelivery(run, labels, index),
    ]
    for (const candidate of candidates) budget?.spendOn('removal', candidate)
    found.push(candidates.find((candidate) => untilFailure(candidate, failsAt) !== undefined) ?? null)
  }
  return found
}
