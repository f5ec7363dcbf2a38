/** A scenario is printed as JSON and saved as JSON, so it is reproducible only if JSON preserves its values. */
import { is } from 'immutable'

type Container = Readonly<Record<string, unknown>>

const isContainer = (value: unknown): value is Container =>
  Array.isArray(value) ||
  (typeof value === 'object' && value !== null && [Object.prototype, null].includes(Object.getPrototypeOf(value)))

/** Describes the first part of `value` that JSON would change, such as `config.limit is Infinity`. */
export function findNonJson(value: unknown, path: string): string | undefined {
  if (value === null || typeof value === 'string' || typeof value === 'boolean') return undefined
  if (typeof value === 'number') return Number.isFinite(value) ? undefined : `${path} is ${value}`
  if (value === undefined) return `${path} is undefined`
  if (!isContainer(value))
    return `${path} is ${typeof value === 'object' ? 'not a plain object or array' : `a ${typeof value}`}`
  const isList = Array.isArray(value)
  for (const [key, part] of Object.entries(value)) {
    // An undefined property counts as absent, but an undefined element would become null.
    if (part === undefined && !isList) continue
    const found = findNonJson(part, isList ? `${path}[${key}]` : `${path}.${key}`)
    if (found !== undefined) return found
  }
  return undefined
}

/** Deep equality that also distinguishes values with the same JSON, such as two functions, or `Infinity` and `null`. */
export function isDeepEqual(a: unknown, b: unknown): boolean {
  if (!isContainer(a) || !isContainer(b)) return is(a, b)
  return (
    Array.isArray(a) === Array.isArray(b) && Object.keys({ ...a, ...b }).every((key) => isDeepEqual(a[key], b[key]))
  )
}
