/**
 * Reads timed JSON operations for a user's specification. Porcupine's `Input` and `Output` are passed whole, unless they
 * have only the conventional fields and the specification reads none of them: it then expects the values inside.
 */
import { isRecord, showValue, stringifyThrown, type Value } from '../../../kernel/base/index.js'
import { isNoAnswerError, isNotFoundError } from '../error-texts.js'
import { readEventMarks } from '../formats/event-marks.js'
import type { JsonObject } from '../formats/json-object.js'
import {
  conventionalName,
  finishRow,
  isConventionalField,
  nameOfCode,
  outcomeContextOf,
  partsOfRow,
  RESULT_FIELDS,
  type RowParts,
  takeArguments,
} from '../formats/operation-fields.js'
import {
  errorText,
  isError,
  isZeroValue,
  OUTCOME_NAMES,
  parseBoolean,
  plainName,
} from '../formats/outcome-conflicts.js'
import { type Outcome, OutcomeReader, Struct } from '../formats/outcome-fields.js'
import type { TimedOperations } from '../formats/timed.js'
import { isJsonObject, type TimedRow } from '../formats/timed-json.js'
import type { Collector, FormatDefaults } from '../recorded.js'
import type { Call } from '../specification.js'
import { invocationOf, OwnColumns, STATUS_ADVICE, type TimedInvocation } from './columns.js'
import { watchFields } from './probe.js'
import { AS_RECORDED_ADVICE, type OpenCall, type OwnReading } from './reading.js'

/** The number of rows on which the specification is tried before any is decoded. */
const SAMPLE_SIZE = 256
/** The number of unwrapped results that are compared with their structs, for each operation and kind of result. */
const COMPARISONS_MAX = 16
const REFUSAL_ADVICE = 'set asRecorded: true in the specification, and let it judge the error'

interface Completion {
  readonly type: Outcome['type']
  readonly result: Value
  readonly error?: string | undefined
}

export class OwnDecoder {
  private readonly outcomes = new OutcomeReader()
  readonly #columns: OwnColumns
  /** The rows that wait for the decision on `#isWhole`. */
  #sample: TimedRow[] | undefined
  #isWhole: boolean
  readonly #triedNames = new Set<string>()
  /** The pairs of an operation and an error that the specification is known to judge. */
  readonly #judgedErrors = new Set<string>()
  readonly #comparisons = new Map<string, number>()

  constructor(
    private readonly own: OwnReading,
    private readonly collector: Collector,
    private readonly operations: TimedOperations,
  ) {
    this.#columns = new OwnColumns(own, operations, this.outcomes)
    this.#isWhole = own.isAsRecorded
    this.#sample = own.specification.asRecorded === undefined ? [] : undefined
  }

  add(row: TimedRow): void {
    if (this.#sample === undefined) this.#decode(row)
    else if (this.#sample.push(row) === SAMPLE_SIZE) this.#decodeSample()
  }

  finish(): void {
    this.#decodeSample()
    this.#columns.finish()
  }

  defaults(): FormatDefaults {
    const { ambiguity } = this.outcomes
    return ambiguity === undefined ? {} : { ambiguousOutcome: ambiguity }
  }

  #decodeSample(): void {
    const rows = this.#sample ?? []
    for (const row of rows) this.#tryWhole(row)
    this.#sample = undefined
    for (const row of rows) this.#decode(row)
  }

  #tryWhole(row: TimedRow): void {
    const parts = partsOfRow(row)
    if (!parts.isNested || !Number.isFinite(row.end)) return
    const timed = this.#timedInvocation(row, parts)
    const { input = null, output = null } = row.cells
    this.#triedNames.add(timed.f)
    takeArguments(row, parts)
    const watch = (struct: JsonObject): Value =>
      watchFields(struct, (field) => {
        this.#isWhole ||= isWrapperField(struct, field)
      })
    this.own.probe.run({
      ...invocationOf(timed, parts.request.unread.size === 0 ? watch(input as JsonObject) : input),
      output: isJsonObject(output) && isConventionalOutput(output) ? watch(output) : output,
      status: 'ok',
    })
  }

