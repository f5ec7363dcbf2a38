/**
 * Reads JSON histories in any layout (`json-shape.ts`).
 *
 * Other log lines between events are counted and skipped, and each event may have a log collector's prefix. A truncated
 * last event, as left by a killed writer, is dropped, and the operation that it may have completed stays pending.
 */

import { showValue } from '../../../kernel/base/index.js'
import { decodeUtf8, previewText } from '../bytes/encoding.js'
import { eachForm } from '../bytes/forms.js'
import { eachLine } from '../bytes/lines.js'
import { HistoryError } from '../error.js'
import { dropReceipts } from '../receipts.js'
import { Collector, type ReaderOptions, type Recorded, type RecordedHistory } from '../recorded.js'
import { malformedError, peek, type Source, type SourceLine, sourceLocation } from '../source.js'
import { addInvocations } from './completions.js'
import { etcdReport } from './etcd-report.js'
import { splitPairs } from './independent.js'
import { isEventLike, JsonEvents, parseEventLine } from './json-event.js'
import { isOpenAtEnd, type JsonObject } from './json-object.js'
import { jsonOperations } from './json-operations.js'
import { findObjectAfterPrefix, hasTimedOperationLine, jsonShapeOf, withoutWrapping } from './json-shape.js'
import { suggestedModel } from './suggest.js'
import { numberUnnamedEvents } from './unnamed-clients.js'

