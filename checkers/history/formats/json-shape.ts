/** Detects the layout of JSON events: one per line, concatenated, in an array, or nested in an object. */

import { parse, visit } from 'jsonc-parser'
import { isList, isRecord, type Value } from '../../../kernel/base/index.js'
import { decodeUtf8 } from '../bytes/encoding.js'
import { HistoryError } from '../error.js'
import { allBytes, type Source, sourceLocation, UNIT_BYTES_MAX } from '../source.js'
import { columnsNamed } from './csv-columns.js'
import { isEventLike } from './json-event.js'
import { isOpenAtEnd, isTooDeep, type JsonObject, parseExact } from './json-object.js'

type JsonShape = 'lines' | 'values' | 'wrapped'

/** Maximum number of log lines searched for an event. */
const LINES_MAX = 500
/** Maximum number of brackets per line tried as the start of an event. */
const STARTS_MAX = 8
/** Length of the prefix that is enough to recognise an event. */
const EVENT_LENGTH = 10_000

/** Detects the layout from the start of a file. Returns `undefined` if it does not contain JSON events. */
export function jsonShapeOf(head: string): JsonShape | undefined {
  const text = head.trimStart()
  if (/^\[\s*(\{\s*["}]|\{?$|\])/.test(text)) return 'values'
  if (!/^\{\s*(["}]|$)/.test(text)) return hasEventLine(text) ? 'lines' : undefined
  if (isTooDeep(text)) return 'lines'
  const first = parse(text, [], { allowTrailingComma: true }) as JsonObject
  if (!isEntry(first) && firstListedEntry(first) !== undefined) return 'wrapped'
  const [line = '', next] = text.split('\n', 2)
  return next !== undefined && /[[{,:]\s*$/.test(line) && isOpenAtEnd(line) ? 'values' : 'lines'
}

function hasEventLine(text: string): boolean {
  return text.split('\n', LINES_MAX).some((line) => {
    const at = findObjectAfterPrefix(line)
    const value = at === undefined ? undefined : tryParseJson(line.slice(at).replace(/,\s*$/, ''))
    return isRecord(value) && isEventLike(value)
  })
}

/**
 * Returns the offset of a possibly truncated event after a log collector's prefix, or `undefined` for any other log
 * line.
 */
export function findObjectAfterPrefix(line: string): number | undefined {
  if (!/"(type|f|process)"\s*:/.test(line)) return undefined
  const starts = Array.from(line.matchAll(/\{(?=\s*")/g), ({ index }) => index).slice(0, STARTS_MAX)
  return starts.find((at) => tryParseJson(line.slice(at)) !== undefined) ?? starts[0]
}

function tryParseJson(text: string): Value | undefined {
  try {
    return parseExact(text)
  } catch {
    return undefined
  }
}

/** Whether an object is a whole operation with its times. One that never returned may lack the end. */
export function isTimedOperation(object: JsonObject): boolean {
  const columns = columnsNamed(Object.keys(object))
  if (!columns.includes('start') || !(columns.includes('f') || columns.includes('input'))) return false
  return columns.includes('end') || !Object.hasOwn(object, 'type')
}

const isEntry = (object: JsonObject) => isEventLike(object) || isTimedOperation(object)

function firstListedEntry(value: Value | undefined): JsonObject | undefined {
  if (typeof value !== 'object' || value === null) return undefined
  if (isList(value) && isRecord(value[0]) && isEntry(value[0])) return value[0]
  return Object.values(value).map(firstListedEntry).find(Boolean)
}

export const withoutCommentLines = (text: string): string => text.replace(/(?<=^|\n)(#|\/\/|```)[^\n]*/g, '')

export function hasTimedOperationLine(head: string): boolean {
  return head
    .split('\n', LINES_MAX)
    .some((line) => firstTimedOperation(line.slice(findObjectAfterPrefix(line))) !== undefined)
}

/** Returns the first operation of a file of timed operations; `undefined` for any other file. */
export function firstTimedOperation(text: string): JsonObject | undefined {
  const head = withoutCommentLines(text)
  if (!/^\s*(\[\s*)?\{\s*"/.test(head) || /"type"\s*:\s*":?invoke"/i.test(head) || isTooDeep(head)) return undefined
  const value = parse(head, [], { allowTrailingComma: true }) as Value
  const first = isRecord(value) && isEntry(value) ? value : firstListedEntry(value)
  return first !== undefined && isTimedOperation(first) ? first : undefined
}

interface EventList {
  readonly from: number
  to: number
  readonly path: readonly (string | number)[]
}

/**
 * Replaces everything around the event list with spaces, which preserves locations.
 * @throws HistoryError for several lists, because their relationship is unknown
 */
export function withoutWrapping(source: Source): Source {
  const bytes = allBytes(source)
  if (bytes.length > UNIT_BYTES_MAX) {
    const expected = `at most ${UNIT_BYTES_MAX / 2 ** 20} MiB of events inside an object`
    const hint = 'write the events one a line, as jq -c does: jq -c ".history[]"'
    throw new HistoryError({ place: sourceLocation(source, 1, 1), expected, got: 'more', hint })
  }
  const text = decodeUtf8(bytes, source.file)
  const [list, other] = isTooDeep(text) ? [] : eventLists(text)
  if (list === undefined) return { ...source, chunks: [bytes] }
  if (other !== undefined) {
    const lines = text.slice(0, other.from).split('\n')
    throw new HistoryError({
      place: sourceLocation(source, lines.length, lines.at(-1)!.length + 1),
      expected: 'one list of events',
      got: `a second one (${jqPath(other.path)} after ${jqPath(list.path)})`,
      hint: `judge each by itself: jq '${jqPath(list.path)}' ${source.file ?? 'FILE'} > part.json`,
    })
  }
  const around = text.slice(0, list.from).replace(/[^\n]/g, ' ')
  return { ...source, chunks: [new TextEncoder().encode(around + text.slice(list.from, list.to))] }
}

function eventLists(text: string): readonly EventList[] {
  const lists: EventList[] = []
  let open: EventList | undefined
  visit(text, {
    onArrayBegin: (offset, _length, _line, _column, path) => {
      const first = /^\[\s*(?=\{)/.exec(text.slice(offset, offset + EVENT_LENGTH))?.[0].length
      if (first === undefined) return true
      const event = parse(text.slice(offset + first, offset + first + EVENT_LENGTH)) as JsonObject
      if (!isEntry(event)) return true
      open = { from: offset, to: text.length, path: path() }
      lists.push(open)
      return false
    },
    onArrayEnd: (offset) => {
      if (open) open.to = offset + 1
      open = undefined
    },
  })
  return lists
}

function jqPath(path: readonly (string | number)[]): string {
  const part = (name: string | number) => {
    if (typeof name === 'number') return `[${name}]`
    return /^[a-zA-Z_]\w*$/.test(name) ? `.${name}` : `[${JSON.stringify(name)}]`
  }
  const text = path.map(part).join('')
  return text.startsWith('.') ? text : `.${text}`
}
