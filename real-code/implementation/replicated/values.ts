/** Converts the values of a library to text: exactly for the network, and in a canonical form for comparison. */
import { describeValue, findLostPart, hidesContent, isTemporal, type LossRule } from '../../../kernel/value/index.js'
import { refuseEvent } from '../adapters/seeded-environment.js'

type Fields = Record<string, unknown>

const hasToJson = (value: object): value is { toJSON(): unknown } => typeof (value as Fields).toJSON === 'function'
const bytesOf = ({ buffer, byteOffset, byteLength }: ArrayBufferView): Buffer =>
  Buffer.from(buffer, byteOffset, byteLength)
const mapFields = (value: object, convert: (field: unknown) => unknown): Fields =>
  Object.fromEntries(Object.entries(value).map(([key, field]) => [key, convert(field)]))

/** Any value that JSON does not preserve becomes a list that starts with a tag, and so does every array. */
function encode(value: unknown): unknown {
  if (value === undefined) return ['undefined']
  if (typeof value === 'bigint' || (typeof value === 'number' && !(Math.abs(value) <= Number.MAX_SAFE_INTEGER)))
    return [typeof value, String(value)]
  if (typeof value !== 'object' || value === null) return value
  if (Array.isArray(value)) return ['array', ...value.map(encode)]
  if (ArrayBuffer.isView(value))
    return [Buffer.isBuffer(value) ? 'Buffer' : value[Symbol.toStringTag as never], bytesOf(value).toString('base64')]
  if (value instanceof ArrayBuffer) return ['ArrayBuffer', Buffer.from(value).toString('base64')]
  if (value instanceof Map || value instanceof Set)
    return [value instanceof Map ? 'Map' : 'Set', ...[...value].map(encode)]
  if (value instanceof Date) return ['Date', value.getTime()]
  if (isTemporal(value)) return ['Temporal', value.constructor.name, String(value)]
  return hasToJson(value) ? encode(value.toJSON()) : mapFields(value, encode)
}

function decode(value: unknown): unknown {
  if (typeof value !== 'object' || value === null) return value
  if (!Array.isArray(value)) return mapFields(value, decode)
  const [tag, ...items] = value as [string, ...never[]]
  switch (tag) {
    case 'undefined':
      return undefined
    case 'bigint':
      return BigInt(items[0]!)
    case 'number':
      return Number(items[0])
    case 'array':
      return items.map(decode)
    case 'Map':
      return new Map(items.map(decode) as never[])
    case 'Set':
      return new Set(items.map(decode))
    case 'Date':
      return new Date(items[0]!)
    case 'Temporal':
      return Temporal[items[0]! as 'Instant'].from(items[1]!)
    default: {
      // A copy, since a small Buffer shares its memory with others.
      const { buffer } = new Uint8Array(Buffer.from(items[0]!, 'base64'))
      if (tag === 'ArrayBuffer') return buffer
      return tag === 'Buffer' ? Buffer.from(buffer) : new globalThis[tag as 'Uint8Array'](buffer)
    }
  }
}

const lostByEncode: LossRule = (part) => {
  if (typeof part === 'function' || typeof part === 'symbol') return `a ${typeof part}`
  if (typeof part !== 'object' || part === null || hasToJson(part) || part instanceof ArrayBuffer) return false
  if (ArrayBuffer.isView(part) && !(part instanceof DataView)) return false
  return part instanceof Map || part instanceof Set || !hidesContent(part) ? undefined : describeValue(part)
}

/** Refuses a value that would not arrive whole. `path` names it in the message. */
export function pack(value: unknown, path: string): string {
  const loss = findLostPart(value, path, lostByEncode)
  if (loss !== undefined) refuseEvent(`cannot send a value: ${loss}. Encode it as the library does for a network`)
  return JSON.stringify(encode(value))
}

export const unpack = (text: string): never => decode(JSON.parse(text)) as never

const opaqueError = (what: string): TypeError =>
  new TypeError(
    `expected read to return data, got ${what} in its result, which may hide its content: convert it in read`,
  )

/** Equal values give equal text, whatever the order of their keys and members. Throws for a value whose content may be hidden. */
export function comparableText(value: unknown): string {
  if (typeof value === 'string') return JSON.stringify(value)
  if (Object(value) !== value) return String(value)
  if (typeof value !== 'object' || value === null) throw opaqueError('a function')
  if (Array.isArray(value)) return `[${value.map(comparableText).join(', ')}]`
  if (ArrayBuffer.isView(value)) return `0x${bytesOf(value).toString('hex')}`
  if (value instanceof ArrayBuffer) return comparableText(new Uint8Array(value))
  const unordered = (members: string[]): string => `{${members.sort().join(', ')}}`
  if (value instanceof Set) return unordered([...value].map(comparableText))
  if (value instanceof Map)
    return unordered([...value].map(([key, item]) => `${comparableText(key)}: ${comparableText(item)}`))
  if (hasToJson(value)) return comparableText(value.toJSON())
  if (Symbol.iterator in value) return comparableText([...(value as Iterable<unknown>)])
  const prototype: object | null = Object.getPrototypeOf(value)
  if (prototype !== null && Object.getPrototypeOf(prototype) !== null)
    throw opaqueError(`an instance of ${prototype.constructor.name || 'a class'}`)
  const fields = Object.entries(value).filter(([, field]) => field !== undefined)
  return unordered(
    fields.map(([key, field]) => `${/^\w+$/.test(key) ? key : JSON.stringify(key)}: ${comparableText(field)}`),
  )
}
