/**
 * Interprets the fields of a timed JSON operation. Porcupine leaves `Input` and `Output` to the user; this decodes the
 * structs of its example models (`porcupine_test.go`) and reports any other field as unmodelled.
 */
import { type EventType, findTypo, showValue, type Value } from '../../../kernel/base/index.js'
import type { Collector } from '../recorded.js'
import { findMisspeltField } from './fields.js'
import type { JsonObject } from './json-object.js'
import { OutcomeReader, Struct, statusNamed } from './outcome-fields.js'
import { readOperations, type TimedOperation } from './timed.js'
import { isJsonObject, type TimedRow } from './timed-json.js'

const KEYLESS_NAMES: ReadonlyMap<string, string> = new Map([
  ['get', 'read'],
  ['put', 'write'],
  ['set', 'write'],
])

/** Field names and their columns. If a misspelt one were ignored, the operation would get another outcome. */
const OUTCOME_FIELDS = [
  ['status', 'type'],
  ['outcome', 'type'],
  ['output', 'output'],
  ['result', 'output'],
  ['error', 'error'],
] as const

export class OperationDecoder {
  /** The first thing that the built-in specifications would misread. */
  unmodelled: string | undefined
  /** Whether operations are named inside their input, as in Porcupine. */
  hasStructs = false
  /** Whether results have a flag for a missing value. */
  reportsAbsence = false

  readonly outcomes = new OutcomeReader((sentence) => this.collector.note(sentence))

  constructor(private readonly collector: Collector) {}

  decode(row: TimedRow): TimedOperation {
    const { cells, start, end, line } = row
    const isNested = cells.f === undefined && isJsonObject(cells.input)
    this.hasStructs ||= isNested
    const outer = new Struct(row.rest)
    const request = isNested ? new Struct(cells.input as JsonObject) : outer
    const response = isNested && isJsonObject(cells.output) ? new Struct(cells.output) : outer
    const key = request.take('key') ?? cells.key ?? null
    const f = this.#name(
      row,
      isNested ? request.take('op', 'operation', 'f', 'optype', 'type', 'kind', 'method') : cells.f,
      key,
      request,
    )
    let input = this.#argument(row, f, request, isNested)
    const result =
      response !== outer
        ? response.take('value', 'val', 'values', 'result')
        : readOperations.includes(f)
          ? this.outcomes.readReturnValue(cells.output, cells.value, line)
          : (cells.output ?? cells.value)
    let { type, output } = this.#outcome(row, f, response, result, input)
    // A user's specification receives the structs that could not be decoded.
    if (request !== outer && this.#hasUnread(row, request, 'input')) input = cells.input!
    if (response !== outer && this.#hasUnread(row, response, 'output')) output = cells.output!
    this.#noteIgnored(row, outer)
    // `#hasUnread` covers the fields of a nested result.
    const fields = Object.entries({ ...row.rest, error: cells.error ?? null })
    if (Number.isFinite(end)) this.collector.verifyOutcome(fields, { f, type, result: output, line })
    const times = { start, end: type === 'invoke' ? Number.POSITIVE_INFINITY : end }
    return { process: cells.process ?? 0, f, ...(key === null ? {} : { key }), input, output, type, ...times, line }
  }

  #name(row: TimedRow, op: Value | undefined, key: Value, request: Struct): string {
    if (typeof op === 'string' && /^\d+$/.test(op)) return this.#name(row, Number(op), key, request)
    if (typeof op === 'string' && op.trim() !== '') {
      const name = op.trim().toLowerCase()
      return key === null ? (KEYLESS_NAMES.get(name) ?? name) : name === 'set' ? 'put' : name
    }
    const [model, names] =
      typeof op === 'boolean'
        ? ['register', ['write', 'read']]
        : request.unread.has('arg1')
          ? ['compare-and-set', ['read', 'write', 'cas']]
          : ['key-value', key === null ? [] : ['get', 'put', 'append']]
    const name = typeof op === 'boolean' || typeof op === 'number' ? names[Number(op)] : undefined
    if (name === undefined) {
      const hint = op === undefined ? 'Go writes only exported fields, such as Op' : 'replace codes by names'
      throw row.error('the name of an operation, such as "op":"get"', op, hint)
    }
    const codes = names.map((each, i) => `${typeof op === 'boolean' ? i === 1 : i} is ${each}`).join(', ')
    this.collector.note(`operation codes are read as in Porcupine's ${model} model: ${codes}`)
    // A write that returns another value suggests that the codes mean something else.
    const { output = null } = row.cells
    const returned = isJsonObject(output) ? new Struct(output).take('value', 'values') : output
    const sent = request.unread.get('value') ?? request.unread.get('arg1')
    if (readOperations.includes(name) ? sent : returned && returned !== true && returned !== sent)
      this.unmodelled ??= `operation code ${op} in line ${row.line} does not look like a ${name}; replace the codes by names`
    return name
  }

