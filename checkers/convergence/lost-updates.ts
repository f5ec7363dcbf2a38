/**
 * `no-lost-updates`: acknowledged updates survive until the final reads (`final-reads.ts`).
 *
 * Every replica of a set must contain an element if an acknowledged add began after all its removals, including
 * indeterminate ones, had ended. A register must not hold a value whose write ended before another acknowledged write
 * began, nor the initial value after any acknowledged write. Concurrent updates may apply in either order. Findings:
 *
 * - `lost`: a replica lacks an element or the effect of a write;
 * - `unexpected`: a replica holds a value that was never written.
 */
import type { Operation, Value } from '../history/index.js'
import { type FindingPhrases, type Findings, mentionsOf, type ObjectResult } from '../tally/index.js'
import { convergenceChecker, distinctValuesReason } from './checker.js'
import {
  beganBeforeEndOf,
  exampleText,
  type FinalValues,
  isCertain,
  mayHaveHappened,
  NO_FINAL_READ,
} from './final-reads.js'

const phrases: FindingPhrases = {
  lost: {
    reason: /* @__PURE__ */ distinctValuesReason('acknowledged update', 'lost'),
    sentence: ({ value, operations: [update, read, kept], detail }, format) => {
      const lostText = `${format.operation(update!)} was acknowledged, but in the end ${detail!.replica}`
      if (detail!.held === undefined)
        return `${lostText} did not hold ${exampleText(value)} (${format.operation(read!)})`
      const older = kept
        ? `, from ${format.operation(kept)}, which ended before that write began${format.start(update!)}`
        : ', the initial value'
      return `${lostText} held ${exampleText(detail!.held)}${older} (${format.operation(read!)})`
    },
  },
}

/** O(operations, elements read, and elements × replicas). */
export const noLostUpdates = /* @__PURE__ */ convergenceChecker(
  'no-lost-updates',
  phrases,
  (finalValues, findings, kind, initial) =>
    kind === 'set' ? judgeSet(finalValues, findings) : judgeRegister(finalValues, initial, findings),
)

function judgeSet({ values, reads, updates }: FinalValues, findings: Findings): ObjectResult {
  /** End position of each element's last acknowledged removal. */
  const removed = new Map<number, number>()
  /** First indeterminate removal of each element. */
  const maybeRemoved = new Map<number, Operation>()
  /** Last acknowledged add of each element. */
  const added = new Map<number, Operation>()
  for (const update of updates.filter(mayHaveHappened)) {
    const element = values.of(update.input)
    if (update.f === 'add') {
      if (isCertain(update)) added.set(element, update)
    } else if (isCertain(update)) removed.set(element, Math.max(update.completed!, removed.get(element) ?? 0))
    else if (!maybeRemoved.has(element)) maybeRemoved.set(element, update)
  }
  const mayLack = (read: Operation, element: number): boolean =>
    maybeRemoved.has(element) && beganBeforeEndOf(maybeRemoved.get(element)!, read)
  const required = [...added].filter(
    ([element, add]) =>
      add.invoked > (removed.get(element) ?? -1) && reads.some(({ operation }) => !mayLack(operation, element)),
  )
  const lost = new Set<number>()
  for (const { replica, operation, valueIds } of reads) {
    for (const [element, add] of required) {
      if (valueIds.has(element) || mayLack(operation, element)) continue
      lost.add(element)
      findings.add('lost', () => ({
        value: values.values[element]!,
        operations: mentionsOf(add, operation),
        detail: { replica },
      }))
    }
  }
  return toObjectResult(
    { updates: updates.length, kept: required.length - lost.size, replicas: reads.length },
    findings,
  )
}

function judgeRegister({ values, reads, updates }: FinalValues, initial: Value, findings: Findings): ObjectResult {
  const last = updates.filter(isCertain).at(-1)
  const isSuperseded = (write: Operation) => isCertain(write) && last !== undefined && write.completed! < last.invoked
  const writes = new Map<number, Operation[]>()
  for (const write of updates.filter(mayHaveHappened))
    writes.getOrInsertComputed(values.of(write.input), () => []).push(write)
  for (const { replica, operation, valueIds } of reads) {
    const [value] = valueIds as ReadonlySet<number>
    const sources = (writes.get(value!) ?? []).filter((write) => beganBeforeEndOf(write, operation))
    const write = sources.find((each) => !isSuperseded(each)) ?? sources.at(-1)
    const isInitial = write === undefined && value === values.of(initial)
    if (last === undefined || !(isInitial || (write !== undefined && isSuperseded(write)))) continue
    findings.add('lost', () => ({
      value: last.input,
      operations: mentionsOf(last, operation, write),
      detail: { replica, held: values.values[value!]! },
    }))
  }
  const kept = last !== undefined && findings.count('lost') === 0 ? 1 : 0
  return toObjectResult({ updates: updates.length, kept, replicas: reads.length }, findings)
}

function toObjectResult(counts: { updates: number; kept: number; replicas: number }, findings: Findings): ObjectResult {
  if (counts.replicas === 0) return { counts, findings, vacuous: NO_FINAL_READ }
  if (counts.kept > 0 || findings.count('lost') > 0) return { counts, findings }
  return { counts, findings, vacuous: 'no acknowledged update had to survive' }
}
