/** The canonical JSON form of states, messages and operations. */
import {
  type Map as ImmutableMap,
  type Set as ImmutableSet,
  isList,
  isMap,
  isRecord,
  isSet,
  type List,
  type Record,
} from 'immutable'
import type { Value } from './history-event.js'

/**
 * A serialised state, message or operation. A Record is an object and a List is an array. An Immutable Map is `{
 * "$map": [[key, value], …] }` and a Set is `{ "$set": [value, …] }`, both sorted.
 */
export type Json = Value

/** Converts a value that `findFlaw` accepts. Equal values give equal JSON, regardless of insertion order. */
export function toJson(value: unknown): Json {
  if (value === null || typeof value !== 'object') return value as Json
  if (isRecord(value)) return objectOf((value as Record<object>).toSeq().entries())
  if (isList(value)) return (value as List<unknown>).toArray().map(toJson)
  if (isSet(value)) return { $set: inJsonOrder((value as ImmutableSet<unknown>).toArray().map(toJson), jsonSortKey) }
  if (isMap(value)) {
    const entries = (value as ImmutableMap<unknown, unknown>).toArray().map(([k, v]): Json => [toJson(k), toJson(v)])
    return { $map: inJsonOrder(entries, jsonSortKey) }
  }
  if (Array.isArray(value)) return value.map(toJson)
  return objectOf(Object.entries(value).filter(([, field]) => field !== undefined))
}

function objectOf(fields: Iterable<[string, unknown]>): Json {
  const object: { [field: string]: Json } = {}
  for (const [name, value] of fields) object[name] = toJson(value)
  return object
}

/** JSON text with sorted field names: two values are equal exactly when their canonical texts are. */
export function canonicalText(json: Json): string {
  if (json === null || typeof json !== 'object') return JSON.stringify(json)
  if (Array.isArray(json)) return `[${json.map(canonicalText).join(',')}]`
  const object = json as { readonly [field: string]: Json }
  const fields = Object.keys(object).sort()
  return `{${fields.map((name) => `${JSON.stringify(name)}:${canonicalText(object[name]!)}`).join(',')}}`
}

/** A total order on JSON that depends only on content: numbers numerically, and the rest by canonical text. */
export const compareJson = (a: Json, b: Json): number => compareSortKeys(jsonSortKey(a), jsonSortKey(b))

/** What `compareJson` compares. */
export type SortKey = number | string

export const jsonSortKey = (json: Json): SortKey => (typeof json === 'number' ? json : canonicalText(json))

function compareSortKeys(a: SortKey, b: SortKey): number {
  if (typeof a === 'number' && typeof b === 'number') return a - b
  const left = typeof a === 'number' ? canonicalText(a) : a
  const right = typeof b === 'number' ? canonicalText(b) : b
  return left < right ? -1 : left > right ? 1 : 0
}

/** Sorts in the order of `compareJson`, but computes the key of each item only once. */
export function inJsonOrder<T>(items: T[], keyOf: (item: T) => SortKey): T[] {
  if (items.length < 2) return items
  const keyed = items.map((item) => ({ item, key: keyOf(item) }))
  return keyed.sort((a, b) => compareSortKeys(a.key, b.key)).map(({ item }) => item)
}
