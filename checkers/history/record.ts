/**
 * Records a program's client calls as JSON Lines for `faultline history`.
 *
 * Each line is written with one system call before the operation continues, so a crash leaves only complete lines. An
 * operation without a completion has an unknown outcome.
 */
import {
  checkOptionNames,
  type EventType,
  sameValue,
  stringifyThrown,
  suggestName,
  type Value,
  warnCaller,
} from '../../kernel/base/index.js'
import { findStepMismatch } from './completion-steps.js'
import { RECEIPT_FIELD } from './formats/fields.js'
import { jsonLine } from './formats/write-json-lines.js'
import { isSetUpdate } from './receipts.js'
import { defaultResult, mayBeUnreadRefusal } from './recorded-result.js'
import { accessTypeOf, isTransaction } from './steps.js'

/** The representation of a client call in the history. */
export interface RecordedCall {
  /** Name of the operation, as the sequential specifications spell it: `read`, `write`, `get`, `put`, … */
  readonly f: string
  readonly key?: Value
  /** The argument of the operation. */
  readonly value?: Value
  /**
   * Maps the response to the recorded result. By default the response itself is recorded. The argument is repeated instead
   * if the response is `undefined`, is not plain JSON data, or is the receipt of a write with a status such as `queued`.
   *
   * A transaction with reads needs it, unless the response is the list of steps with their results. Without either, the
   * transaction is recorded as `info`, and a warning is emitted. So is a transaction whose response reports a failure, and a
   * `cas` whose response is `null` or counts no changed row.
   */
  readonly result?: (answer: unknown) => Value
}

/** Use `fail` only if the operation certainly had no effect. Otherwise the verdict can be wrong. */
export type FailureKind = 'fail' | 'info'

export interface RecordOptions<Client> {
  /** The destination: a file path to create or append to, or a function that receives each line. */
  readonly to: string | ((line: string) => void)
  /** Maps each recorded method's arguments to an operation. Other methods are passed through. */
  readonly operations: {
    readonly [method in keyof Client]?: (...args: readonly never[]) => RecordedCall
  }
  /** Classifies a rejection as having no effect (`fail`) or an unknown outcome (`info`, the default). */
  readonly classify?: (error: unknown, call: RecordedCall) => FailureKind
  /** A monotonic clock in milliseconds. Default: `performance.now`, which the whole program shares. */
  readonly now?: () => number
  /** The node that the client is connected to. */
  readonly node?: string
  /** Allocates process numbers. Clients with one destination must share it. Default: one counter per thread. */
  readonly nextProcess?: () => number
}

const READS_UNKNOWN =
  "the results of a transaction's reads are unknown: return its steps with their results, or pass `result` to record()"

const OUTCOME_UNKNOWN =
  'the answer may mean that the operation had no effect: pass `result` to record(), or throw for a refusal and `classify` it'

let processes = 0

/**
 * Wraps a client to record its calls. Sequential calls share one process. A call made while another is open gets a new
 * process, as does the first call after an `info`.
 *
 *     const client = record(connect(url), {
 *       to: 'run.jsonl',
 *       operations: { get: (key) => ({ f: 'get', key }), put: (key, value) => ({ f: 'put', key, value }) },
 *     })
 *
 * @throws HistoryError, by rejecting the call, for a value that JSON cannot represent
 */
