/** Event field names, and detection of misspelled ones. */
import { distance } from 'fastest-levenshtein'
import type { Value } from '../../../kernel/base/index.js'
import { DEPTH_MAX } from '../edn.js'
import type { EventTable } from '../table.js'
import { isOutcomeField, plainName } from './outcome-conflicts.js'

export const fieldNames = ['process', 'type', 'f', 'value', 'key', 'time', 'index', 'node', 'error'] as const

/** Spellings of the mark on final reads. */
export const finalFields: readonly string[] = ['final?', 'final']

/** Matches Jepsen's `seek-to-beginning?` in any spelling. */
export const isSeekField = (name: string): boolean => plainName(name) === 'seektobeginning'

/** The mark that `record` gives to an answer of `true` which may only acknowledge the call (see `receipts.ts`). */
export const RECEIPT_FIELD = 'mayBeReceipt'

/** Fields whose absence changes the meaning of an event. */
const decisive = ['process', 'type', 'f', 'value', 'key'] as const

/** Returns the missing field that `name` probably misspells, if its absence changes the meaning of the history. */
export function findMisspeltField(name: string, isPresent: (field: string) => boolean): string | undefined {
  if ((fieldNames as readonly string[]).includes(name)) return undefined
  return decisive.find((known) => !isPresent(known) && isLikelyTypo(name.toLowerCase(), known))
}

/** Whether an unknown field resembles no known field, regardless of which are present. */
export function isUnrelatedField(name: string): boolean {
  if (finalFields.includes(name) || isSeekField(name) || isOutcomeField(name) || name === RECEIPT_FIELD) return false
  return findMisspeltField(name, () => false) === undefined
}

/** Matches one wrong letter or reordered letters. Short names match too easily, so they may differ only in case. */
function isLikelyTypo(name: string, known: string): boolean {
  if (name === known) return true
  const letters = (text: string) => [...text].sort().join('')
  return known.length > 3 && (distance(name, known) === 1 || letters(name) === letters(known))
}

/** Describes the expected value if a JSON value cannot be represented exactly in a history. */
export function findInexactValue(value: Value, depth = 0): { expected: string; hint?: string } | undefined {
  if (typeof value === 'number') {
    // JSON.parse turns 1e999 into Infinity, which would make all such numbers equal.
    if (!Number.isFinite(value)) return { expected: 'a number of at most 1.8e308', hint: 'write it as a text' }
    if (!Number.isInteger(value) || Number.isSafeInteger(value)) return undefined
    const hint = 'larger ones lose digits; write them as texts'
    return { expected: 'integers between −(2^53 − 1) and 2^53 − 1', hint }
  }
  if (value === null || typeof value !== 'object') return undefined
  if (depth > DEPTH_MAX) return { expected: `values nested at most ${DEPTH_MAX} deep` }
  for (const item of Object.values(value)) {
    const problem = findInexactValue(item, depth + 1)
    if (problem) return problem
  }
  return undefined
}

/** The names of all operations of a history. O(events). */
export function operationNames(table: EventTable): ReadonlySet<string> {
  const codes = new Set<number>()
  for (let at = 0; at < table.length; at += 1) codes.add(table.names[at]!)
  return new Set([...codes].map((code) => table.valueOf(code) as string))
}

const READS: readonly string[] = ['read', 'get', 'final-read', 'peek']

export const isReadName = (f: string): boolean => READS.includes(f)
