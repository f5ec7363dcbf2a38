/**
 * `total-queue`: every acknowledged `enqueue` has a matching `dequeue` or `drain`. The recorder must empty the queue
 * before the history ends. Findings:
 *
 * - `lost`: acknowledged but never dequeued;
 * - `unexpected`: dequeued without an enqueue, or with only failed ones.
 *
 * `duplicated` elements (more dequeues than attempts) and `recovered` ones (unacknowledged enqueues) are counted but
 * allowed. `exactly-once` and `queue` reject duplicates.
 *
 * The verdict is `unknown` if indeterminate dequeues or drains could account for all lost elements.
 *
 * Source: `jepsen.checker/total-queue`. Differences: failed operations have no effect, and Jepsen reports the `unknown`
 * case as lost.
 */

import { Numbering } from '../../kernel/base/integers/index.js'
import type { Operation } from '../history/index.js'
import {
  type FindingPhrases,
  Findings,
  listingReason,
  mentionsOf,
  type ObjectResult,
  plural,
  tallyChecker,
} from '../tally/index.js'
import { dequeuedValues, unexpectedDequeue, withAttempt } from './queue.js'

const phrases: FindingPhrases = {
  lost: {
    reason: listingReason('acknowledged element', 'never dequeued'),
    sentence: ({ operations: [enqueue] }, format) =>
      `${format.operation(enqueue!)} was acknowledged, but the element was never dequeued`,
  },
  unexpected: unexpectedDequeue,
}

/** O(operations and elements drained). */
export const totalQueue = () =>
  tallyChecker({
    name: 'total-queue',
    needsResult: 'drain',
    isKeyed: true,
    phrases,
    prepare: () => judge,
  })

function judge(operations: readonly Operation[]): ObjectResult {
  const findings = new Findings()
  const elements = new Numbering()
  const [attempted, acknowledged, out]: [number[], number[], number[]] = [[], [], []]
  const increment = (counts: number[], element: number) => {
    counts[element] = (counts[element] ?? 0) + 1
  }
  for (const { f, status, input } of operations) {
    if (f !== 'enqueue' || status === 'fail') continue
    increment(attempted, elements.of(input))
    if (status === 'ok') increment(acknowledged, elements.of(input))
  }
  for (const operation of operations) {
    for (const value of dequeuedValues(operation)) {
      const element = elements.of(value)
      increment(out, element)
      if (attempted[element] === undefined) findings.add('unexpected', () => withAttempt(operation, value, operations))
    }
  }
  const counts = { attempted: 0, acknowledged: 0, ok: 0, recovered: 0, duplicated: 0 }
  for (const element of elements.values.keys()) {
    const [tries, acks, dequeues] = [attempted[element] ?? 0, acknowledged[element] ?? 0, out[element] ?? 0]
    counts.attempted += tries
    counts.acknowledged += acks
    counts.ok += Math.min(tries, dequeues)
    counts.recovered += Math.max(0, Math.min(tries, dequeues) - acks)
    if (tries > 0) counts.duplicated += Math.max(0, dequeues - tries)
  }
  const lost = lostOf(operations, elements, out)
  const indeterminate = operations.filter(({ f, status }) => f !== 'enqueue' && status !== 'ok' && status !== 'fail')
  const isDrained = indeterminate.some(({ f }) => f === 'drain')
  if (lost.length > 0 && findings.count('unexpected') === 0 && (isDrained || lost.length <= indeterminate.length)) {
    const takes = plural(indeterminate.length, `operation`)
    const unknown = `${plural(lost.length, 'acknowledged element')} never dequeued, but ${takes} with an unknown outcome may account for this`
    return { counts, findings, unknown }
  }
  const drains = operations.filter(({ f }) => f === 'drain')
  if (lost.length > 0 && drains.length > 0 && drains.every(({ status }) => status === 'fail'))
    return {
      counts,
      findings,
      unknown: `${plural(lost.length, 'acknowledged element')} never dequeued, but no drain succeeded`,
    }
  for (const enqueue of lost) findings.add('lost', () => ({ value: enqueue.input, operations: mentionsOf(enqueue) }))
  if (counts.acknowledged + counts.ok > 0) return { counts, findings }
  return { counts, findings, vacuous: 'no enqueue was acknowledged, and nothing was dequeued' }
}

/** Returns the acknowledged enqueues without a dequeue. Dequeues are matched to the earliest enqueues. */
function lostOf(operations: readonly Operation[], elements: Numbering, out: readonly number[]): readonly Operation[] {
  const left = [...out]
  return operations.filter(({ f, status, input }) => {
    if (f !== 'enqueue' || status !== 'ok') return false
    const element = elements.of(input)
    const isDequeued = (left[element] ?? 0) > 0
    if (isDequeued) left[element]! -= 1
    return !isDequeued
  })
}
