/**
 * Normalises iteration order. Equal Immutable Maps and Sets may iterate in different orders, and equal messages may
 * list their fields in different orders. Interning keeps the first one seen, which must not affect a run.
 */
import { type Collection, hash, isList, isMap, isRecord, isSet, List, Map, Set } from 'immutable'
import { inJsonOrder, jsonSortKey, type SortKey, toJson } from '../base/json.js'
import { mapFields } from './digest.js'

/**
 * Returns an equal value whose Maps and Sets are filled in content order, and whose plain objects list their fields by
 * name, `type` first. Expects a value that `findFlaw` accepts, and shares unchanged parts. `normalisePart` is applied
 * to parts.
 */
export function normaliseValue<T>(value: T, normalisePart?: (part: unknown) => unknown): T
export function normaliseValue(
  value: unknown,
  normalisePart: (part: unknown) => unknown = (part) => normaliseValue(part),
): unknown {
  if (value === null || typeof value !== 'object') return value
  if (isRecord(value)) return mapFields(value.asImmutable(), normalisePart)
  // A List without a size of its own stands in for one during a single call of a machine (see `kernel/machine/members/`).
  if (isList(value) && !Object.hasOwn(value, 'size')) return List(value.toArray().map(normalisePart))
  // The caller may have left the List mutable.
  if (isList(value)) return normaliseList(value.asImmutable(), normalisePart)
  if (isSet(value) && isOrderedByHash(value)) return normaliseElements(value.asImmutable(), normalisePart)
  if (isMap(value) && isOrderedByHash(value)) return normaliseEntries(value.asImmutable(), normalisePart)
  if (isSet(value)) return Set(inJsonOrder((value as Set<unknown>).toArray().map(normalisePart), contentKeyOf))
  if (isMap(value)) {
    const entries = (value as Map<unknown, unknown>)
      .toArray()
      .map(([k, v]) => [normalisePart(k), normalisePart(v)] as const)
    return Map(inJsonOrder(entries, ([key]) => contentKeyOf(key)))
  }
  if (Array.isArray(value)) return value.map(normalisePart)
  const fields = Object.entries(value).filter(([, field]) => field !== undefined)
  return Object.fromEntries(
    fields.sort(([a], [b]) => byName(a, b)).map(([name, field]) => [name, normalisePart(field)]),
  )
}

/** Immutable keeps up to this many entries in the order of their insertion, and more in a hash trie. */
export const INSERTION_ORDER_MAX = 8

/** Immutable hashes a Record again on every call, and a growing set is normalised after each new member. */
const recordHashes = new WeakMap<object, number>()

/**
 * Whether the keys alone determine the order, so that the collection can go on sharing its structure with the one that it was
 * made from. Keys with equal hashes are adjacent, in the order of their insertion. Another copy of Immutable may hash differently.
 */
function isOrderedByHash(collection: Collection<unknown, unknown> & { readonly size: number }): boolean {
  const prototype: unknown = Object.getPrototypeOf(collection)
  if (collection.size <= INSERTION_ORDER_MAX || (prototype !== Map.prototype && prototype !== Set.prototype))
    return false
  let previous: number | undefined
  let hasCollision = false
  collection.forEach((_, key) => {
    const current =
      (isRecord(key) ? recordHashes.getOrInsertComputed(key.asImmutable(), () => hash(key)) : hash(key)) | 0
    hasCollision ||= current === previous
    previous = current
  })
  return !hasCollision
}

type NormalisePart = (part: unknown) => unknown

function normaliseList(list: List<unknown>, normalisePart: NormalisePart): List<unknown> {
  let result = list
  list.forEach((part, index) => {
    const normal = normalisePart(part)
    if (normal !== part) result = result.set(index, normal)
  })
  return result
}

function normaliseElements(set: Set<unknown>, normalisePart: NormalisePart): Set<unknown> {
  let result = set
  for (const part of set) {
    const normal = normalisePart(part)
    if (normal !== part) result = result.delete(part).add(normal)
  }
  return result
}

function normaliseEntries(map: Map<unknown, unknown>, normalisePart: NormalisePart): Map<unknown, unknown> {
  let result = map
  map.forEach((part, key) => {
    const normalKey = normalisePart(key)
    const normal = normalisePart(part)
    if (normalKey !== key) result = result.delete(key)
    if (normalKey !== key || normal !== part) result = result.set(normalKey, normal)
  })
  return result
}

/** The members of a growing set are sorted again after each new one. */
const contentKeys = new WeakMap<object, SortKey>()

/** Expects a normalised value, which cannot change. */
const contentKeyOf = (value: unknown): SortKey =>
  typeof value === 'object' && value !== null
    ? contentKeys.getOrInsertComputed(value, () => jsonSortKey(toJson(value)))
    : jsonSortKey(toJson(value))

function byName(a: string, b: string): number {
  if (a === 'type' || b === 'type') return a === b ? 0 : a === 'type' ? -1 : 1
  return a < b ? -1 : a > b ? 1 : 0
}
