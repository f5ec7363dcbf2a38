/**
 * Lossless encoding of messages and disk contents as JSON. Values that JSON preserves are unchanged; others become
 * `{ $type, value }`. The host and the guest both use this module, each with its own built-in classes.
 */
import { markConstructed } from './engine-errors.js'

export type Encoded = null | boolean | number | string | readonly Encoded[] | { readonly [key: string]: Encoded }

/** A value that cannot be encoded without changing it. The message starts with its path. */
export class EncodingError extends Error {
  override readonly name = 'EncodingError'
}

const TYPED_ARRAY = /^(Uint8Clamped|(Int|Uint)(8|16|32)|Float(32|64)|Big(Int|Uint)64)Array$/
const ERROR_CLASSES = { TypeError, RangeError, SyntaxError, ReferenceError, EvalError, URIError, AggregateError, Error }
const HEX = Array.from({ length: 256 }, (_, byte) => byte.toString(16).padStart(2, '0'))

const tagged = ($type: string, value: Encoded): Encoded => ({ $type, value })

function setOwn(target: object, key: string, value: unknown, enumerable = true): void {
  Object.defineProperty(target, key, { value, enumerable, writable: true, configurable: true })
}

function toHex(bytes: Uint8Array): string {
  let text = ''
  for (const byte of bytes) text += HEX[byte]
  return text
}

function fromHex(text: string): ArrayBuffer {
  const bytes = new Uint8Array(text.length / 2)
  for (let i = 0; i < bytes.length; i++) bytes[i] = Number.parseInt(text.slice(2 * i, 2 * i + 2), 16)
  return bytes.buffer
}

/** Thrown inside the encoder. The path is built while the stack unwinds, so that success costs nothing. */
class Unencodable {
  path = ''
  constructor(readonly description: string) {}
}

function encodeChild(value: unknown, key: string | number, ancestors: object[], prefix = ''): Encoded {
  try {
    return encode(value, ancestors)
  } catch (error) {
    if (error instanceof Unencodable) {
      const isName = typeof key === 'string' && /^[A-Za-z_$][\w$]*$/.test(key)
      error.path = `${prefix}${isName ? `.${key}` : `[${JSON.stringify(key)}]`}${error.path}`
    }
    throw error
  }
}

function encode(value: unknown, ancestors: object[]): Encoded {
  switch (typeof value) {
    case 'string':
    case 'boolean':
      return value
    case 'number':
      if (Object.is(value, -0)) return tagged('number', '-0')
      return Number.isFinite(value) ? value : tagged('number', String(value))
    case 'undefined':
      return tagged('undefined', null)
    case 'bigint':
      return tagged('bigint', String(value))
    case 'object': {
      if (value === null) return null
      if (ancestors.includes(value)) throw new Unencodable('a circular reference')
      ancestors.push(value)
      const encoded = encodeObject(value, ancestors)
      ancestors.pop()
      return encoded
    }
    default:
      throw new Unencodable(`a ${typeof value}`)
  }
}

function encodeFields(value: object, ancestors: object[], keys = Object.keys(value)): Record<string, Encoded> {
  const fields: Record<string, Encoded> = {}
  for (const key of keys) {
    const field = encodeChild((value as Record<string, unknown>)[key], key, ancestors)
    if (key === '__proto__') setOwn(fields, key, field)
    else fields[key] = field
  }
  return fields
}

function encodeObject(value: object, ancestors: object[]): Encoded {
  if (value instanceof Error) return encodeError(value, ancestors)
  const prototype = Object.getPrototypeOf(value)
  if (prototype === Object.prototype || prototype === null) {
    for (const symbol of Object.getOwnPropertySymbols(value))
      if (Object.prototype.propertyIsEnumerable.call(value, symbol))
        throw new Unencodable(`an object with the key ${String(symbol)}`)
    const fields = encodeFields(value, ancestors)
    if (prototype === null) return tagged('dictionary', fields)
    return Object.hasOwn(value, '$type') ? tagged('object', fields) : fields
  }
  if (prototype === Array.prototype) {
    const array = value as unknown[]
    const keys = Object.keys(array)
    if (keys.length !== array.length || (keys.length > 0 && keys.at(-1) !== String(array.length - 1)))
      throw new Unencodable('an array with holes or named properties')
    return array.map((item, i) => encodeChild(item, i, ancestors))
  }
  const name: string = prototype.constructor?.name || 'an anonymous class'
  if (ArrayBuffer.isView(value) && (name === 'Buffer' || TYPED_ARRAY.test(name)))
    return tagged(name, toHex(new Uint8Array(value.buffer, value.byteOffset, value.byteLength)))
  const encoded = encodeContainer(value, prototype, ancestors)
  if (encoded === undefined) throw new Unencodable(`an instance of ${name}`)
  if (Object.keys(value).length > 0) throw new Unencodable(`a ${name} with properties of its own`)
  return tagged(name, encoded)
}

