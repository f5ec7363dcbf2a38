/**
 * Transaction histories: the transactions of each database session.
 *
 * Some formats record real time (Jepsen, Elle), and others only session order (AWDIT, PolySI, dbcop, Cobra). A checker
 * must not treat array order as time order when `realTime` is false.
 */

import type { History, Value } from '../../kernel/base/index.js'
import { expectInvokedSteps, findStepMismatch } from './completion-steps.js'
import { HistoryError } from './error.js'
import { type Operation, pairOperations } from './operation.js'
import type { RowPredicate } from './predicates.js'
import { type FormatDefaults, locate, type RecordedHistory } from './recorded.js'
import { declaredInitial, expectRowKeys } from './row-checks.js'
import { accessOfStep, initialRowsOf, isInit, unknownWritesOf } from './row-steps.js'
import { sourceLocation } from './source.js'
import { type AccessType, describeNonTransaction, EXPECTED_STEPS, isTransaction } from './steps.js'

export { isTransaction } from './steps.js'

/** One step of a transaction. A read without a value has an unknown result. */
export interface Access {
  readonly type: AccessType
  /** For a predicate read: its predicate. */
  readonly key: Value
  /** The value written, appended or read; nil for a read that found nothing. For a predicate read: its rows. */
  readonly value?: Value
  /** Set on a write that was recorded as an insert or a delete. A delete writes nil. */
  readonly statement?: 'insert' | 'delete'
  /** In evidence, a predicate read appears as one read per row, each with the predicate. */
  readonly predicate?: RowPredicate
  /** In evidence: the predicate read did not return this key, so it saw a version that does not match. */
  readonly isOmitted?: true
  /** In evidence of a history with predicate reads: the index of the recorded step. */
  readonly step?: number
}

export interface Transaction {
  /** Zero-based index in the history. */
  readonly index: number
  /** The transactions of one session are sequential. */
  readonly session: number
  /** `unknown`: whether it committed was not recorded. */
  readonly status: 'committed' | 'aborted' | 'unknown'
  readonly accesses: readonly Access[]
  /** For an unknown outcome: predicates in whose key ranges it may have made further writes. */
  readonly unknownWrites?: readonly RowPredicate[]
  /** Number of steps in the file, if the checker has split predicate reads into rows. */
  readonly recordedSteps?: number
  /** With real time only: the positions of its invocation and its completion. */
  readonly invoked?: number
  readonly completed?: number
}

export interface RecordedTransactions {
  readonly kind: 'transactions'
  readonly format: string
  readonly file?: string
  readonly transactions: readonly Transaction[]
  /** `list-append`: reads return lists. `register`: reads return the last value written. */
  readonly type: 'list-append' | 'register'
  /** The initial value of every key. Absent if the history writes every value that is read. */
  readonly initial?: Value
  /** Whether the history records real-time order. */
  readonly realTime: boolean
  /** The 1-based source line of each transaction; the byte offset for binary files. */
  readonly lines: ArrayLike<number>
  readonly defaults: { readonly definition: 'adya' | 'biswas-enea' }
  /** The reader's assumptions and omissions, one sentence each, for the report. */
  readonly notes?: readonly string[]
}

/**
 * Extracts transactions from an event history, such as Elle's, whose operation values are lists of steps.
 * @throws HistoryError with the line of an operation that is not a transaction
 */
export function transactionsOf(recorded: RecordedHistory): RecordedTransactions {
  const { format, file, lines, history, defaults, notes } = recorded
  try {
    const operations = pairOperations(history)
    return {
      ...transactionsWithDefaults(history, operations, defaults),
      format,
      ...(file === undefined ? {} : { file }),
      lines: operations.map(({ invoked }) => lines[invoked]!),
      notes,
    }
  } catch (error) {
    throw error instanceof HistoryError ? locate(error, recorded) : error
  }
}

/**
 * Like `transactionsOf`, for an in-memory history. `lines` holds positions.
 * @throws HistoryError with the position of an operation that is not a transaction
 */
export function transactionsOfHistory(history: History, defaults: FormatDefaults = {}): RecordedTransactions {
  return transactionsWithDefaults(history, pairOperations(history), defaults)
}