  #argument({ cells }: TimedRow, f: string, request: Struct, isNested: boolean): Value {
    const value = isNested ? request.take('value', 'val', 'arg') : (cells.input ?? cells.value)
    const first = request.take('arg1', 'from', 'old', 'oldvalue', 'expected')
    const second = request.take('arg2', 'to', 'new', 'newvalue')
    if (f === 'cas') return first === undefined ? (value ?? null) : [first, second ?? value ?? null]
    if (second || (first && value !== undefined)) this.unmodelled ??= `${f} with several arguments is not modelled`
    return readOperations.includes(f) ? null : (value ?? first ?? null)
  }

  #outcome(
    row: TimedRow,
    f: string,
    response: Struct,
    result: Value | undefined,
    input: Value,
  ): { type: EventType; output: Value } {
    const context = {
      f,
      line: row.line,
      status: statusOf(row),
      error: row.cells.error,
      isOpen: !Number.isFinite(row.end),
    }
    const { type, ok, exists } = this.outcomes.take(response, context)
    if (type !== 'ok' || context.isOpen) return { type, output: input }
    this.reportsAbsence ||= exists !== undefined
    if (f === 'cas') return { type, output: this.outcomes.readSwapResult(ok ?? result ?? input, row.line) }
    if (readOperations.includes(f)) return { type, output: exists === false ? null : (result ?? null) }
    // Go fills the unused result of a write with a zero value.
    return { type, output: /^(write|put|append)$/.test(f) ? result || input : (result ?? input) }
  }

  #hasUnread({ line }: TimedRow, { unread }: Struct, part: string): boolean {
    const [name] = unread.keys()
    if (name === undefined) return false
    this.unmodelled ??= `the field ${showValue(name)} of the ${part} (line ${line}) is not modelled; remove it, or give your own specification with --model <file.ts>`
    return true
  }

  #noteIgnored(row: TimedRow, { unread }: Struct): void {
    const absent = OUTCOME_FIELDS.flatMap(([field, column]) => (column in row.cells ? [] : [field]))
    for (const name of unread.keys()) {
      const suggestion = findMisspeltField(name, (field) => field in row.cells) ?? findTypo(name, absent)
      if (suggestion !== undefined) throw row.error(`the field "${suggestion}"`, name, `did you mean "${suggestion}"?`)
      if (name !== 'metadata') this.collector.note(`${FIELD_NOTE}${showValue(name)} is ignored`)
    }
  }
}

function statusOf(row: TimedRow): EventType | undefined {
  const { type = null } = row.cells
  if (type === null || type === '') return undefined
  const status = typeof type === 'string' ? statusNamed(type) : undefined
  if (status === undefined) throw row.error('how the operation ended (ok, fail or info)', type)
  return status
}

const FIELD_NOTE = 'the field '

export const isFieldNote = (note: string): boolean => note.startsWith(FIELD_NOTE)
