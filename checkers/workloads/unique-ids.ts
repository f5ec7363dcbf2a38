/**
 * `unique-ids`: no identifier is generated twice. Findings:
 *
 * - `repeated`: two successful `generate` operations returned the same identifier.
 *
 * Source: `jepsen.checker/unique-ids`.
 */

import { Numbering } from '../../kernel/base/integers/index.js'
import { type Operation, showValue } from '../history/index.js'
import {
  type FindingPhrases,
  Findings,
  listingReason,
  mentionsOf,
  type ObjectResult,
  tallyChecker,
} from '../tally/index.js'

const phrases: FindingPhrases = {
  repeated: {
    reason: listingReason('identifier', 'generated more than once', 'was'),
    sentence: ({ value, operations: [again, first] }, format) =>
      `${format.operation(again!)} gave ${showValue(value!)}, as ${format.operation(first!)} had done`,
  },
}

/** O(operations). */
export const uniqueIds = () =>
  tallyChecker({
    name: 'unique-ids',
    needsResult: 'generate',
    isKeyed: true,
    phrases,
    prepare: () => judge,
  })

function judge(operations: readonly Operation[]): ObjectResult {
  const findings = new Findings()
  const ids = new Numbering()
  const first: Operation[] = []
  let acknowledged = 0
  for (const operation of operations) {
    if (operation.status !== 'ok') continue
    acknowledged += 1
    const value = operation.output!
    const id = ids.of(value)
    if (id === first.length) first.push(operation)
    else findings.add('repeated', () => ({ value, operations: mentionsOf(operation, first[id]!) }))
  }
  const counts = { attempted: operations.length, acknowledged, repeated: findings.count('repeated') }
  return acknowledged > 1 ? { counts, findings } : { counts, findings, vacuous: 'fewer than two identifiers' }
}
