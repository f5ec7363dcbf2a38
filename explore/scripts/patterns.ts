/** Matches the partial values of a script's lines. */

import { is, isCollection, isKeyed, isRecord, isSet, isValueObject } from 'immutable'
import { nearestName } from '../../kernel/base/index.js'

const isPlainObject = (value: unknown): value is Readonly<Record<string, unknown>> =>
  typeof value === 'object' && value !== null && !Array.isArray(value) && !isValueObject(value)

/** Any collection, native or not, stands for the array of its elements or entries. */
const asArray = (pattern: unknown): unknown =>
  pattern instanceof Map || pattern instanceof Set || isCollection(pattern)
    ? [...(pattern as Iterable<unknown>)]
    : pattern

/** An object matches a value that has at least its fields, a collection one with exactly its elements, and anything else its equal. */
export function matchesPattern(given: unknown, value: unknown): boolean {
  const pattern = asArray(given)
  if (Array.isArray(pattern)) return matchesElements(pattern, value)
  if (!isPlainObject(pattern)) return is(pattern, value)
  const fields = fieldsOf(value)
  return fields !== undefined && Object.entries(pattern).every(([key, part]) => matchesPattern(part, fields.get(key)))
}

function matchesElements(patterns: readonly unknown[], value: unknown): boolean {
  if (!Array.isArray(value) && !isCollection(value)) return false
  const elements = [...(value as Iterable<unknown>)]
  if (elements.length !== patterns.length) return false
  if (isSet(value) || isKeyed(value)) return matchesInAnyOrder(patterns, elements, matchesPattern)
  return patterns.every((pattern, i) => matchesPattern(pattern, elements[i]))
}

/** Whether each pattern matches an element of its own. */
export function matchesInAnyOrder<Pattern, Element>(
  patterns: readonly Pattern[],
  elements: readonly Element[],
  matches: (pattern: Pattern, element: Element) => boolean,
): boolean {
  if (patterns.length === 0) return true
  return elements.some(
    (element, i) =>
      matches(patterns[0]!, element) && matchesInAnyOrder(patterns.slice(1), elements.toSpliced(i, 1), matches),
  )
}

/** The keys of a map become strings, as those of a pattern are. */
function fieldsOf(value: unknown): ReadonlyMap<string, unknown> | undefined {
  if (isRecord(value) || isKeyed(value))
    return new Map([...(value as Iterable<[unknown, unknown]>)].map(([key, part]) => [String(key), part]))
  return isPlainObject(value) ? new Map(Object.entries(value)) : undefined
}

/** A part of a pattern that fits none of the values that were seen, whatever their contents. */
type Misfit =
  | { readonly field: string; readonly meant: string | undefined }
  | { readonly field: string; readonly valueType: string }

/** Finds a field that none of the values has, or in which none has a value of the pattern's type. */
export function findMisfit(part: unknown, values: readonly unknown[], field = ''): Misfit | undefined {
  const pattern = asArray(part)
  // A field that has only been null may take any type later.
  const types = values.flatMap((value) => (value === null || value === undefined ? [] : typeof value))
  const hasType = pattern !== null && pattern !== undefined
  if (hasType && types.length > 0 && !types.includes(typeof pattern)) return { field, valueType: typeof pattern }
  if (Array.isArray(pattern)) {
    const elements = values.flatMap((value) =>
      Array.isArray(value) || isCollection(value) ? [...(value as Iterable<unknown>)] : [],
    )
    return pattern.map((element) => findMisfit(element, elements, field)).find((misfit) => misfit !== undefined)
  }
  const records = values.flatMap((value) => fieldsOf(value) ?? [])
  if (!isPlainObject(pattern) || records.length === 0) return undefined
  const known = [...new Set(records.flatMap((fields) => [...fields.keys()]))]
  // The keys of a map are data, and may well be absent.
  const isMap = values.some(isKeyed)
  for (const [given, wanted] of Object.entries(pattern)) {
    if (wanted !== undefined && !isMap && !known.includes(given))
      return { field: given, meant: findMeantName(given, known) }
    const parts = records.map((fields) => fields.get(given))
    const nested = findMisfit(wanted, parts, given)
    if (nested !== undefined) return nested
  }
  return undefined
}

/** Names that differ only in their numbers, such as `slot1` and `slot2`, are no misspellings of each other. */
export function findMeantName(given: string, known: readonly string[]): string | undefined {
  const lettersOf = (name: string): string => name.replaceAll(/\d+/g, '')
  return known.some((name) => lettersOf(name) === lettersOf(given)) ? undefined : nearestName(given, known)
}
