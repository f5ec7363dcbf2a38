/** Validates and converts JSON events. The semantics are the same for lines, arrays and all other layouts. */

import { type EventType, type HistoryEvent, isList, showValue, type Value } from '../../../kernel/base/index.js'
import { lineOf } from '../bytes/lines.js'
import { EventScanner } from '../bytes/scan.js'
import type { Collector, FormatDefaults } from '../recorded.js'
import { malformedError, type Source, type SourceLine } from '../source.js'
import { eventTypes } from '../table.js'
import { isTransaction } from '../transactions.js'
import { readEventMarks } from './event-marks.js'
import {
  fieldNames,
  finalFields,
  findInexactValue,
  findMisspeltField,
  isSeekField,
  isUnrelatedField,
  RECEIPT_FIELD,
} from './fields.js'
import { type JsonObject, offsetOf, parseHistoryJson, parseObject, wrongField } from './json-object.js'
import { findNotFoundReason } from './not-found-fields.js'
import { findErrorText, isFailure, isOutcomeField } from './outcome-conflicts.js'
import { parseSettingsLine, STOP_LINE, WRITER } from './settings-line.js'

/** elle-cli and others write keywords with their colon. */
const plainName = (text: string) => text.replace(/^:(?=[a-z])/i, '')

const typeOf = (value: Value | undefined): EventType | undefined =>
  typeof value === 'string' ? eventTypes.find((type) => type === plainName(value.trim()).toLowerCase()) : undefined

/** Whether an object is intended as an event, even a malformed one. Other log lines may also be JSON. */
export function isEventLike(object: JsonObject): boolean {
  return typeOf(object.type) !== undefined || typeof object.f === 'string'
}

/** The fields whose contents a checker compares. */
const COMPARED_FIELDS: readonly string[] = ['process', 'value', 'key']

/**
 * Parses a line that may be an event.
 * @throws HistoryError like `parseObject`
 */
export const parseEventLine = (source: Source, line: SourceLine): JsonObject =>
  parseObject(source, line, ({ key, within }, object) => {
    if (within !== undefined) return isEventLike(object) && (COMPARED_FIELDS.includes(within) || isOutcomeField(within))
    return (fieldNames as readonly string[]).includes(key) || (isEventLike(object) && !isUnrelatedField(key))
  })

export class JsonEvents {
  readonly #scanner: EventScanner
  /** The first event without a process. */
  #nameless: SourceLine | undefined
  #hasNames = false
  #hasUnreadTimes = false
  declaredDefaults: FormatDefaults | undefined
  /** The names of the operations whose `true` is marked as a possible receipt. */
  readonly mayGiveReceipts = new Set<string>()

