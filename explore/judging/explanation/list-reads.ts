/** Formats the history and the messages in flight. If they must be shortened, what the predicate turns on is kept. */
import type { HistoryEvent } from '../../../checkers/history/index.js'
import { hasPlainPrototype } from '../../../kernel/base/index.js'
import { type AnyView, type Json, toJson } from '../../../kernel/index.js'
import { widthOf } from '../../../traces/render/index.js'
import { comparedValueWords, NIL_TEXT } from '../../../traces/render/words/index.js'

type ListSource = 'history' | 'inFlight'
type Predicate = (view: AnyView) => unknown
type Item = AnyView[ListSource][number]

/** What a predicate needs of a list. */
interface ListFocus {
  /** The positions of the few items that decide its answer. Empty if it turns on what the list lacks, or on many items. */
  readonly positions: readonly number[]
  /** The names of the fields that it reads, at any depth. */
  readonly fields: ReadonlySet<string>
}

const NO_FOCUS: ListFocus = { positions: [], fields: new Set() }
const DECIDING_MAX = 3
/** Bounds the work, which is quadratic. */
const LENGTH_MAX = 500
const ARGUMENT_WIDTH_MAX = 24

export const isListSource = (source: string): source is ListSource => source === 'history' || source === 'inFlight'

export function focusOf(
  view: AnyView,
  source: ListSource,
  predicate: Predicate,
  recordFields: ReadonlySet<string>,
): ListFocus {
  const items: readonly Item[] = view[source]
  const answerFor = (some: readonly Item[]): unknown => {
    try {
      return predicate(Object.create(view, { [source]: { value: some } }))
    } catch {
      // The predicate need not work on a list that no run has.
      return undefined
    }
  }
  const fields = new Set(recordFields)
  const opened = new Set<number>()
  const onRead = (at: number) => (field: string) => {
    opened.add(at)
    fields.add(field)
  }
  answerFor(items.map((item, at) => recordingReads(item, onRead(at))))
  // Removing items would mislead a predicate that picks them by position.
  if (opened.size > 0 && opened.size <= DECIDING_MAX) return { positions: [...opened], fields }
  if (items.length > LENGTH_MAX) return { positions: [], fields }
  const answer = answerFor(items)
  let positions = items.map((_, at) => at)
  for (const at of items.keys()) {
    const others = positions.filter((each) => each !== at)
    if (answerFor(others.map((each) => items[each]!)) === answer) positions = others
  }
  return { positions: positions.length <= DECIDING_MAX ? positions : [], fields }
}

/** Proxies a copy, because a proxy of a frozen object cannot return other values for its fields. */
function recordingReads<Value>(value: Value, onRead: (field: string) => void): Value {
  if (Array.isArray(value)) return value.map((each) => recordingReads(each, onRead)) as Value
  if (typeof value !== 'object' || value === null || !hasPlainPrototype(value)) return value
  const get = (target: object, field: string | symbol): unknown => {
    if (typeof field === 'string') onRead(field)
    return recordingReads(Reflect.get(target, field), onRead)
  }
  return new Proxy({ ...value }, { get }) as Value
}

export function listWords(source: ListSource, items: readonly Item[], width: number, focus = NO_FOCUS): string {
  const valueOf = (item: Item): Json => toJson('message' in item ? item.message : (item.value ?? null))
  const deciding = focus.positions.map((at) => valueOf(items[at]!))
  const absentText = source === 'history' ? NIL_TEXT : undefined
  const texts = items.map((item, at) => {
    const others = focus.positions.includes(at) ? deciding : []
    // A contrast ranks every field that differs above those that were read, so it is the last resort.
    const words = (value: Json, widthMax: number): string => {
      const alone = (each: Json): string => comparedValueWords(each, [], widthMax, focus.fields, absentText)
      const alike = others.filter((other) => alone(other) === alone(value))
      return comparedValueWords(value, alike, widthMax, focus.fields, absentText)
    }
    return source === 'history'
      ? eventWords(item as HistoryEvent, words)
      : envelopeWords(item as AnyView['inFlight'][number], (message) => words(message, width / 2))
  })
  return shortenedList(texts, focus.positions, width)
}

const envelopeWords = ({ from, to, message }: AnyView['inFlight'][number], words: (message: Json) => string): string =>
  `${from}→${to} ${words(toJson(message))}`

/** Formats `ok write(x, 1)`. */
function eventWords({ type, f, key, value }: HistoryEvent, words: (value: Json, widthMax: number) => string): string {
  const given = [key, value].filter((each) => each !== undefined && (each !== null || type === 'ok'))
  const texts = given.map((each) => words(each as Json, ARGUMENT_WIDTH_MAX))
  return `${type} ${f}${texts.length === 0 ? '' : `(${texts.join(', ')})`}`
}

/** Shows the deciding items, or else the last one, and as many of the last items as fit beside them. */
function shortenedList(texts: readonly string[], deciding: readonly number[], width: number): string {
  const shown = new Set(deciding.length > 0 ? deciding : [texts.length - 1])
  const fits = (at: number): boolean =>
    widthOf(texts.filter((_, each) => each === at || shown.has(each)).join(', ')) <= width
  for (let at = texts.length - 1; at >= 0 && (shown.has(at) || fits(at)); at -= 1) shown.add(at)
  const parts: string[] = []
  let omitted = 0
  for (const [at, text] of texts.entries()) {
    if (!shown.has(at)) omitted += 1
    if (omitted > 0 && (shown.has(at) || at === texts.length - 1)) parts.push(`… ${omitted} more`)
    if (!shown.has(at)) continue
    parts.push(text)
    omitted = 0
  }
  return `[${parts.join(', ')}]`
}