function transactionsWithDefaults(
  history: History,
  operations: readonly Operation[],
  { recording, initial, realTime, definition }: FormatDefaults,
): RecordedTransactions {
  // The recorder's invocations list all of their writes.
  const made = transactionsOfOperations(history, operations, recording !== undefined)
  return {
    ...made,
    ...(initial === undefined ? {} : { initial: declaredInitial(initial, made) }),
    ...(realTime === undefined ? {} : { realTime }),
    ...(definition === undefined ? {} : { defaults: { definition } }),
  }
}

export function operationAsTransaction(
  { process, status, invoked, completed }: Operation,
  index: number,
  accesses: Transaction['accesses'],
): Transaction {
  return {
    index,
    session: process,
    status: status === 'ok' ? 'committed' : status === 'fail' ? 'aborted' : 'unknown',
    accesses,
    invoked,
    ...(completed === undefined ? {} : { completed }),
  }
}

function transactionsOfOperations(
  history: History,
  operations: readonly Operation[],
  areWritesDeclared: boolean,
): RecordedTransactions {
  const initial = initialRowsOf(operations) ?? null
  const transactions = operations.map((operation): Transaction => {
    // `init` stays as an empty transaction, so that transactions and operations have the same indices.
    const accesses = isInit(operation.f, operation.input) ? [] : accessesOf(operation, history)
    const transaction = operationAsTransaction(operation, operation.index, accesses)
    if (transaction.status !== 'unknown' || areWritesDeclared) return transaction
    const unknownWrites = unknownWritesOf(operation.input, accesses)
    return unknownWrites.length === 0 ? transaction : { ...transaction, unknownWrites }
  })
  expectRowKeys(transactions)
  const hasAccess = (test: (access: Access) => boolean) => transactions.some(({ accesses }) => accesses.some(test))
  const appends =
    hasAccess(({ type }) => type === 'append') ||
    (hasAccess(({ type, value }) => type === 'read' && Array.isArray(value)) &&
      !hasAccess(({ type }) => type === 'predicate-read' || type === 'write'))
  return {
    kind: 'transactions',
    format: 'events',
    transactions,
    type: appends ? 'list-append' : 'register',
    initial,
    realTime: true,
    lines: operations.map(({ invoked }) => invoked),
    defaults: { definition: 'adya' },
  }
}

/** Uses the result of a completed transaction, and otherwise its request, whose reads have unknown results. */
function accessesOf(operation: Operation, history: History): readonly Access[] {
  const { input, output, status, invoked, completed = invoked } = operation
  const isOk = status === 'ok'
  const value = isOk ? (output ?? input) : attemptedSteps(input, history[completed]!.value)
  const position = isOk || value !== input ? completed : invoked
  if (!isTransaction(value))
    throw new HistoryError({ position, expected: EXPECTED_STEPS, got: describeNonTransaction(value) })
  const accesses = value.map((step) => accessOfStep(step, isOk, position))
  if (isTransaction(input)) expectInvokedSteps(operation)
  return accesses
}

/** A completion other than `ok` counts only if it adds register writes that the invocation could not list. */
export function attemptedSteps(input: Value, completion: Value = null): Value {
  if (!isTransaction(input) || !isTransaction(completion) || completion.length <= input.length) return input
  const isExtension = findStepMismatch(input, completion) === undefined
  return isExtension && completion.every(([name]) => name !== 'append') ? completion : input
}

/**
 * Builds the result of a format that records register transactions with only their session order.
 * @throws HistoryError if there are no transactions
 */
export function sessionOrdered(
  format: string,
  source: { readonly file?: string },
  content: Pick<RecordedTransactions, 'transactions' | 'lines' | 'initial'>,
): RecordedTransactions {
  if (content.transactions.length === 0)
    throw new HistoryError({
      place: sourceLocation(source, 1, 1),
      expected: 'a history with transactions',
      got: 'none',
    })
  return {
    kind: 'transactions',
    format,
    ...(source.file === undefined ? {} : { file: source.file }),
    ...content,
    type: 'register',
    realTime: false,
    defaults: { definition: 'biswas-enea' },
  }
}
