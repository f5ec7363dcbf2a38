/**
 * `no-resurrections`: removed set elements do not reappear. No final read (`final-reads.ts`) may contain an element if
 * an acknowledged removal began after all its adds, including indeterminate ones, had ended. Findings:
 *
 * - `resurrected`: a replica holds such an element;
 * - `unexpected`: a replica holds a value that was never written.
 *
 * An acknowledged removal is assumed to have removed its element. A no-op removal, as in replicated sets that have not
 * received the add yet, should be recorded as failed or omitted.
 */
import type { Operation } from '../history/index.js'
import { type FindingPhrases, type Findings, mentionsOf, type ObjectResult } from '../tally/index.js'
import { convergenceChecker, distinctValuesReason } from './checker.js'
import { exampleText, type FinalValues, isCertain, mayHaveHappened } from './final-reads.js'

const phrases: FindingPhrases = {
  resurrected: {
    reason: /* @__PURE__ */ distinctValuesReason('removed element', 'resurrected'),
    sentence: ({ value, operations: [add, remove, read], detail }, format) =>
      `${format.operation(add!)} ended before ${format.operation(remove!)} began${format.start(remove!)}, but in the end ${detail!.replica} held ${exampleText(value)} (${format.operation(read!)})`,
  },
}

/** O(operations and elements read). */
export const noResurrections = /* @__PURE__ */ convergenceChecker('no-resurrections', phrases, judge)

function judge({ values, reads, updates }: FinalValues, findings: Findings): ObjectResult {
  /** End position of each element's last add; infinite if any add is indeterminate. */
  const addEnd = new Map<number, number>()
  const added = new Map<number, Operation>()
  const removed = new Map<number, Operation>()
  for (const update of updates) {
    if (!mayHaveHappened(update)) continue
    const element = values.of(update.input)
    if (update.f === 'remove') {
      if (isCertain(update)) removed.set(element, update)
      continue
    }
    const end = isCertain(update) ? update.completed! : Number.POSITIVE_INFINITY
    if (end < (addEnd.get(element) ?? 0)) continue
    addEnd.set(element, end)
    added.set(element, update)
  }
  const isRemoved = (element: number) => (removed.get(element)?.invoked ?? -1) > addEnd.get(element)!
  for (const { replica, operation, valueIds } of reads) {
    for (const element of valueIds) {
      if (!added.has(element) || !isRemoved(element)) continue
      findings.add('resurrected', () => ({
        value: values.values[element]!,
        operations: mentionsOf(added.get(element)!, removed.get(element)!, operation),
        detail: { replica },
      }))
    }
  }
  const counts = { updates: updates.length, removed: removed.size, replicas: reads.length }
  if (reads.length === 0) return { counts, findings, vacuous: 'no replica was read after the last update' }
  return removed.size > 0 ? { counts, findings } : { counts, findings, vacuous: 'no acknowledged removal' }
}