  #decode(row: TimedRow): void {
    const { cells, line } = row
    const parts = partsOfRow(row)
    const timed = this.#timedInvocation(row, parts)
    const { f } = timed
    // A log may begin with a long run of writes.
    if (parts.isNested && this.own.specification.asRecorded === undefined && !this.#triedNames.has(f))
      this.#tryWhole(row)
    const input = this.#input(row, parts, f)
    let completion: Completion
    if (parts.isNested && isJsonObject(cells.output)) {
      const invocation = invocationOf(timed, input ?? null)
      completion =
        this.#isWhole || !isConventionalOutput(cells.output)
          ? this.#wholeResult(row, parts, invocation, cells.output)
          : this.#unwrappedResult(row, invocation, cells.output)
      const { type, result, error } = completion
      this.operations.add({ input: invocation.input, output: result, type, error, ...timed })
    } else {
      const outcome = this.outcomes.take(parts.outer, outcomeContextOf(row, f))
      // An input that was assembled from several fields includes `value`.
      const isPair = !parts.isNested && input !== cells.input
      const { type, result } = this.#columns.add(
        timed,
        { input, value: isPair ? undefined : cells.value, output: cells.output },
        outcome,
      )
      completion = { type, result, error: outcome.error }
    }
    finishRow(this.collector, row, parts, {
      f,
      type: completion.type,
      result: completion.result,
      error: completion.error,
      line,
    })
  }

  #timedInvocation(row: TimedRow, parts: RowParts): TimedInvocation {
    const { cells, start, line } = row
    const f = this.#name(row, parts)
    const end = outcomeContextOf(row, f).status === 'invoke' ? Number.POSITIVE_INFINITY : row.end
    const timed = { process: cells.process, f, start, end, line, ...readEventMarks(cells, this.collector) }
    return parts.key === null ? timed : { ...timed, key: parts.key }
  }

  #name(row: TimedRow, parts: RowParts): string {
    const { own } = this
    const { op = null, key } = parts
    if (own.specification.operationName !== undefined && row.cells.f === undefined) return this.#chosenName(row)
    const text = typeof op === 'object' ? '' : String(op).trim()
    if (own.rulesOf(text)) return text
    if (typeof op === 'string' && /\D/.test(text)) return own.nameOf(text, conventionalName(text, key))
    const names = Object.keys(own.specification.operations)
    if (text === '' && names.length === 1 && !this.#lacksInputFields(row, names[0]!)) return names[0]!
    const guess = own.isAsRecorded ? undefined : nameOfCode(parts, this.collector)
    if (guess !== undefined && own.rulesOf(own.nameOf(guess))) return own.nameOf(guess)
    const hint =
      row.cells.f !== undefined
        ? 'use the codes as the names of its operations'
        : showValue(row.cells.input ?? null) === '{}'
          ? 'Go writes only exported fields, such as Op'
          : 'give the specification an operationName(input) that returns one'
    throw row.error(this.#expectedName, op ?? row.cells.input, hint)
  }

  /** An empty `Input` is that of an operation without arguments, unless its step looks for some. */
  #lacksInputFields({ cells }: TimedRow, f: string): boolean {
    if (showValue(cells.input ?? null) !== '{}') return false
    const callWith = (input: Value): Call => ({ f, input, output: cells.output ?? null, status: 'ok' })
    return this.own.probe.readsField({}, () => true, callWith)
  }

  get #expectedName(): string {
    const { name, operations } = this.own.specification
    return `the name of an operation of ${name} (${Object.keys(operations).join(', ')})`
  }

  #chosenName(row: TimedRow): string {
    const { input = null } = row.cells
    let name: string | undefined
    try {
      name = this.own.specification.operationName!(input)
    } catch (error) {
      throw row.error(
        this.#expectedName,
        undefined,
        `operationName threw for ${showValue(input)}: ${stringifyThrown(error)}`,
      )
    }
    if (typeof name === 'string' && this.own.rulesOf(name)) return name
    const isEmpty = showValue(input) === '{}'
    const hint = isEmpty ? 'Go writes only exported fields, such as Op' : `from operationName, for ${showValue(input)}`
    throw row.error(this.#expectedName, name, hint)
  }

  #input(row: TimedRow, parts: RowParts, f: string): Value | undefined {
    const { cells, line } = row
    const { isNested, request } = parts
    if (isNested && this.#isWhole) return cells.input
    const { value, first, second } = takeArguments(row, parts)
    if (isNested && request.unread.size > 0) return cells.input
    const isSwap = f.toLowerCase() === 'cas' && first !== undefined
    if (!isSwap && (second || (first && value !== undefined))) {
      const advice = isNested ? AS_RECORDED_ADVICE : 'record them as one object under "input"'
      this.own.loss ??= `the specification got only one of the arguments of ${f} (line ${line}); ${advice}`
    }
    const input = isSwap ? [first, second ?? value ?? null] : (value ?? first ?? null)
    if (!isNested) return isSwap || value === undefined ? input : cells.input
    this.own.noteRewriting(cells.input!, input, line)
    return input
  }

  #wholeResult(row: TimedRow, { outer }: RowParts, invocation: OpenCall, result: JsonObject): Completion {
    const { own } = this
    const context = outcomeContextOf(row, invocation.f)
    const { type, error, isInferred } = this.outcomes.take(outer, context)
    if (context.isOpen) return { type, result: null }
    if (isInferred) return { type: own.typeOfError(invocation, error!, row.line, STATUS_ADVICE), result, error }
    if (own.isAsRecorded || type !== 'ok' || context.status !== undefined) return { type, result, error }
    for (const [field, value] of Object.entries(result)) {
      const isFlag = isNamed(field, OUTCOME_NAMES.unknown) && parseBoolean(value) === true
      if (!isFlag && !(isNamed(field, OUTCOME_NAMES.error) && isError(value))) continue
      if (this.#judges(invocation, result, field)) break
      if (isFlag) return { type: 'info', result }
      return {
        type: own.typeOfError(invocation, errorText(value), row.line, REFUSAL_ADVICE),
        result,
        error: errorText(value),
      }
    }
    return { type, result }
  }

  /** Whether the specification can judge a result in which this field reports an error or an unknown outcome. */
  #judges(invocation: OpenCall, result: JsonObject, field: string): boolean {
    const { probe } = this.own
    const error = errorText(result[field]!)
    const pair = `${invocation.f} ${error}`
    if (this.#judgedErrors.has(pair)) return true
    const returning = (output: Value) => ({ ...invocation, status: 'ok', output }) as const
    const isMissingKey = this.own.isLookup(invocation.f) && isNotFoundError(error)
    // A step that compares the error with "OK" would take a timeout for a refusal, unless it knows that very error.
    const isJudged = isNoAnswerError(error)
      ? probe.distinguishes(returning(result), returning({ ...result, [field]: 'another error' }))
      : probe.readsField(result, (name) => name === field, returning) ||
        (isMissingKey && probe.acceptsInitially(returning(result)))
    if (isJudged) this.#judgedErrors.add(pair)
    return isJudged
  }

  #unwrappedResult(row: TimedRow, invocation: OpenCall, recorded: JsonObject): Completion {
    const { own } = this
    const response = new Struct(recorded)
    const context = outcomeContextOf(row, invocation.f)
    const outcome = this.outcomes.take(response, context)
    const { type, error } = outcome
    if (outcome.isInferred && !context.isOpen)
      return { type: own.typeOfError(invocation, error!, row.line, REFUSAL_ADVICE), result: null, error }
    if (type !== 'ok' || context.isOpen) return { type, result: null, error }
    const result = this.#columns.applyFlags(invocation, response.take(...RESULT_FIELDS), outcome, row.line) ?? null
    if (response.unread.size > 0) return { type, result: recorded }
    if (error !== undefined)
      own.loss ??= `the specification did not get the error ${showValue(error)} (line ${row.line}); ${AS_RECORDED_ADVICE}`
    own.noteRewriting(recorded, result, row.line)
    if (this.#judgesOnlyStruct(invocation, recorded, result))
      own.loss ??= `the specification got ${showValue(result)} for ${showValue(recorded)} (line ${row.line}), and did not check it; ${AS_RECORDED_ADVICE}`
    return { type, result }
  }

  /** A step that copies or serialises a struct reads no field by name, so only its answers show that it expects one. */
  #judgesOnlyStruct(invocation: OpenCall, struct: JsonObject, unwrapped: Value): boolean {
    const { probe, specification } = this.own
    const kind = `${invocation.f} ${isZeroValue(unwrapped)}`
    const count = this.#comparisons.get(kind) ?? 0
    if (specification.asRecorded === false || count === COMPARISONS_MAX) return false
    this.#comparisons.set(kind, count + 1)
    const acceptanceOf = (output: Value) => probe.acceptance({ ...invocation, status: 'ok', output })
    return acceptanceOf(struct) === 'some' && acceptanceOf(unwrapped) === 'all'
  }
}

const isNamed = (field: string, names: readonly string[]): boolean => names.includes(plainName(field))

const isConventionalOutput = (output: JsonObject): boolean => Object.keys(output).every(isConventionalField)

/** Whether code that reads this field means the struct, and not the value inside. Go may omit every field. */
function isWrapperField(struct: JsonObject, field: string): boolean {
  const values = Object.values(struct)
  if (values.some((value) => isRecord(value) && Object.hasOwn(value, field))) return false
  return Object.hasOwn(struct, field) || (values.length === 0 && isConventionalField(field))
}