  /** With `isTimed`, a decreasing timestamp is an error unless an index gives the order. */
  constructor(
    readonly collector: Collector,
    readonly isTimed: boolean,
  ) {
    this.#scanner = new EventScanner(collector.table, {
      notation: 'json',
      parse: (text) => this.#exact(text),
      isForeign: isUnrelatedField,
    })
  }

  get isNameless(): boolean {
    return this.#nameless !== undefined
  }

  /** Fast path for a typical event. `false` does not imply that the event is invalid. */
  tryFastPath(bytes: Uint8Array, start: number, end: number, line: number): boolean {
    const scanner = this.#scanner
    if (this.#nameless !== undefined || !scanner.scan(bytes, start, end)) return false
    if (this.collector.findOrderError(scanner.index, scanner.time, this.isTimed) !== undefined) {
      this.read(lineOf(this.collector.source, bytes, start, end, line))
      throw new Error('an event is out of order for the scanner, and in order for the reader')
    }
    this.#hasNames = true
    scanner.push(line)
    return true
  }

  /** @throws HistoryError for an invalid event */
  read(line: SourceLine, object = parseEventLine(this.collector.source, line)): void {
    const { source } = this.collector
    const has = (name: string) => Object.hasOwn(object, name) && object[name] !== null
    const misspelled = Object.keys(object).find((name) => findMisspeltField(name, has) !== undefined)
    if (misspelled !== undefined) {
      const meant = findMisspeltField(misspelled, has)!
      const problem = { expected: `the field "${meant}"`, got: JSON.stringify(misspelled) }
      const hint = `did you mean "${meant}"?`
      throw malformedError(source, line, line.text.indexOf(JSON.stringify(misspelled)), { ...problem, hint })
    }
    const type = typeOf(object.type)
    if (type === undefined)
      throw this.#missingFieldError(line, object, 'type', 'a type ("invoke", "ok", "fail" or "info")')
    const f = nameOf(object)
    if (f === undefined) throw this.#missingFieldError(line, object, 'f', 'the name of an operation (a text)')
    for (const name of ['key', 'value']) this.#expectExact(line, object, name)
    const time = this.#checkOrder(line, object)
    if (object.process === WRITER) {
      this.#readSettingsLine(line, f, object.value ?? null)
      return
    }
    this.#expectProcess(line, object)
    const { process = null, value, key = null, node, error } = object
    const fields = Object.entries(object)
    const final = fields.find(([name, each]) => finalFields.includes(name) && each)?.[1]
    const seek = fields.find(([name, each]) => each && isSeekField(name))?.[1]
    const event: Omit<HistoryEvent, 'process'> = {
      type,
      f,
      ...(value === undefined ? {} : { value: withPlainSteps(value) }),
      ...(key === null ? {} : { key }),
      ...(time === undefined ? {} : { time }),
      ...toErrorField(error ?? (isFailure(type) ? (findErrorText(fields) ?? findNotFoundReason(fields)) : null)),
      ...readEventMarks({ node, final, seek }, this.collector),
    }
    if (!this.collector.take({ process: process ?? 0, ...event }, line.number)) return
    if (object[RECEIPT_FIELD] === true) this.mayGiveReceipts.add(f)
    this.collector.verifyOutcome(fields, { f, type, result: value, error: event.error, line: line.number })
    if (typeof process === 'string') this.#scanner.registerClient(JSON.stringify(process), process)
  }

  #exact(text: string): Value {
    const { value, ambiguous } = parseHistoryJson(text)
    if (ambiguous.length > 0 || findInexactValue(value)) throw new Error('an exact value is expected')
    return withPlainSteps(value)
  }

  #missingFieldError(line: SourceLine, object: JsonObject, name: string, expected: string): Error {
    const { source } = this.collector
    const value = object[name]
    if (value !== undefined) return wrongField(source, line, name, { expected, got: showValue(value) })
    const problem = { expected: `the field "${name}": ${expected}`, got: 'an event without it' }
    return malformedError(source, line, line.text.search(/\S/), problem)
  }

  #expectExact(line: SourceLine, object: JsonObject, name: string): void {
    const problem = object[name] === undefined ? undefined : findInexactValue(object[name])
    if (problem) throw wrongField(this.collector.source, line, name, problem)
  }

  #checkOrder(line: SourceLine, object: JsonObject): number | undefined {
    const { collector } = this
    const { index = null, time: spelled = null } = object
    const isTime = typeof spelled === 'number' || typeof spelled === 'string'
    const time = isTime ? this.#scanner.times.of(spelled) : undefined
    if (time === undefined && spelled !== null) this.#noteUnreadTime(line)
    const isIndex = Number.isSafeInteger(index) && (index as number) >= 0
    const disorder = collector.findOrderError(isIndex ? (index as number) : -1, time ?? Number.NaN, this.isTimed)
    if (disorder === undefined) return time
    const { field, expected, hint } = disorder
    throw wrongField(collector.source, line, field, { expected, got: String(object[field]), hint })
  }

  #noteUnreadTime({ number }: SourceLine): void {
    if (!this.#hasUnreadTimes) {
      this.collector.note(`times are left out where they cannot be read (the first in line ${number})`)
    }
    this.#hasUnreadTimes = true
  }

  #expectProcess(line: SourceLine, object: JsonObject): void {
    if ((object.process ?? null) === null) this.#nameless ??= line
    else this.#hasNames = true
    if (this.#nameless === undefined || !this.#hasNames) return
    if (this.#nameless === line) {
      throw this.#missingFieldError(
        line,
        { ...object, process: undefined as never },
        'process',
        'who did it (a number or a name)',
      )
    }
    throw wrongField(this.collector.source, line, 'process', {
      expected: 'a process in every event or in none',
      got: `events with and without (the first without in line ${this.#nameless.number})`,
    })
  }

  /** Reads the settings line (see `settings-line.ts`). */
  #readSettingsLine(line: SourceLine, f: string, value: Value): void {
    const { source } = this.collector
    if (this.declaredDefaults && f === STOP_LINE && typeof value === 'string') {
      this.declaredDefaults = { ...this.declaredDefaults, stopped: value }
      return
    }
    if (this.declaredDefaults) {
      throw malformedError(source, line, 0, { expected: `one line of the process "${WRITER}"`, got: 'another' })
    }
    const meant = parseSettingsLine(f, value)
    if ('expected' in meant) {
      const got = meant.field === 'f' ? JSON.stringify(f) : (JSON.stringify(value)?.slice(0, 80) ?? 'none')
      throw malformedError(source, line, offsetOf(line, meant.field), { expected: meant.expected, got })
    }
    this.declaredDefaults = meant
  }
}

/** Elle histories may omit the operation name. */
function nameOf({ f = null, value }: JsonObject): string | undefined {
  if (f === null && value !== undefined && isTransaction(value)) return 'txn'
  return typeof f === 'string' && plainName(f) !== '' ? plainName(f) : undefined
}

/** Converts a non-string error to a string. */
function toErrorField(value: Value = null): Partial<HistoryEvent> {
  if (value === null) return {}
  return { error: typeof value === 'string' ? value : showValue(value, Number.POSITIVE_INFINITY) }
}

function withPlainSteps(value: Value): Value {
  const isStep = (step: Value) => isList(step) && typeof step[0] === 'string' && step[0].startsWith(':')
  if (!isList(value) || !value.some(isStep)) return value
  return value.map((step) => (isStep(step) ? [plainName((step as string[])[0]!), ...(step as Value[]).slice(1)] : step))
}
