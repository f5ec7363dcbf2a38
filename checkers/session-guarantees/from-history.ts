/**
 * Builds the session log from single operations, transactional events or recorded transactions. Each process is a
 * session. Only successful reads count. Failed writes have no effect, and indeterminate ones count only if observed.
 */

import { isList } from '../../kernel/base/index.js'
import { expectInvokedSteps } from '../history/completion-steps.js'
import {
  type History,
  HistoryError,
  type Operation,
  type OperationStatus,
  pairOperations,
  type RecordedTransactions,
  showValue,
  type Transaction,
  type Value,
} from '../history/index.js'
import { type AccessType, accessTypeOf, EXPECTED_STEPS, isTransaction } from '../history/steps.js'
import { type SessionLog, SessionLogBuilder, type Unit } from './session-log.js'

export interface SessionOptions {
  /** Initial value of every key. Default: nil, or the initial value of the recorded transactions. */
  readonly initial?: Value
  /**
   * Meaning of a nil register read: the key is empty (`absent`, the default), or the result is unknown (`wildcard`).
   */
  readonly nil?: 'wildcard' | 'absent'
  /**
   * Known order of the writes to a key, in addition to the guarantee's constraints.
   *
   * - `any` (the default): unconstrained.
   * - `issued`: each session's writes take effect in issue order, as with a single leader.
   * - `real-time`: additionally, a write that returned before another began takes effect first.
   */
  readonly order?: WriteOrder
}

export type WriteOrder = 'any' | 'issued' | 'real-time'

const READS = ['read', 'get']
const WRITES = ['write', 'put']
const NAMES = [...READS, ...WRITES, 'append']

/** @throws HistoryError for unsupported operations, and for list reads that do not return a list */
export function logFromHistory(history: History, options: SessionOptions): SessionLog {
  const operations = pairOperations(history)
  if (areTransactions(operations)) return logFromSteps(operations, options)
  const isLog = operations.some(({ f }) => f === 'append')
  const initial = options.initial ?? null
  const builder = new SessionLogBuilder(
    isLog ? 'list-append' : 'register',
    (at) => operations[at]!,
    initial,
    options.nil === 'wildcard',
  )
  const writes = isLog ? ['append'] : WRITES
  for (const operation of operations) {
    const { index, process, f, key, input, output, status, invoked, completed = invoked } = operation
    if (READS.includes(f)) {
      if (status !== 'ok') continue
      if (isLog) expectList(output!, completed)
      builder.read(index, process, key, output!)
    } else if (!writes.includes(f)) throw unknownOperation(operation, isLog)
    else if (status === 'fail') builder.failedWrite(index, key, input)
    else builder.write(index, process, key, input)
  }
  return builder.build()
}

export const hasTransactions = (history: History): boolean =>
  history.some(({ value = null }) => isTransaction(value)) && areTransactions(pairOperations(history))

/** Detects transactions from the first operation's value. An empty list is ambiguous, so its name then decides. */
function areTransactions([first]: readonly Operation[]): boolean {
  if (first === undefined) return false
  const steps = first.output ?? first.input
  return isTransaction(steps) && (steps.length > 0 || !NAMES.includes(first.f))
}

function logFromSteps(operations: readonly Operation[], options: SessionOptions): SessionLog {
  const stepsOf = (operation: Operation) => {
    const { input, output, status, invoked, completed = invoked } = operation
    if (isTransaction(input)) expectInvokedSteps(operation)
    const steps = status === 'ok' && output !== undefined && output !== null ? output : input
    if (isTransaction(steps)) return steps
    const position = status === 'ok' ? completed : invoked
    throw new HistoryError({
      position,
      expected: EXPECTED_STEPS,
      got: showValue(steps),
    })
  }
  const isAppend = operations.some((operation) =>
    stepsOf(operation).some(
      ([name, , value]) => name === 'append' || (/^r(ead)?$/.test(name) && isListRead(value, operation)),
    ),
  )
  const builder = new SessionLogBuilder(
    isAppend ? 'list-append' : 'register',
    (at) => operations[at]!,
    options.initial ?? null,
    options.nil === 'wildcard',
  )
  for (const operation of operations) {
    const { index, process, status, invoked, completed = invoked } = operation
    for (const recorded of stepsOf(operation)) {
      const [, key, value = null] = recorded
      const step = { unit: index, process, status, key, value, position: status === 'ok' ? completed : invoked }
      addStep(builder, { ...step, type: accessTypeOf(recorded) })
    }
  }
  return builder.build()
}

/** Only successful reads indicate the data type; invocations hold placeholders. */
function isListRead(value: Value, { status }: Operation): boolean {
  return status === 'ok' && value !== null && isList(value)
}

const statuses: Readonly<Record<Transaction['status'], OperationStatus>> = {
  committed: 'ok',
  aborted: 'fail',
  unknown: 'info',
}

/** Uses transaction indices as positions, so that they map to the recording's line numbers. */
export function logFromTransactions(recorded: RecordedTransactions, options: SessionOptions): SessionLog {
  const { transactions, type } = recorded
  if (options.order === 'real-time' && !recorded.realTime) {
    const expected = 'a history with timing information, to order writes by real time'
    throw new HistoryError({ expected, got: `one in the format ${recorded.format}` })
  }
  const unit = (at: number): Unit => {
    const { session, status, invoked, completed } = transactions[at]!
    const plain = { process: session, status: statuses[status], invoked: at }
    if (invoked === undefined) return plain
    return { ...plain, time: completed === undefined ? { invoked } : { invoked, completed } }
  }
  const initial = options.initial ?? recorded.initial
  const builder = new SessionLogBuilder(type, unit, initial, options.nil === 'wildcard')
  for (const { index, session, status, accesses } of transactions) {
    for (const { type, key, value } of accesses) {
      if (type === 'read' && value === undefined) continue
      const step = { type, key, value: value ?? null, unit: index, process: session, position: index }
      addStep(builder, { ...step, status: statuses[status] })
    }
  }
  return builder.build()
}

interface Step {
  readonly type: AccessType
  readonly unit: number
  readonly process: number
  readonly status: OperationStatus
  readonly key: Value
  readonly value: Value
  readonly position: number
}

function addStep(builder: SessionLogBuilder, { type, unit, process, status, key, value, position }: Step): void {
  if (type === 'predicate-read')
    throw new HistoryError({
      position,
      expected: 'reads of single keys, for which session guarantees are defined',
      got: 'a predicate read (rp)',
      hint: '--check strong-session-snapshot-isolation covers predicate reads and sessions',
    })
  const isLists = builder.type === 'list-append'
  if (type === 'read') {
    if (status !== 'ok') return
    if (isLists) expectList(value, position)
    builder.read(unit, process, key, value)
    return
  }
  if (isLists !== (type === 'append')) {
    const expected = isLists ? 'only appends in a list-append history' : 'only writes in a register history'
    throw new HistoryError({ position, expected, got: `${type}(${showValue(key)}, ${showValue(value)})` })
  }
  if (status === 'fail') builder.failedWrite(unit, key, value)
  else builder.write(unit, process, key, value)
}

function expectList(value: Value, position: number): void {
  if (value === null || isList(value)) return
  throw new HistoryError({ position, expected: 'a list or nil as the result of a list read', got: showValue(value) })
}

function unknownOperation({ f, invoked }: Operation, isLog: boolean): HistoryError {
  const names = isLog ? 'append or read' : 'read, write, get or put'
  return new HistoryError({
    position: invoked,
    expected: `${names}, or transactions throughout`,
    got: f,
    hint: 'session guarantees apply only to reads and writes',
  })
}
