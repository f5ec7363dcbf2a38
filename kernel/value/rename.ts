/** Renames interchangeable nodes or values in a state, a message or a result. */

import {
  type Map as ImmutableMap,
  type Set as ImmutableSet,
  isList,
  isMap,
  isRecord,
  isSet,
  type List,
  Map,
} from 'immutable'
import { mapFields } from './digest.js'

export type Rename = (value: unknown) => unknown

/**
 * Returns a function that substitutes names in values that `findFlaw` accepts: as whole words in strings, in keys of
 * Maps and plain objects, and in elements. Record field names are kept, and unchanged parts are shared.
 */
export function createRename(names: ReadonlyMap<string, string>): Rename {
  const changed = [...names].filter(([from, to]) => from !== to)
  if (changed.length === 0) return (value) => value
  // Match whole words only, so that `server1` does not match in `server12`.
  const words = new RegExp(
    `(?<![\\p{L}\\p{N}_])(?:${changed.map(([from]) => RegExp.escape(from)).join('|')})(?![\\p{L}\\p{N}_])`,
    'gu',
  )
  const texts = new globalThis.Map<string, string>()
  const inText = (text: string): string => {
    let renamed = texts.get(text)
    if (renamed === undefined) {
      renamed = text.replace(words, (name) => names.get(name)!)
      texts.set(text, renamed)
    }
    return renamed
  }
  const rename = (value: unknown): unknown => {
    if (typeof value === 'string') return inText(value)
    if (value === null || typeof value !== 'object') return value
    if (isRecord(value)) return mapFields(value, rename)
    if (isList(value)) return (value as List<unknown>).map(rename)
    if (isSet(value)) return (value as ImmutableSet<unknown>).map(rename)
    if (isMap(value))
      return Map((value as ImmutableMap<unknown, unknown>).toArray().map(([k, v]) => [rename(k), rename(v)] as const))
    if (Array.isArray(value)) return value.map(rename)
    return Object.fromEntries(Object.entries(value).map(([key, part]) => [inText(key), rename(part)]))
  }
  return rename
}
