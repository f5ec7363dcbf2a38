/** The default explanation: the values that a property read, each with the step that set it. */
import { type ExplanationSentence, partsToText, type SentencePart } from '../../../traces/explanation/index.js'

export interface ValueRead {
  /** Returns the name and the value within a width: `provider.plan = free`. */
  readonly describe: (width: number) => string
  /** The step that set the value; 0 if it is the initial one. */
  readonly since: number
  /** Whether it is an entry that the predicate turns on, of a Map with many others. Asked only if some values must be left out. */
  readonly standsOut?: () => boolean
}

/** Maximum number of values shown. Those that stand out are kept, and then those that were set last. */
const VALUES_MAX = 8
export const VALUE_WIDTH_MAX = 80
/** Values share a sentence if it stays within this length. Otherwise each gets its own, and so its own line. */
const SENTENCE_LENGTH_MAX = 88

/** @param lead names the state, as in `In the last state, ` */
export function valueSentences(reads: readonly ValueRead[], lead = ''): ExplanationSentence[] {
  if (reads.length === 0) return []
  const first = reads.length > VALUES_MAX ? reads.filter(({ standsOut }) => standsOut?.()) : []
  const latest = new Set([...new Set([...first, ...reads.toSorted((a, b) => b.since - a.since)])].slice(0, VALUES_MAX))
  const clauses = [...new Set([...first, ...reads])]
    .filter((read) => latest.has(read))
    .map(({ describe, since }): SentencePart[] =>
      since === 0
        ? [`${describe(VALUE_WIDTH_MAX)} (from the start)`]
        : [`${describe(VALUE_WIDTH_MAX)} (since `, { step: since }, ')'],
    )
  const joined = clauses.flatMap((clause, i) => (i === 0 ? clause : [', ', ...clause]))
  const omitted = reads.length - latest.size
  const lines = [
    ...(partsToText(joined).length <= SENTENCE_LENGTH_MAX ? [joined] : clauses),
    ...(omitted === 0
      ? []
      : [[`The property read ${omitted} more${first.length === 0 ? ', none of them set later' : ''}`]]),
  ]
  return lines.map((parts, i) => ({ parts: mergeText([i === 0 ? lead : '', ...parts, '.']), kind: 'values' }))
}

export function mergeText(parts: readonly SentencePart[]): SentencePart[] {
  const merged: SentencePart[] = []
  for (const part of parts) {
    const last = merged.at(-1)
    if (typeof part === 'string' && typeof last === 'string') merged[merged.length - 1] = last + part
    else if (part !== '') merged.push(part)
  }
  return merged
}

/** Returns the last step of `length` that changed a value, or 0. */
export function lastChange<T>(
  length: number,
  valueAfter: (step: number) => T,
  equals: (a: T, b: T) => boolean,
): number {
  const last = valueAfter(length)
  for (let step = length; step > 0; step -= 1) if (!equals(last, valueAfter(step - 1))) return step
  return 0
}
