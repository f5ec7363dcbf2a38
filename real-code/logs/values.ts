/** Compares the partial values of a log with those of a model, and says where they differ. */
import {
  Map as ImmutableMap,
  Set as ImmutableSet,
  is,
  isCollection,
  isImmutable,
  isKeyed,
  isRecord,
  isSet,
} from 'immutable'
import { nearestName } from '../../kernel/base/index.js'
import { type Json, toJson } from '../../kernel/index.js'

export interface LineDifference {
  /** Such as `message.entries[0].term`. */
  readonly path: string
  readonly logged: unknown
  readonly model: unknown
  /** Replaces the model's value in a report. */
  readonly note?: string
  /** For a field that the model's value lacks: a field of that value with a similar name. */
  readonly meant?: string | undefined
}

type Fields = Readonly<Record<string, unknown>>

export const isObject = (value: unknown): value is Fields => typeof value === 'object' && value !== null

/** Whether a logged value could differ from the model's. An object without values matches anything. */
export const hasValue = (logged: unknown): boolean =>
  isObject(logged) && !Array.isArray(logged) && !isImmutable(logged)
    ? Object.values(logged).some(hasValue)
    : logged !== undefined

/** The elements of a list or a set, or the entries of a map. */
const elementsOf = (model: unknown): unknown[] | undefined =>
  Array.isArray(model) ? model : isCollection(model) ? [...model] : undefined

/**
 * An object matches a value that has at least its fields, and an array a collection with exactly its elements. A collection also
 * has the fields `$size` and `$has`. With `found`, all differences are added to it; otherwise the first one ends the comparison.
 */
export function agrees(logged: unknown, model: unknown, path = '', found?: LineDifference[]): boolean {
  if (isObject(logged) && isObject(model) && !isImmutable(logged)) {
    if (!Array.isArray(logged)) return fieldsAgree(logged, model, path, found)
    const elements = elementsOf(model)
    if (elements?.length === logged.length) {
      if (!isSet(model) && !isKeyed(model))
        return !elements.map((each, i) => agrees(logged[i], each, found && `${path}[${i}]`, found)).includes(false)
      if (agreeInAnyOrder(logged, elements)) return true
    }
  } else if (is(logged, model)) return true
  found?.push({ path, logged, model })
  return false
}

function fieldsAgree(logged: Fields, model: Fields, path: string, found: LineDifference[] | undefined): boolean {
  let isEqual = true
  for (const key in logged) {
    if (key === '$has') {
      if (elementsOf(model)?.some((each) => agrees(logged.$has, each))) continue
      found?.push({ path, logged, model })
    } else {
      const value = fieldOf(model, key)
      if (agrees(logged[key], value, found && `${path}.${key}`, found)) continue
      if (found !== undefined && value === undefined && !isKeyed(model)) {
        const meant = nearestName(
          key,
          Object.keys(toJson(model) as object).filter((name) => !(name in logged)),
        )
        const note = `the model has no such field${meant ? `; did you mean ${meant}?` : ''}`
        found.push({ ...found.pop()!, note, meant })
      }
    }
    if (found === undefined) return false
    isEqual = false
  }
  return isEqual
}

/** The keys of a JSON object are strings, so they also stand for the numbers of a map. */
export function fieldOf(model: Fields, key: string): unknown {
  if (key === '$size') return model.size ?? model.length
  if (isRecord(model)) return model.get(key as never)
  return isKeyed(model) ? model.get(model.has(key) ? key : Number(key)) : model[key]
}

/** Finds a perfect matching by augmenting paths, since trying every order takes factorial time. */
export function agreeInAnyOrder(logged: readonly unknown[], model: readonly unknown[]): boolean {
  if (logged.length !== model.length) return false
  if (logged.every((each, i) => agrees(each, model[i]))) return true
  const partners = new Map<number, number>()
  const assign = (i: number, tried: Set<number>): boolean =>
    model.some((value, j) => {
      if (tried.has(j) || !agrees(logged[i], value)) return false
      tried.add(j)
      if (partners.has(j) && !assign(partners.get(j)!, tried)) return false
      partners.set(j, i)
      return true
    })
  return logged.every((_, i) => assign(i, new Set()))
}

/** Like `agreeInAnyOrder`, and adds the most telling difference to `found`. */
export function listsAgree(
  logged: readonly object[],
  model: readonly object[],
  path: string,
  found?: LineDifference[],
) {
  if (agreeInAnyOrder(logged, model)) return true
  if (found === undefined) return false
  const extra = logged.filter((each) => !model.some((other) => agrees(each, other)))
  const missing = model.filter((other) => !logged.some((each) => agrees(each, other)))
  if (extra.length > 0 && extra.length === missing.length) agrees(extra[0], missing[0], path, found)
  else if (extra.length + missing.length > 0) found.push({ path, logged: extra[0], model: missing[0] })
  else found.push({ path, logged, model })
  return false
}

/** Whether a logged value, which must agree with the model's, leaves out nothing of it. */
export const isWhole = (logged: unknown, model: unknown): boolean => countParts(logged) === countParts(model)

function countParts(value: unknown): number {
  if (!isObject(value)) return value === undefined ? 0 : 1
  const elements = elementsOf(value)
  if (elements !== undefined) return elements.reduce<number>((sum, each) => sum + countParts(each), 0)
  const fields: Fields = isRecord(value) ? value.toObject() : value
  let count = 0
  for (const key in fields) {
    if (key === '$size' || key === '$has') return Number.NaN
    if (fields[key] !== undefined) count += 1 + countParts(fields[key])
  }
  return count
}

/** Restores the sets and maps of a value from its JSON. */
export function fromJson(json: Json): unknown {
  if (!isObject(json)) return json
  if (Array.isArray(json)) return json.map(fromJson)
  const { $set, $map } = json as Readonly<Record<string, Json>>
  if ($set !== undefined) return ImmutableSet(fromJson($set) as unknown[])
  if ($map !== undefined) return ImmutableMap(fromJson($map) as [unknown, unknown][])
  return Object.fromEntries(Object.entries(json).map(([key, part]) => [key, fromJson(part as Json)]))
}