export function readJson(format: string, given: Source, options: ReaderOptions): Recorded {
  const { head, source } = peek(given)
  const text = previewText(head)
  const timed = [etcdReport, jsonOperations].find(({ recognise }) => recognise(text, head))
  if (timed !== undefined) return timed.read(source, options)
  // Read as events, these would be completions without their times, which could hide a stale read.
  if (!/invoke\\?"/i.test(text) && hasTimedOperationLine(text))
    throw new HistoryError({
      place: sourceLocation(source, 1, 1),
      expected: 'nothing but operations in a file with start and end times',
      got: 'other text too',
      hint: 'remove log prefixes and other lines',
    })
  const shape = jsonShapeOf(text) ?? 'lines'
  const reader = new JsonReader(new JsonEvents(new Collector(format, source, options.specification), shape === 'lines'))
  if (shape === 'lines') eachLine(source, (bytes, start, end, line) => reader.take(bytes, start, end, line, 0))
  else {
    const values = shape === 'wrapped' ? withoutWrapping(source) : source
    eachForm(
      values,
      'json',
      (bytes, start, end, line, indent) => reader.take(bytes, start, end, line, indent),
      (line) =>
        reader.events.collector.note(`the text was cut off in line ${line}; what is incomplete there is left out`),
    )
  }
  return reader.finish()
}

/** A truncated event. Only the last event may be truncated. */
interface CutOff {
  readonly line: SourceLine
  readonly error: HistoryError
}

const [BLANK, COMMA, OPEN] = [32, 44, 123]

class JsonReader {
  #cutOff: CutOff | undefined
  #others = 0
  #firstOther: SourceLine | undefined

  constructor(readonly events: JsonEvents) {}

  take(bytes: Uint8Array, start: number, end: number, number: number, indent: number): void {
    const { events } = this
    if (this.#cutOff === undefined) {
      if (events.tryFastPath(bytes, start, end, number)) return
      const [from, to] = [eventStart(bytes, start, end), withoutComma(bytes, start, end)]
      if ((from > start || to < end) && events.tryFastPath(bytes, from, to, number)) return
    }
    const to = withoutHalfCharacter(bytes, start, withoutComma(bytes, start, end))
    const text = decodeUtf8(bytes.subarray(start, to), events.collector.source.file, number, indent)
    this.#read({ text, number, indent })
  }

  #read(line: SourceLine): void {
    const { source } = this.events.collector
    const begin = /^\s*\{/.test(line.text) ? 0 : findObjectAfterPrefix(line.text)
    const rest = { ...line, text: line.text.slice(begin), indent: (line.indent ?? 0) + (begin ?? 0) }
    if (begin !== undefined && isOpenAtEnd(rest.text)) {
      this.#readCutOff(rest)
      return
    }
    const object = begin === undefined ? undefined : parseEventLine(source, rest)
    if (object !== undefined && isEventLike(object)) {
      this.#expectNothingCutOff()
      this.events.read(rest, object)
      return
    }
    // Docker's log files and journald's export wrap the program's line in a string field.
    const inner = Object.values(object ?? {}).find((value) => typeof value === 'string' && hasObject(value))
    if (inner === undefined) this.#readOther(line, object)
    else this.#read({ ...line, text: inner as string })
  }

  #readOther(line: SourceLine, object?: JsonObject): void {
    // A JSON value other than an object is not a valid log line either.
    if (object === undefined && isJson(line.text)) parseEventLine(this.events.collector.source, line)
    if (MISREAD_OBJECT.test(line.text))
      throw malformedError(this.events.collector.source, line, 0, {
        expected: 'one encoding in the whole file',
        got: 'events in UTF-8 after text in UTF-16',
        hint: 'save each part as UTF-8 before you join them',
      })
    this.#others += 1
    this.#firstOther ??= line
  }

  #expectNothingCutOff(): void {
    if (this.#cutOff === undefined) return
    const { line, error } = this.#cutOff
    if (findObjectAfterPrefix(line.text) !== undefined) throw error
    this.#readOther(line)
    this.#cutOff = undefined
  }

  #readCutOff(line: SourceLine): void {
    this.#expectNothingCutOff()
    try {
      parseEventLine(this.events.collector.source, line)
    } catch (error) {
      this.#cutOff = { line, error: error as HistoryError }
    }
  }

  finish(): RecordedHistory {
    const { events } = this
    const { collector, declaredDefaults } = events
    const { table } = collector
    if (table.length === 0 && collector.annotations.length === 0) {
      if (this.#cutOff) throw this.#cutOff.error
      // Parse it as an event, so that the error names the missing fields.
      if (this.#firstOther) events.read(this.#firstOther)
    }
    this.#noteSkippedLines()
    if (declaredDefaults === undefined) {
      const assumed = addInvocations(table, events.isNameless)
      if (assumed !== undefined) collector.note(assumed)
      else if (events.isNameless) numberUnnamedEvents(collector)
      splitPairs(collector, false)
    } else if (events.isNameless) numberUnnamedEvents(collector)
    for (const f of events.mayGiveReceipts) dropReceipts(collector, f)
    return collector.finish((table) => {
      const model = declaredDefaults?.model ?? suggestedModel(table)
      return { ...declaredDefaults, ...(model === undefined ? {} : { model }) }
    })
  }

  #noteSkippedLines(): void {
    const { collector } = this.events
    if (this.#cutOff) {
      collector.note(
        `line ${this.#cutOff.line.number} was cut off and is left out; what it may have ended counts as unfinished`,
      )
    }
    if (this.#firstOther === undefined) return
    const { number, text } = this.#firstOther
    const lines = this.#others === 1 ? '1 line without an event is' : `${this.#others} lines without an event are`
    collector.note(`${lines} left out (line ${number}: ${showValue(text.trim())})`)
  }
}

/**
 * Events in UTF-8 that were appended to a file in UTF-16 decode without an error, as one line that would be left out unjudged. It has no
 * ASCII character, and the bytes `{"` have become one of these two.
 */
const MISREAD_OBJECT = /^[^ -~]*[\u227b\u7b22][^ -~]{20}/

const hasObject = (text: string) => findObjectAfterPrefix(text) !== undefined

function isJson(text: string): boolean {
  try {
    JSON.parse(text)
    return true
  } catch {
    return false
  }
}

function eventStart(bytes: Uint8Array, start: number, end: number): number {
  let at = start
  while (at < end && bytes[at] !== OPEN) at += 1
  return at
}

function withoutComma(bytes: Uint8Array, start: number, end: number): number {
  let at = end
  while (at > start && bytes[at - 1]! <= BLANK) at -= 1
  return bytes[at - 1] === COMMA ? at - 1 : end
}

function withoutHalfCharacter(bytes: Uint8Array, start: number, end: number): number {
  for (let at = end - 1; at >= Math.max(start, end - 3); at -= 1) {
    const byte = bytes[at]!
    if (byte < 0x80) return end
    if (byte >= 0xc0) return end - at < (byte >= 0xf0 ? 4 : byte >= 0xe0 ? 3 : 2) ? at : end
  }
  return end
}
