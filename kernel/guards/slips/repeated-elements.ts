/**
 * Equal values of a state are stored as one object, so `a === b` cannot tell an element from its duplicate. A property that
 * skips `a === b` in a test of all pairs would skip the duplicates that it looks for. So repeats are handed out as copies.
 */
import { isImmutable, isSeq } from 'immutable'
import type { Callee } from '../location.js'
import { isPlain } from './watched-values.js'

const isCopyable = (value: unknown): value is object => isPlain(value) || (isImmutable(value) && !isSeq(value))

const copyShallow = (value: object): object =>
  Array.isArray(value) ? [...value] : Object.assign(Object.create(Object.getPrototypeOf(value)), value)

export class RepeatedElements {
  /** The nth repeat of a value is always the same copy, so two reads of an array agree. */
  readonly #copies = new WeakMap<object, object[]>()

  /** Returns `array` itself if no object occurs twice in it. Call it with the hooks off. */
  separate<T>(array: readonly T[]): readonly T[] {
    if (array.length < 2 || new Set(array).size === array.length) return array
    const counts = new Map<unknown, number>()
    return array.map((value) => {
      const count = counts.get(value) ?? 0
      counts.set(value, count + 1)
      if (count === 0 || !isCopyable(value)) return value
      const copies = this.#copies.get(value) ?? []
      this.#copies.set(value, copies)
      copies[count - 1] ??= copyShallow(value)
      return copies[count - 1] as T
    })
  }
}

const FIRST_PARAMETER = /^(?:function\s*[\w$]*\s*)?\(?\s*([\w$]+)/

/**
 * Returns what the predicate `inner` receives for a repeat of the element that the enclosing predicate `outer` is testing.
 * Elements of a stored collection may be compared with a constant by identity, so they are copied only for a predicate
 * that skips the outer element, and reads the fields of the others.
 */
export function separateFromOuter(value: unknown, outer: Callee, inner: Callee): unknown {
  if (!isCopyable(value)) return value
  const source = String(inner)
  const [a, b] = [String(outer), source].map((code) => FIRST_PARAMETER.exec(code)?.[1]?.replaceAll('$', '\\$'))
  if (a === undefined || b === undefined) return value
  const comparison = `(?<![\\w$.])(${a}\\s*[!=]==?\\s*${b}|${b}\\s*[!=]==?\\s*${a})\\s*(\\|\\||&&|\\)\\s*return)`
  return new RegExp(`${comparison}[^]*(?<![\\w$.])${b}\\.`).test(source) ? copyShallow(value) : value
}