function encodeContainer(value: object, prototype: object, ancestors: object[]): Encoded | undefined {
  switch (prototype) {
    case Map.prototype:
      return Array.from(value as Map<unknown, unknown>, ([key, item], i) => [
        encodeChild(key, i, ancestors, '.keys()'),
        encodeChild(item, i, ancestors, '.values()'),
      ])
    case Set.prototype:
      return Array.from(value as Set<unknown>, (item, i) => encodeChild(item, i, ancestors, '.values()'))
    case Date.prototype:
      return (value as Date).toJSON()
    case ArrayBuffer.prototype:
      return toHex(new Uint8Array(value as ArrayBuffer))
    default:
      return undefined
  }
}

/** An error keeps its name, message, cause, fields and nearest built-in class. Its stack stays behind. */
function encodeError(error: Error, ancestors: object[]): Encoded {
  const base = Object.entries(ERROR_CLASSES).find(([, type]) => error instanceof type)![0]
  const keys = Object.keys(error).filter((key) => !['name', 'message', 'stack'].includes(key))
  // The `code` of a DOMException is inherited.
  if (!keys.includes('code') && (error as { code?: unknown }).code !== undefined) keys.push('code')
  const hidden = ['cause', 'errors'].filter((key) => Object.hasOwn(error, key) && !keys.includes(key))
  return tagged('Error', {
    name: String(error.name),
    message: String(error.message),
    ...(base !== 'Error' && base !== error.name ? { base } : {}),
    ...(keys.length > 0 ? { fields: encodeFields(error, ancestors, keys) } : {}),
    ...encodeFields(error, ancestors, hidden),
  })
}

/** Throws an `EncodingError` that names the offending part of `value`, starting from `path`. */
export function encodeValue(value: unknown, path: string): Encoded {
  try {
    return encode(value, [])
  } catch (error) {
    if (!(error instanceof Unencodable)) throw error
    throw new EncodingError(
      `${path}${error.path} is ${error.description}, which cannot be sent or stored. ` +
        'Use primitives, plain objects, arrays, Maps, Sets, Dates, bytes or Errors',
    )
  }
}

type Fields = Readonly<Record<string, Encoded>>

function decodeFields<T extends object>(fields: Fields, target: T): T {
  for (const key of Object.keys(fields)) {
    const value = decodeValue(fields[key]!)
    if (key in target) setOwn(target, key, value)
    else (target as Record<string, unknown>)[key] = value
  }
  return target
}

function decodeError({ name, message, base = name, fields = {}, ...hidden }: Fields): Error {
  const type = Object.hasOwn(ERROR_CLASSES, base as string) ? ERROR_CLASSES[base as 'Error'] : Error
  const error: Error = markConstructed(Reflect.construct(Error, [message], type))
  if (error.name !== name) setOwn(error, 'name', name, false)
  for (const [key, value] of Object.entries(hidden)) setOwn(error, key, decodeValue(value), false)
  return decodeFields(fields as Fields, error)
}

export function decodeValue(encoded: Encoded): unknown {
  if (typeof encoded !== 'object' || encoded === null) return encoded
  if (Array.isArray(encoded)) return encoded.map(decodeValue)
  const { $type, value } = encoded as { $type?: string; value: never }
  switch ($type) {
    case undefined:
      return decodeFields(encoded as Fields, {})
    case 'object':
      return decodeFields(value, {})
    case 'dictionary':
      return decodeFields(value, Object.create(null))
    case 'undefined':
      return undefined
    case 'number':
      return Number(value)
    case 'bigint':
      return BigInt(value)
    case 'Map':
      return new Map(decodeValue(value) as [unknown, unknown][])
    case 'Set':
      return new Set(decodeValue(value) as unknown[])
    case 'Date':
      return new Date((value as string | null) ?? Number.NaN)
    case 'Error':
      return decodeError(value)
    case 'ArrayBuffer':
      return fromHex(value)
    case 'Buffer':
      return Buffer.from(fromHex(value))
    default:
      if (!TYPED_ARRAY.test($type)) throw new EncodingError(`unknown encoded type ${$type}`)
      return new globalThis[$type as 'Uint8Array'](fromHex(value))
  }
}
