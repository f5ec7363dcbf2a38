/** Formats values and messages for display. */
import type { Json } from '../../../kernel/index.js'
import { escapeInvisible, widthOf } from '../text.js'
import {
  listEntries,
  type NestedEntry,
  partOf,
  partText,
  type TextPart,
  weighDifferences,
  weighFields,
} from './part.js'
import { prune } from './prune.js'
import { shapeOf } from './shape.js'
import { WidthLimit } from './width-limit.js'

/** Text for null or a missing value in states and messages. */
export const ABSENT_TEXT = '∅'
/** Text for a missing value in client operations, as in the checkers' explanations. */
export const NIL_TEXT = 'nil'

/**
 * Formats a map as `{a→1, b→2}` or `{→}`, a set as `{a, b}`, a record as `{x 1, y 2}`, and a record with a `type` as a message:
 * `vote(yes)`, `append(term 2, entry {…})`. To fit `limit`, drops operation ids, then empty entries, then deeply nested
 * ones.
 */
export function valueWords(value: Json | undefined, limit?: WidthLimit, absentText = ABSENT_TEXT): string {
  const part = partOf(value, absentText)
  return limit === undefined ? partText(part) : fittedText(part, limit)
}

/** Formats the micro-operations of a transaction that has completed, in which a read of nothing is `r x → nil`. */
export const completedTransactionWords = (value: Json, limit: WidthLimit): string =>
  fittedText(partOf(value, NIL_TEXT, true), limit)

/**
 * Like `valueWords`, for a value that the reader compares with `others`. What differs from them is dropped last, and
 * `readFields` just before that.
 */
export function contrastedValueWords(
  value: Json,
  others: readonly Json[],
  limit: WidthLimit,
  readFields?: ReadonlySet<string>,
  absentText = ABSENT_TEXT,
): string {
  const part = partOf(value, absentText)
  if (readFields !== undefined) weighFields(part, readFields)
  for (const other of others) weighDifferences(part, partOf(other, absentText))
  return fittedText(part, limit)
}

function fittedText(part: TextPart, limit: WidthLimit): string {
  const whole = partText(part)
  limit.abbreviate?.(part)
  const text = prune(part, limit.width)
  if (text !== whole || whole.includes('…')) limit.noteCut()
  return text
}

export const shortValueWords = (value: Json, width: number): string => valueWords(value, new WidthLimit(width))

/** Formats only the type of a message: `vote`. */
export function messageType(body: Json, limit: WidthLimit = new WidthLimit(Infinity)): string {
  const shape = shapeOf(body)
  if (shape.kind === 'reply') return `${escapeInvisible(shape.method)} reply`
  return shape.kind === 'message' ? escapeInvisible(shape.type) : valueWords(body, limit.within(8))
}

const SCALAR_WIDTH_MAX = 12

/** Formats a message's type and its most informative scalar: `report(value 1)`. A call marks the arguments that it omits. */
export function briefMessage(body: Json, limit: WidthLimit): string {
  const shape = shapeOf(body)
  if (shape.kind === 'reply') {
    const result = shape.result === undefined ? 'undefined' : valueWords(shape.result)
    return `${escapeInvisible(shape.method)} ${shape.verb} ${widthOf(result) <= SCALAR_WIDTH_MAX ? result : '…'}`
  }
  if (shape.kind !== 'message') return messageType(body, limit)
  if (shape.isPositional) return briefCall(shape.type, shape.fields)
  const best = mostInformative(partOf(body, ABSENT_TEXT))
  return best === undefined
    ? escapeInvisible(shape.type)
    : `${escapeInvisible(shape.type)}(${best.entry.label}${partText(best.entry.part)})`
}

/** Shows the leading arguments that fit, so that their positions stay right: `charge(o1, …)`. */
function briefCall(method: string, args: readonly (readonly [string, Json])[]): string {
  const texts = args.map(([, value]) => valueWords(value))
  const shown = texts.filter((_, i) => widthOf(texts.slice(0, i + 1).join(', ')) <= SCALAR_WIDTH_MAX)
  return `${escapeInvisible(method)}(${[...shown, ...(shown.length < texts.length ? ['…'] : [])].join(', ')})`
}

/** Prefers a field named `value`, then non-empty entries, then shallow ones. */
function mostInformative(part: TextPart): NestedEntry | undefined {
  const isValue = ({ entry }: NestedEntry) => (entry.label === 'value ' ? 1 : 0)
  const [first] = listEntries(part)
    .filter(({ entry }) => entry.part.kind === 'leaf' && widthOf(entry.part.text) <= SCALAR_WIDTH_MAX)
    .sort(
      (a, b) =>
        isValue(b) - isValue(a) ||
        b.entry.weight - a.entry.weight ||
        a.inside.length - b.inside.length ||
        a.position - b.position,
    )
  return first
}

/** A path holds a composite key or member as JSON. */
export function keyWords(key: string): string {
  try {
    if (/^[[{]/.test(key)) return valueWords(JSON.parse(key) as Json)
  } catch {
    // It is a string that only starts like JSON.
  }
  return key === '' ? "''" : escapeInvisible(key)
}
