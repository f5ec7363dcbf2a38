/**
 * Equal values of a state are stored as one object, so `a === b` cannot tell an element from its duplicate. A property that
 * skips `a === b` in a test of all pairs would skip the duplicates that it looks for. So repeats are handed out as copies.
 */

import { isImmutable, isSeq } from 'immutable'
import type { Callee } from '../../user-code/location.js'
import { callUnguarded } from '../../user-code/scope.js'
import { referencesTo } from '../../user-code/source/bindings.js'
import { parseFunction } from '../../user-code/source/parse.js'
import { comparandOf } from '../../user-code/source/tree.js'
import { isPlain } from './watched-values.js'

const isCopyable = (value: unknown): value is object => isPlain(value) || (isImmutable(value) && !isSeq(value))

const copyShallow = (value: object): object =>
  Array.isArray(value) ? [...value] : Object.assign(Object.create(Object.getPrototypeOf(value)), value)

/** The nth repeat of a value is always the same copy, so two reads of an array agree. */
const copiesByValue = new WeakMap<object, object[]>()

/** Up to this length, comparing all pairs is faster than filling a Set whose methods are hooked. */
const PAIRWISE_MAX = 32

function hasRepeats(array: readonly unknown[]): boolean {
  if (array.length > PAIRWISE_MAX) return new Set(array).size < array.length
  for (let i = 1; i < array.length; i++) for (let j = 0; j < i; j++) if (array[i] === array[j]) return true
  return false
}

/** Returns `array` itself if no object occurs twice in it. Call it with the hooks off. */
export function separateRepeats<T>(array: readonly T[]): readonly T[] {
  if (!hasRepeats(array)) return array
  const counts = new Map<unknown, number>()
  return array.map((value) => {
    const count = counts.get(value) ?? 0
    counts.set(value, count + 1)
    if (count === 0 || !isCopyable(value)) return value
    const copies = copiesByValue.getOrInsertComputed(value, () => [])
    copies[count - 1] ??= copyShallow(value)
    return copies[count - 1] as T
  })
}

/**
 * Returns what the predicate `inner` receives for a repeat of the element that the enclosing predicate `outer` is testing.
 * Elements of a stored collection may be compared with a constant by identity, so they are copied only for a predicate
 * that skips the outer element, and reads the fields of the others.
 */
export const separateFromOuter = (value: unknown, outer: Callee, inner: Callee): unknown =>
  isCopyable(value) && callUnguarded(() => skipsOuterElement(outer, inner)) ? copyShallow(value) : value

function skipsOuterElement(outer: Callee, inner: Callee): boolean {
  const [a, b] = [outer, inner].map((test) => parseFunction(String(test))?.params?.[0])
  const uses = a?.name && b?.name ? referencesTo(b) : []
  const skip = uses.find((use) => comparandOf(use)?.name === a!.name && /^(Logical|If)/.test(use.parent.role))
  return skip !== undefined && uses.some(({ role, start }) => role === 'MemberExpression.object' && start > skip.end)
}
