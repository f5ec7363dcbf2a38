/** Converts a program's encoded values to the forms that properties, histories and traces hold, and back. */
import { Map as ImmutableMap, Set as ImmutableSet, List } from 'immutable'
import { type Json, toJson } from '../../../kernel/index.js'
import { decodeValue, type Encoded } from '../guest/environment/codec.js'
import { describeHttpMessage } from '../guest/environment/http-message.js'

export const isPrimitive = (value: Encoded): boolean => typeof value !== 'object' || value === null

/** Objects and Maps become Immutable Maps, arrays and bytes Lists, Sets Sets, `undefined` null, and anything else text. */
function freezeDecoded(value: unknown): unknown {
  if (value === undefined || value === null) return null
  if (typeof value === 'bigint' || (typeof value === 'number' && !Number.isFinite(value))) return String(value)
  if (typeof value !== 'object') return value
  if (value instanceof Date) return value.toJSON()
  if (value instanceof Error) return String(value)
  if (value instanceof Set) return ImmutableSet([...value].map(freezeDecoded))
  if (value instanceof ArrayBuffer) return List(new Uint8Array(value))
  if (Array.isArray(value) || ArrayBuffer.isView(value)) return List(Array.from(value as unknown[], freezeDecoded))
  const entries = value instanceof Map ? [...value] : Object.entries(value)
  return ImmutableMap(entries.map(([key, item]) => [freezeDecoded(key), freezeDecoded(item)]))
}

/** The form in which properties read a value. */
export const freezeValue = (value: Encoded): unknown => freezeDecoded(decodeValue(value))

function showDecoded(value: unknown): Json {
  if (Array.isArray(value)) return value.map(showDecoded)
  const isPlain =
    typeof value === 'object' && value !== null && [Object.prototype, null].includes(Object.getPrototypeOf(value))
  if (!isPlain) return toJson(freezeDecoded(value))
  return Object.fromEntries(
    Object.entries(value).flatMap(([key, item]) => (item === undefined ? [] : [[key, showDecoded(item)]])),
  )
}

/** The form in which histories and traces hold a value: plain JSON, with the kernel's notation for Maps and Sets. */
export function shownValue(value: Encoded): Json {
  if (isPrimitive(value)) return value as Json
  const decoded = decodeValue(value)
  return describeHttpMessage(decoded) ?? showDecoded(decoded)
}

export const shownText = (value: Encoded): string => JSON.stringify(shownValue(value))

/** Formats a call as in source code: `bank.charge("o1")`. */
export const callText = ({ to, method, args }: { to?: string; method: string; args: readonly Encoded[] }): string =>
  `${to === undefined ? '' : `${to}.`}${method}(${args.map(shownText).join(', ')})`

/** Encodes a value of the kernel for a program. Records become objects and Lists arrays; Maps and Sets become native ones. */
export const encodeKernelValue = (value: unknown): Encoded => encodeJson(toJson(value))

function encodeJson(json: Json): Encoded {
  if (typeof json !== 'object' || json === null) return json
  if (Array.isArray(json)) return json.map(encodeJson)
  const { $map, $set } = json as { readonly [field: string]: Json }
  if (Array.isArray($map)) return { $type: 'Map', value: $map.map(encodeJson) }
  if (Array.isArray($set)) return { $type: 'Set', value: $set.map(encodeJson) }
  const fields = Object.fromEntries(Object.entries(json).map(([name, field]) => [name, encodeJson(field)]))
  return '$type' in fields ? { $type: 'object', value: fields } : fields
}

export const UNDEFINED: Encoded = { $type: 'undefined', value: null }

export const isUndefined = (value: Encoded | undefined): boolean =>
  value === undefined || (value as { $type?: string } | null)?.$type === 'undefined'

/** An encoded `Error`. `code` is set as on Node's system errors. `definite` says that the call had no effect. */
export const encodedError = (
  message: string,
  code?: string,
  details: { readonly definite?: true; readonly syscall?: string } = {},
): Encoded => ({
  $type: 'Error',
  value: { name: 'Error', message, ...(code !== undefined && { fields: { code, ...details } }) },
})
