/** Chooses the default check for a history, and reports the assumptions made about missing settings. */

import { isList, type Value } from '../../kernel/base/index.js'
import { namesAccepting } from './accepted-operations.js'
import { HistoryError } from './error.js'
import { isNotFoundError } from './error-texts.js'
import { operationNames } from './formats/fields.js'
import type { FormatDefaults, Recorded, RecordedHistory } from './recorded.js'
import { isInit, unsupportedFeatureOf } from './row-steps.js'
import { sourceLocation } from './source.js'
import { hasRowStep, isLogStepList, isTransaction } from './steps.js'
import { ABSENT, type EventTable } from './table.js'

const [INVOKE, OK] = [0, 1]

const ALL = 'all'
const KAFKA = 'kafka'

/**
 * Returns the default check: the one named in the file, all levels for transactions, `kafka` for send and poll steps, the
 * checker of a workload, or else `linearizable`. O(events).
 * @throws HistoryError if transactions are mixed with other operations, unless the user named a specification, which
 * may support both
 */
export function defaultCheckFor(recorded: Recorded, hasModel = false): string {
  if (recorded.kind === 'transactions') return ALL
  const { defaults } = recorded
  if (defaults.check !== undefined) return defaults.check
  if (recorded.own !== undefined) return 'linearizable'
  if (isKafka(recorded.table)) return KAFKA
  const { transactions, others } = kindsOf(recorded.table)
  // A specification may have its own meaning for inserts and deletes.
  if (others.size === 0 && transactions.size > 0 && !(hasModel && hasRowSteps(recorded.table))) return ALL
  if (hasModel) return 'linearizable'
  if (transactions.size === 0) return workloadCheck(recorded) ?? 'linearizable'
  const names = (kind: ReadonlyMap<number, number>) =>
    [...kind.keys()].map((name) => recorded.table.valueOf(name)).join(', ')
  throw new HistoryError({
    place: sourceLocation(
      recorded,
      recorded.lines[Math.max(Math.min(...transactions.values()), Math.min(...others.values()))]!,
      1,
    ),
    expected: 'a file of transactions (values that are lists of steps), or one of other operations',
    got: `both: ${names(transactions)} with steps, ${names(others)} without`,
    hint: 'judge each kind in a file of its own',
  })
}

/** Detects transactions by their steps, regardless of the operation name. O(events). */
export function isTransactional(recorded: Recorded): boolean {
  if (recorded.kind === 'transactions') return true
  const { transactions, others } = kindsOf(recorded.table)
  return transactions.size > 0 && others.size === 0
}

/**
 * Returns the only checker that accepts the operations, if no specification does. Final reads mark a counter as eventually
 * consistent, as in Maelstrom.
 */
function workloadCheck({ table, defaults: { model } }: RecordedHistory): string | undefined {
  if (model === 'counter') return table.finals.size > 0 ? 'pn-counter' : undefined
  const used = operationNames(table)
  if (model !== undefined || namesAccepting('model', used).length > 0) return undefined
  const checks = namesAccepting('check', used)
  return checks.length === 1 ? checks[0] : undefined
}

/** Finds the first step with an aggregate, a join or a limit. O(events). */
export function findUnsupportedQuery({ table, lines }: RecordedHistory): { line: number; feature: string } | undefined {
  for (let at = 0; at < table.length; at += 1) {
    const { f, value } = table.event(at)
    if (!isList(value) || (f !== 'txn' && !hasRowStep(value))) continue
    const feature = value.map(unsupportedFeatureOf).find((name) => name !== undefined)
    if (feature !== undefined) return { line: lines[at]!, feature }
  }
  return undefined
}

function hasRowSteps(table: EventTable): boolean {
  for (let at = 0; at < table.length; at += 1) if (hasRowStep(table.event(at).value ?? null)) return true
  return false
}

function isKafka(table: EventTable): boolean {
  const { types, names, values, length } = table
  const messages = new Set(['send', 'poll', 'txn'].map((name) => table.codeOf(name)))
  for (let at = 0; at < length; at += 1) {
    if (types[at] !== INVOKE || !messages.has(names[at]!)) continue
    return values[at] !== ABSENT && isLogStepList(table.valueOf(values[at]!))
  }
  return false
}

interface OperationKinds {
  /** The position of the first event, by name code. */
  readonly transactions: ReadonlyMap<number, number>
  readonly others: ReadonlyMap<number, number>
}

function kindsOf(table: EventTable): OperationKinds {
  const { types, names, values, length } = table
  const txn = table.codeOf('txn')
  const [transactions, others] = [new Map<number, number>(), new Map<number, number>()]
  for (let at = 0; at < length; at += 1) {
    if (types[at] !== INVOKE) continue
    const code = values[at]!
    const value = code === ABSENT || code & 1 ? null : table.valueOf(code)
    if (at === 0 && isInit(table.valueOf(names[at]!), value)) continue
    const isSteps = value === null ? names[at] === txn : isTransaction(value)
    // An empty list can be classified only by the operation name.
    if (isSteps && (value as readonly Value[] | null)?.length === 0 && names[at] !== txn) continue
    const kind = isSteps ? transactions : others
    if (!kind.has(names[at]!)) kind.set(names[at]!, at)
  }
  return { transactions, others }
}

/** Whether any read returned nil. O(events). */
export function hasNilRead(table: EventTable): boolean {
  return found(table).some((code) => code === ABSENT || table.valueOf(code) === null)
}

/** The distinct value codes returned by completed register reads, except those that found no key. */
function found(table: EventTable): readonly number[] {
  const { types, names, values, length } = table
  const reads = new Set(['read', 'get'].map((name) => table.codeOf(name)))
  const codes = new Set<number>()
  const isNotFound = (at: number): boolean =>
    (table.errors?.[at] ?? ABSENT) !== ABSENT && isNotFoundError(table.event(at).error!)
  for (let at = 0; at < length; at += 1)
    if (types[at] === OK && reads.has(names[at]!) && !isNotFound(at)) codes.add(values[at]!)
  return [...codes]
}

const REGISTERS = ['register', 'cas-register', 'kv']

/** Notes that reads of nil are ignored, if there are any. O(events). */
export function nilReadNotes({ table }: RecordedHistory, { model = '', nil }: FormatDefaults): readonly string[] {
  if (!REGISTERS.includes(model) || nil !== 'wildcard' || !hasNilRead(table)) return []
  return ['a read of nil says nothing here (if nothing was there, judge with --nil absent)']
}
