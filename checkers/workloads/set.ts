/**
 * `set`: the final read must contain every element acknowledged before it began, and only added elements. The final
 * read is the last to complete successfully. Of the earlier reads, only each replica's last one that is marked final is
 * checked too. Findings:
 *
 * - `lost`: an acknowledged element is missing;
 * - `unexpected`: an element's add had not begun, or failed;
 * - `duplicated`: any read contains an element more than once.
 *
 * Elements that are present without a timely acknowledgement are counted as `recovered`.
 *
 * Source: `jepsen.checker/set`. Differences: adds acknowledged after the final read began cannot be lost, failed
 * operations have no effect, duplicates are violations, and a history without reads is vacuous.
 */

import { Numbering } from '../../kernel/base/integers/index.js'
import type { History, Operation } from '../history/index.js'
import {
  duplicatedPhrase,
  exampleValues,
  type FindingPhrases,
  Findings,
  findDuplicatedElements,
  isMarkedFinal,
  listingReason,
  listRead,
  lostSentences,
  mentionsOf,
  type ObjectResult,
  plural,
  setRead,
  tallyChecker,
  unexpectedSentence,
} from '../tally/index.js'

const phrases: FindingPhrases = {
  lost: {
    reason: listingReason('acknowledged element', 'not found by the final read', 'was'),
    ...lostSentences,
  },
  unexpected: {
    reason: (finding) =>
      `the final read found ${plural(finding.count, 'element')} without a prior add: ${exampleValues(finding)}`,
    sentence: unexpectedSentence('found', 'added'),
  },
  duplicated: duplicatedPhrase,
}

/** O(operations and elements read) for each final read. */
export const setChecker = () =>
  tallyChecker({
    name: 'set',
    isKeyed: true,
    phrases,
    prepare: (_, history) => (operations) => judge(operations, history),
  })

function judge(operations: readonly Operation[], history: History): ObjectResult {
  const result = judgeFinalReads(operations, history)
  findDuplicatedElements(
    operations.filter(({ f }) => f === 'read'),
    result.findings,
  )
  return result
}

function judgeFinalReads(operations: readonly Operation[], history: History): ObjectResult {
  const [last, ...others] = finalReads(operations, history)
  const result = judgeRead(operations, last)
  if (isViolated(result)) return result
  return others.map((read) => judgeRead(operations, read)).find(isViolated) ?? result
}

const isViolated = ({ findings }: ObjectResult): boolean => findings.count('lost') + findings.count('unexpected') > 0

function judgeRead(operations: readonly Operation[], read: Operation | undefined): ObjectResult {
  const findings = new Findings()
  const adds = operations.filter(({ f }) => f === 'add')
  const acknowledged = adds.filter(({ status }) => status === 'ok')
  const counts = { attempted: adds.length, acknowledged: acknowledged.length }
  if (read === undefined) {
    return { counts, findings, vacuous: 'no completed read, so the contents of the set are unknown' }
  }
  const found = new Numbering()
  for (const element of listRead(read) ?? []) found.of(element)
  const foundCount = found.size
  /** Flags indexed by the final read's element ids. */
  const isAdded = new Uint8Array(foundCount)
  const isAcknowledged = new Uint8Array(foundCount)
  const failed = new Map<number, Operation>()
  const lost = new Set<number>()
  for (const add of adds) {
    const element = found.of(add.input)
    const isFound = element < foundCount
    const inTime = add.status === 'ok' && add.completed! < read.invoked
    if (isFound && add.status !== 'fail' && add.invoked < read.completed!) isAdded[element] = 1
    else if (isFound) failed.set(element, add)
    if (isFound && inTime) isAcknowledged[element] = 1
    if (isFound || !inTime || lost.has(element)) continue
    lost.add(element)
    findings.add('lost', () => ({ value: add.input, operations: mentionsOf(add, read) }))
  }
  for (let element = 0; element < foundCount; element += 1) {
    if (isAdded[element] === 1) continue
    findings.add('unexpected', () => ({
      value: found.values[element]!,
      operations: mentionsOf(read, failed.get(element)),
    }))
  }
  const ok = isAdded.reduce((sum, each) => sum + each, 0)
  const recovered = ok - isAcknowledged.reduce((sum, each) => sum + each, 0)
  const wrong = { lost: findings.count('lost'), unexpected: findings.count('unexpected') }
  return { counts: { ...counts, ok, recovered, ...wrong }, findings }
}

/** The completed read that ended last, and then the last marked read of each other node, or else client. */
function finalReads(operations: readonly Operation[], history: History): Operation[] {
  const reads = operations
    .filter((operation) => operation.f === 'read' && setRead(operation, history) !== undefined)
    .sort((a, b) => b.completed! - a.completed!)
  const byReplica = new Map<string | number, Operation>()
  for (const read of reads) {
    const replica = history[read.completed!]!.node ?? history[read.invoked]!.node ?? read.process
    if (read === reads[0] || (isMarkedFinal(read, history) && !byReplica.has(replica))) byReplica.set(replica, read)
  }
  return [...byReplica.values()]
}
