/** Finds the part of a value that a conversion would change or empty, so that a message can name it by its path. */
import { isCollection, isImmutable, isKeyed, isList, isMap, isOrdered, isRecord, isSet } from 'immutable'
import { describeValue } from './describe.js'
import { hasPlainPrototype } from './value.js'

/** Returns a description of a part that is lost, `false` to accept it whole, or `undefined` to look at its parts. */
export type LossRule = (part: unknown) => string | false | undefined

/** Returns the first loss, as in `config.lease is a Date`. `root` names the value. */
export function findLostPart(value: unknown, root: string, rule: LossRule): string | undefined {
  const ancestors: unknown[] = []
  const find = (part: unknown): string | undefined => {
    const loss = rule(part)
    if (loss !== undefined) return loss === false ? undefined : ` is ${loss}`
    if (typeof part !== 'object' || part === null) return undefined
    if (ancestors.includes(part)) return ' is a circular reference'
    ancestors.push(part)
    for (const [key, child] of partsOf(part)) {
      const found = find(child)
      if (found !== undefined) return stepTo(key) + found
    }
    ancestors.pop()
    return undefined
  }
  const found = find(value)
  return found && root + found
}

function partsOf(value: object): (readonly [unknown, unknown])[] {
  if (isRecord(value)) return value.toSeq().toArray()
  if (value instanceof Map || isKeyed(value))
    return [...value].flatMap(([key, part]) => [['key', key] as const, [key, part] as const])
  if (Array.isArray(value) || value instanceof Set || isCollection(value))
    return Array.from(value as Iterable<unknown>, (part, index) => [index, part])
  // An undefined field counts as absent.
  return Object.entries(value).filter(([, part]) => part !== undefined)
}

const stepTo = (key: unknown): string =>
  typeof key === 'string' && /^[A-Za-z_$][\w$]*$/.test(key) ? `.${key}` : `[${describeValue(key)}]`

const tagOf = (value: unknown): string => Object.prototype.toString.call(value).slice('[object '.length, -1)

export const isTemporal = (value: unknown): boolean => tagOf(value).startsWith('Temporal.')

export const isTime = (value: unknown): boolean => value instanceof Date || isTemporal(value)

function lostPrimitive(part: unknown): string | false {
  if (part === null || typeof part === 'string' || typeof part === 'boolean' || Number.isFinite(part)) return false
  return typeof part === 'number' || part === undefined ? String(part) : `a ${typeof part}`
}

/** What `toJson` loses. It keeps plain data, and the Records, Lists, Maps and Sets of Immutable. */
export const lostByToJson: LossRule = (part) => {
  if (typeof part !== 'object' || part === null) return lostPrimitive(part)
  const isKept = isRecord(part) || isList(part) || ((isMap(part) || isSet(part)) && !isOrdered(part))
  return isKept || Array.isArray(part) || hasPlainPrototype(part) ? undefined : describeValue(part)
}

/** What `JSON.stringify` loses. A value with `toJSON` has chosen its form, and an `undefined` element may well be null. */
export const lostByStringify: LossRule = (part) => {
  if (typeof part !== 'object' || part === null) return part !== undefined && lostPrimitive(part)
  const { toJSON } = part as { toJSON?: unknown }
  if (typeof toJSON === 'function') return isImmutable(part) ? undefined : false
  if (part instanceof Map || part instanceof Set) return `a ${tagOf(part)}`
  return hidesContent(part) ? describeValue(part) : undefined
}

/** A field of a class body, as in `#count = 0`, and not the use of one or a private method. */
const PRIVATE_FIELD = /[{};\n]\s*#[\w$]+\s*[=;\n}]/

/** Whether an object has content beside its enumerable fields, as most built-in objects do. */
export function hidesContent(value: object): boolean {
  if (Array.isArray(value) || hasPlainPrototype(value)) return false
  if (tagOf(value) !== 'Object') return true
  const hasFields = Object.keys(value).length > 0
  for (let at = Object.getPrototypeOf(value); at && Object.getPrototypeOf(at); at = Object.getPrototypeOf(at)) {
    if (PRIVATE_FIELD.test(String(at.constructor))) return true
    // Methods without fields work on something else, such as a WeakMap.
    if (!hasFields && Reflect.ownKeys(at).some((name) => name !== 'constructor')) return true
  }
  return false
}
