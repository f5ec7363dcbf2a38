/** Describes unexpected values in error messages. */
import { isList, isMap, isRecord, isSet } from 'immutable'

export const UPGRADE_IMMUTABLE = 'Faultline needs version 4 or later. Run: npm install immutable@5'

/** Names the kind of an object, or quotes a primitive. */
export function describeValue(value: unknown): string {
  if (typeof value === 'string') return JSON.stringify(value)
  if (typeof value === 'function') return 'a function'
  if (value === null || typeof value !== 'object') return String(value)
  if (Array.isArray(value)) return 'an array'
  if (isRecord(value)) return 'a Record'
  if (isImmutable3Record(value)) return `a value of Immutable 3 (${UPGRADE_IMMUTABLE})`
  if (isList(value)) return 'a List'
  const tag = String(Reflect.get(value, Symbol.toStringTag))
  const name = tag.startsWith('Temporal.') ? tag : value.constructor?.name || 'Object'
  if (name === 'Promise') return 'a Promise (async functions are not supported)'
  if (name === 'Object') return 'a plain object'
  if ((name === 'Set' && !isSet(value)) || (name === 'Map' && !isMap(value)))
    return `a native ${name} (import { ${name} } from 'immutable')`
  return `${/^[AEIO]/.test(name) ? 'an' : 'a'} ${name}`
}

/** Records stopped being collections in version 4. */
const isImmutable3Record = (value: object): boolean =>
  '_defaultValues' in value && '@@__IMMUTABLE_ITERABLE__@@' in value

/** Keeps the rejection of an async function's result from ending the process before the mistake is reported. */
export function ignoreRejection(result: unknown): void {
  if (result instanceof Promise) result.catch(() => {})
}

export function describeNonBoolean(answer: unknown): string {
  ignoreRejection(answer)
  return `expected the property to answer true or false, got ${describeValue(answer)}`
}

export type Gettable = { get(field: string): unknown }
