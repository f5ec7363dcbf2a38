/** Equality, identity and printing of values. */
import type { Value } from './history-event.js'

/**
 * Returns a key that two values share exactly if they are equal, ignoring the order of object fields. It is canonical
 * JSON, except that NaN and the infinities keep their names. O(size).
 */
export function valueKey(value: Value): string {
  if (typeof value === 'string') return JSON.stringify(value)
  if (typeof value === 'number') return value === 0 ? '0' : String(value)
  if (value === null || typeof value === 'boolean') return String(value)
  if (isList(value)) return `[${value.map(valueKey).join(',')}]`
  const fields = Object.keys(value).sort()
  return `{${fields.map((field) => `${JSON.stringify(field)}:${valueKey(value[field]!)}`).join(',')}}`
}

/** Equality by content. O(size). */
export function sameValue(a: Value, b: Value): boolean {
  if (a === b) return true
  if (a === null || b === null || typeof a !== typeof b) return false
  return (typeof a === 'object' || typeof a === 'number') && valueKey(a) === valueKey(b)
}

/**
 * The longest value that is shown whole to tell it from another. An excerpt from the middle would be shorter, but a secret is
 * recognised only by its beginning or its end.
 */
export const WHOLE_VALUE_LENGTH_MAX = 400

/** Set during `withDistinctValues`. It is ambient because checkers and users' specifications call `showValue` with one value at a time. */
let mayShorten: ((value: Value, shortened: string) => boolean) | undefined

/** Calls `describe`. If `showValue` shortened different values to one text, calls it again, and shows those whole. */
export function withDistinctValues<Result>(describe: () => Result): Result {
  const outer = mayShorten
  const keysByText = new Map<string, Set<string>>()
  try {
    mayShorten = (value, shortened) => {
      keysByText.set(shortened, (keysByText.get(shortened) ?? new Set<string>()).add(valueKey(value)))
      return true
    }
    const result = describe()
    const ambiguous = new Set([...keysByText.values()].flatMap((keys) => (keys.size > 1 ? [...keys] : [])))
    if (ambiguous.size === 0) return result
    const isAmbiguous = (value: Value): boolean =>
      ambiguous.has(valueKey(value)) || (isList(value) && value.some(isAmbiguous))
    mayShorten = (value) => !isAmbiguous(value)
    return describe()
  } finally {
    mayShorten = outer
  }
}

/**
 * Formats a value as JSON, with null spelled `nil`. Text longer than `widthMax` is cut in the middle, because appended
 * values differ at their ends.
 */
export function showValue(value: Value, widthMax = 60): string {
  const text =
    value === null ? 'nil' : isList(value) ? `[${value.map((v) => showValue(v)).join(', ')}]` : valueKey(value)
  if (text.length <= widthMax) return text
  const half = Math.floor((widthMax - 1) / 2)
  const shortened = `${text.slice(0, half)}…${text.slice(text.length - half)}`
  return text.length <= WHOLE_VALUE_LENGTH_MAX && mayShorten?.(value, shortened) === false ? text : shortened
}

export function isList(value: Value | undefined): value is readonly Value[] {
  return Array.isArray(value)
}

/** Returns a key's initial value. An object gives one value per key; any other value applies to all keys. */
export function initialOf(initial: Value | undefined, key: Value): Value | undefined {
  if (initial === undefined || initial === null || typeof initial !== 'object' || isList(initial)) return initial
  const name = typeof key === 'string' ? key : valueKey(key)
  return Object.hasOwn(initial, name) ? initial[name]! : null
}

export const isRecord = <T>(
  value: T,
): value is Exclude<T, readonly unknown[]> & Readonly<Record<string, unknown extends T ? unknown : Value>> =>
  typeof value === 'object' && value !== null && !Array.isArray(value)

export function hasPlainPrototype(value: object): boolean {
  const prototype: unknown = Object.getPrototypeOf(value)
  return prototype === Object.prototype || prototype === null
}
