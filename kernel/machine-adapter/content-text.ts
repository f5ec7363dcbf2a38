/** A text of an interned value that depends only on its content. Successive states share most parts, so each part is converted once. */
import { type Collection, isImmutable, isList, isMap, isRecord } from 'immutable'
import { canonicalText, toJson } from '../base/json.js'

const texts = new WeakMap<object, string>()

export function internedTextOf(value: unknown): string {
  if (!isImmutable(value)) return canonicalText(toJson(value))
  return texts.getOrInsertComputed(value, () => {
    if (isList(value)) return `[${value.toArray().map(internedTextOf)}]`
    const isKeyed = isRecord(value) || isMap(value)
    const parts = Array.from(value as Collection<unknown, unknown>, (part) =>
      isKeyed ? (part as unknown[]).map(internedTextOf).join(':') : internedTextOf(part),
    )
    return `${isRecord(value) ? 'record' : isKeyed ? 'map' : 'set'}{${parts.sort()}}`
  })
}