export function record<Client extends object>(client: Client, options: RecordOptions<Client>): Client {
  checkOptionNames('record', options, { to: 0, operations: 0, classify: 0, now: 0, node: 0, nextProcess: 0 })
  warnOfUnknownMethods(client, Object.keys(options.operations))
  const { classify = () => 'info' as const, now = () => performance.now(), node } = options
  const nextProcess = options.nextProcess ?? (() => processes++)
  const write = typeof options.to === 'string' ? appendTo(options.to) : options.to
  const idle: number[] = []
  /** Whether the client has been seen to store the results of reads in its argument. */
  let fillsInPlace = false
  const warnings = new Set<string>()

  const operation = async (call: RecordedCall, invoke: () => unknown): Promise<unknown> => {
    const process = idle.pop() ?? nextProcess()
    const line = (type: EventType, more: Partial<Parameters<typeof jsonLine>[0]>) => {
      const { f, key } = call
      write(
        jsonLine({
          process,
          type,
          f,
          ...(key === undefined ? {} : { key }),
          ...more,
          time: now(),
          ...(node === undefined ? {} : { node }),
        }),
      )
    }
    const argument = call.value === undefined ? {} : { value: call.value }
    line('invoke', argument)
    const sentSteps = call.result === undefined && hasOpenRead(call.value) ? JSON.stringify(call.value) : undefined
    let answer: unknown
    try {
      answer = await invoke()
    } catch (error) {
      const type = classify(error, call)
      line(type, { ...argument, error: error instanceof Error ? error.message : stringifyThrown(error) })
      if (type === 'fail') idle.push(process)
      throw error
    }
    const response = (answer ?? null) as Value
    // As `ok`, the operation would claim an effect, or reads of nothing. `info` claims neither.
    const giveUp = (reason: string): unknown => {
      line('info', { ...argument, error: reason })
      if (!warnings.has(reason)) emitWarning(reason)
      warnings.add(reason)
      return answer
    }
    if (call.result === undefined && mayBeUnreadRefusal(call.f, call.value, answer)) return giveUp(OUTCOME_UNKNOWN)
    if (call.result !== undefined) line('ok', { value: call.result(answer) })
    else if (sentSteps === undefined) {
      const value = defaultResult(call.f, call.value, answer)
      line('ok', { value, [RECEIPT_FIELD]: value === true && isSetUpdate(call.f) })
    } else {
      fillsInPlace ||= JSON.stringify(call.value) !== sentSteps
      const steps = repeatsSteps(call.value!, response) ? response : fillsInPlace ? call.value : undefined
      if (steps === undefined) return giveUp(READS_UNKNOWN)
      line('ok', { value: steps })
    }
    idle.push(process)
    return answer
  }

  return new Proxy(client, {
    get(target, property) {
      const member: unknown = Reflect.get(target, property, target)
      if (typeof member !== 'function') return member
      const describe = Object.hasOwn(options.operations, property)
        ? (options.operations[property as keyof Client] as ((...args: readonly unknown[]) => RecordedCall) | undefined)
        : undefined
      if (!describe) return member.bind(target)
      return (...args: readonly unknown[]) => operation(describe(...args), () => member.apply(target, args))
    },
  })
}

/** The calls of a misspelt method would be missing from the history. It is no error, since a client may gain methods later. */
function warnOfUnknownMethods(client: object, names: readonly string[]): void {
  const unknown = names.filter((name) => typeof Reflect.get(client, name) !== 'function')
  const keysOf = (object: object | null): string[] =>
    object === null || object === Object.prototype
      ? []
      : [...Object.getOwnPropertyNames(object), ...keysOf(Object.getPrototypeOf(object))]
  for (const name of unknown) {
    const known = keysOf(client).filter((key) => key !== 'constructor' && key !== name)
    warnCaller(`record: the client has no method '${name}' to record; ${suggestName(name, known)}`)
  }
}

function hasOpenRead(value: Value | undefined): value is Value {
  return (
    value !== undefined &&
    isTransaction(value) &&
    value.some((step) => accessTypeOf(step).endsWith('read') && step[2] == null)
  )
}

/** Whether `answer` is the transaction `steps`, with any results. */
function repeatsSteps(steps: Value, answer: Value): boolean {
  if (!isTransaction(steps) || !isTransaction(answer)) return false
  if (answer.length !== steps.length) return findStepMismatch(steps, answer) === undefined
  return steps.every((step, i) => accessTypeOf(step) === accessTypeOf(answer[i]!) && sameValue(step[1], answer[i]![1]))
}

function emitWarning(message: string): void {
  process.emitWarning(message, 'FaultlineWarning')
}

/** Appends each line with a single write, or throws if only a part fits. The file is opened on first use. */
function appendTo(path: string): (line: string) => void {
  // Loaded lazily, so that reading histories does not depend on the file system.
  const fs = process.getBuiltinModule('node:fs')
  let descriptor: number | undefined
  return (line) => {
    descriptor ??= fs.openSync(path, 'a')
    fs.writeFileSync(descriptor, line)
  }
}
