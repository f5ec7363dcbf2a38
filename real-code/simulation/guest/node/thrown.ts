/** Classifies and describes the values that a program throws. */
import { type Encoded, encodeValue } from '../environment/codec.js'
import { encodeOrRefuse } from '../environment/node-support.js'

const ENGINE_ERRORS = [RangeError, ReferenceError, SyntaxError, TypeError]
const NETWORK_FAILURES = ['fetch failed', 'terminated']

/** The classes that suggest faulty code, whoever threw them. A broken `fetch` is a `TypeError` too, but an expected one. */
export const isLikelyDefect = (error: unknown): boolean =>
  ENGINE_ERRORS.some((type) => error instanceof type) && !NETWORK_FAILURES.includes((error as Error).message)

/** `node:assert`, Chai and others share this name. */
export const isFailedAssertion = (error: unknown): boolean => error instanceof Error && error.name === 'AssertionError'

/** Bounds the cost for a large result. */
const INSPECTED_OBJECTS_MAX = 100

/**
 * Returns the errors and the strings that a value is or holds, as in a `cause` or in `{ ok: false, error }`, outermost
 * first. Calls no getter.
 */
export function contentsOf(value: unknown): { errors: Error[]; strings: string[] } {
  if (typeof value !== 'object' || value === null)
    return { errors: [], strings: typeof value === 'string' ? [value] : [] }
  const objects = new Set<object>([value])
  const strings: string[] = []
  for (const object of objects) {
    for (const field of fieldsOf(object)) {
      if (typeof field === 'string') strings.push(field)
      else if (typeof field === 'object' && field !== null && objects.size < INSPECTED_OBJECTS_MAX) objects.add(field)
    }
  }
  return { errors: [...objects].filter((object) => object instanceof Error), strings }
}

function fieldsOf(object: object): unknown[] {
  if (object instanceof Map || object instanceof Set) return [...object.values()]
  const isContainer =
    object instanceof Error || Array.isArray(object) || [Object.prototype, null].includes(Object.getPrototypeOf(object))
  if (!isContainer) return []
  // Reading the stack of an error would format it.
  const keys = Object.getOwnPropertyNames(object).filter((key) => key !== 'stack' || !(object instanceof Error))
  return keys.map((key) => Object.getOwnPropertyDescriptor(object, key)?.value)
}

/**
 * A history records only the message of an operation's error, and whether it is definite. So its other fields are left
 * out if they cannot be encoded, as when Sequelize puts class instances there.
 */
export function encodeOperationError(error: unknown, path: string): Encoded {
  if (!(error instanceof Error)) return encodeOrRefuse(error, path)
  try {
    return encodeValue(error, path)
  } catch {
    const isDefinite = (error as { definite?: unknown }).definite === true
    return encodeOrRefuse(Object.assign(new Error(error.message), isDefinite && { definite: true }), path)
  }
}

/** Any value can be thrown, including one that cannot be converted to a string. */
export function describeProgramError(error: unknown): string {
  try {
    return typeof error === 'object' && !(error instanceof Error) ? JSON.stringify(error) : String(error)
  } catch {
    return 'an object'
  }
}
