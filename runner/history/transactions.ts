/** Checks a transaction history against one isolation level, or all of them. Runs in a worker. */

import { formatSettingsLine, jsonLine } from '../../checkers/history/formats/index.js'
import {
  HistoryError,
  type HistoryEvent,
  locate,
  type RecordedTransactions,
  type Value,
} from '../../checkers/history/index.js'
import {
  explainWithCitations,
  type HistoryExplanation,
  placeOfTransaction,
  placeText,
} from '../../checkers/history/internal.js'
import {
  type Definition,
  explainIsolation,
  type IsolationEvidence,
  type IsolationLevel,
  type IsolationResult,
  type Lattice,
} from '../../checkers/index.js'
import type { ReportingLimits } from '../../checkers/internal.js'
import { explainAnomaly, type KeyAssumptions } from '../../checkers/isolation/anomalies/index.js'
import { type CoreTransaction, hiddenStepCount, stepText } from '../../checkers/isolation/explanation/index.js'
import { judgeLattice, judgeLevel } from '../../checkers/isolation/index.js'
import { areCopiesOfRow, observe } from '../../checkers/isolation/observations/index.js'
import { ALL } from './flags.js'
import { type Cite, type CreateNamer, eventNamer, withPlaces } from './transaction-names.js'

export interface PartRow {
  readonly name: string
  readonly session: string
  /** The line or byte offset in the file. */
  readonly place: string
  readonly steps: readonly string[]
  /** Number of irrelevant steps that are omitted. */
  readonly left: number
  readonly status: CoreTransaction['status']
}

export interface IsolationPart extends HistoryExplanation {
  readonly level: IsolationLevel
  readonly anomaly?: string
  readonly rows: readonly PartRow[]
  /** @internal The names of the rows that the proof does not cite, such as one that writes what the others read. */
  readonly uncited: readonly string[]
  /** The core as a history file. */
  readonly text: string
}

export interface NamedAnomaly extends HistoryExplanation {
  readonly name: string
  readonly count: number
  /** The weakest of Adya's levels that forbids the anomaly. */
  readonly refutes: IsolationLevel
}

export interface TransactionsOutcome {
  readonly definition: Definition
  readonly transactions: number
  readonly steps: number
  /** The result for the requested level, or the worst over all levels. */
  readonly result: IsolationResult
  readonly lattice?: Lattice
  readonly parts: readonly IsolationPart[]
  /** Empty unless all levels were checked. */
  readonly anomalies: readonly NamedAnomaly[]
}

interface TransactionsRequest {
  readonly check: string
  readonly definition: Definition | undefined
  readonly isNilWildcard: boolean
  /** Assumptions about the version order of registers. */
  readonly keys: KeyAssumptions
  /** The line of each event, if the file has events. */
  readonly eventLines: ArrayLike<number> | undefined
}

/**
 * @param onProgress receives the levels that are decided so far, before a search that may take long
 * @throws HistoryError with a position in the file
 */
export function judgeTransactions(
  given: RecordedTransactions,
  request: TransactionsRequest,
  limits: ReportingLimits,
  onProgress?: (partial: TransactionsOutcome) => void,
): TransactionsOutcome {
  const recorded = applyFlags(given, request)
  const definition = request.definition ?? recorded.defaults.definition
  const seen = observedIn(recorded)
  const counts = {
    definition,
    transactions: recorded.transactions.length,
    steps: recorded.transactions.reduce((sum, { accesses }) => sum + accesses.length, 0),
  }
  const createNamer = eventNamer(recorded, request.eventLines)
  const part = (evidence: IsolationEvidence) => partOf(recorded, evidence, createNamer)
  if (request.check !== ALL) {
    const result = judgeLevel(seen, request.check as IsolationLevel, definition, limits)
    return { ...counts, result, parts: evidenceOfViolations({ result }).map(part), anomalies: [] }
  }
  const outcomeOf = (lattice: Lattice): TransactionsOutcome => {
    const result = resultOf(lattice)
    const anomalies = lattice.anomalies.map((anomaly) => {
      const { name, count, refutes } = anomaly
      const explain = (cite: Cite) =>
        withPlaces(recorded, cite, (noting) => explainAnomaly(seen, anomaly, createNamer(noting)))
      return { name, count, refutes, ...explainWithCitations(explain) }
    })
    return { ...counts, result, lattice, parts: evidenceOfViolations({ result, lattice }).map(part), anomalies }
  }
  const report = (partial: Lattice) => onProgress?.(outcomeOf(partial))
  return outcomeOf(judgeLattice(seen, definition, limits, request.keys, report))
}

type LevelResults = Pick<TransactionsOutcome, 'result' | 'lattice'>

function violationsOf({ result, lattice }: LevelResults): (IsolationResult & { readonly verdict: 'invalid' })[] {
  const results = lattice === undefined ? [result] : lattice.levels.map((level) => level.result)
  return results.filter((each) => each?.verdict === 'invalid')
}

/** The evidence of each violated level that has any, in the order of `parts`. */
export const evidenceOfViolations = (results: LevelResults): IsolationEvidence[] =>
  violationsOf(results).flatMap(({ evidence }) => evidence ?? [])

/** Says which evidence could not be built. */
export const explanationWarnings = (results: LevelResults): string[] => [
  ...violationsOf(results).flatMap(({ evidence, reason }) => (evidence === undefined ? [reason] : [])),
  ...(results.lattice?.notes ?? []),
]

function applyFlags(recorded: RecordedTransactions, { isNilWildcard }: TransactionsRequest): RecordedTransactions {
  if (!isNilWildcard) return recorded
  const transactions = recorded.transactions.map((transaction) => ({
    ...transaction,
    accesses: transaction.accesses.map((access) =>
      access.type === 'read' && access.value === null ? { type: access.type, key: access.key } : access,
    ),
  }))
  return { ...recorded, transactions }
}

function observedIn(recorded: RecordedTransactions) {
  try {
    return observe(recorded)
  } catch (error) {
    throw error instanceof HistoryError ? locate(error, recorded) : error
  }
}

function resultOf({ verdict, strongest, weakestFailing, levels, vacuous }: Lattice): IsolationResult {
  if (verdict === 'valid') return { verdict, ...(vacuous === undefined ? {} : { vacuous }) }
  if (verdict === 'unknown') return { verdict, reason: undecidedReason(levels) }
  const holds = strongest.length === 0 ? 'no level holds' : `holds: ${strongest.join(', ')}`
  const open = undecidedLevels(levels)
  const rest = open.length === 0 ? '' : `; not decided: ${open.join(', ')}`
  return { verdict, reason: `${holds}; fails: ${weakestFailing.join(', ')} and all above${rest}` }
}

/** States each reason once, after the levels that it applies to, unless those are all. */
function undecidedReason(levels: Lattice['levels']): string {
  const byReason = new Map<string, IsolationLevel[]>()
  for (const { level, result } of levels)
    if (result?.verdict === 'unknown') byReason.getOrInsertComputed(result.reason, () => []).push(level)
  return [...byReason]
    .map(([reason, names]) => (names.length === levels.length ? reason : `${names.join(', ')}: ${reason}`))
    .join('; ')
}

export function undecidedLevels(levels: Lattice['levels']): readonly IsolationLevel[] {
  return levels.filter(({ verdict }) => verdict === 'unknown').map(({ level }) => level)
}

function partOf(recorded: RecordedTransactions, evidence: IsolationEvidence, createNamer: CreateNamer): IsolationPart {
  const { level, anomaly, transactions } = evidence
  const cited = new Set<number>()
  const explanation = explainWithCitations((cite) => {
    const namer = createNamer(cite)
    const recording: typeof namer = {
      ...namer,
      transaction(index) {
        cited.add(index)
        return namer.transaction!(index)
      },
    }
    return explainIsolation(evidence, recording)
  })
  const rows = transactions.map((each) => rowOf(recorded, each))
  const hasProof = (evidence.flaw ?? evidence.contradiction) !== undefined
  return {
    level,
    ...(anomaly === undefined ? {} : { anomaly }),
    rows,
    uncited: hasProof ? rows.flatMap(({ name }, i) => (cited.has(transactions[i]!.transaction) ? [] : name)) : [],
    ...explanation,
    text: textOf(recorded, evidence),
  }
}

function rowOf(recorded: RecordedTransactions, core: CoreTransaction): PartRow {
  const { transaction, session, steps, status } = core
  const place = placeOfTransaction(recorded, transaction)
  return {
    name: `T${transaction + 1}`,
    session: recorded.realTime ? `client ${session}` : `session ${session}`,
    place: place === undefined ? '' : placeText(place),
    steps: steps.map(stepText),
    left: hiddenStepCount(core),
    status,
  }
}

/** Adds the steps that wrote the elements of observed lists, so that the core is invalid on its own. */
function selfContainedCore({ transactions, others = [] }: IsolationEvidence): CoreTransaction[] {
  const merged = new Map(transactions.map((each) => [each.transaction, each]))
  for (const other of others) {
    const known = merged.get(other.transaction)
    const steps = [...(known?.steps ?? []), ...other.steps].sort((a, b) => a.access - b.access)
    merged.set(other.transaction, { ...other, steps })
  }
  return [...merged.values()].sort((a, b) => a.transaction - b.transaction)
}

/** Formats the core as JSON Lines, with a header that records how to check it. */
function textOf(recorded: RecordedTransactions, evidence: IsolationEvidence): string {
  const { level, definition } = evidence
  const transactions = selfContainedCore(evidence)
  const { realTime, initial } = recorded
  const settings = { check: level, definition, realTime, ...(initial === undefined ? {} : { initial }) }
  const events = transactions.flatMap((each, i) => eventsOf(each, i))
  events.sort((a, b) => a.at - b.at)
  return [formatSettingsLine(settings), ...events.map(({ event }) => jsonLine(event))].join('')
}

const EVENT_TYPE_BY_STATUS = { committed: 'ok', aborted: 'fail', unknown: 'info' } as const

type CoreStep = CoreTransaction['steps'][number]

/**
 * A core keeps single rows of a query, so each becomes a query of that key alone.
 * @param copies one step, or the copies of a row that a query returned more than once
 */
function stepOf(copies: readonly CoreStep[], hasResult: boolean): Value {
  const { type, key, value = null, statement, predicate, isOmitted } = copies[0]!
  if (predicate !== undefined) {
    const rows = isOmitted ? [] : copies.map((copy) => [key, copy.value ?? null])
    return ['rp', ['and', predicate, ['keys', key, key]], hasResult ? rows : null]
  }
  if (statement === 'delete') return ['delete', key]
  if (type === 'read') return ['r', key, hasResult ? value : null]
  return [statement ?? (type === 'append' ? 'append' : 'w'), key, value]
}

function eventsOf({ session, status, steps, invoked, completed }: CoreTransaction, i: number) {
  // A read without a result would be taken for a read of nil.
  const known = steps.filter(({ type, value, isOmitted }) => type !== 'read' || value !== undefined || isOmitted)
  const grouped: CoreStep[][] = []
  for (const [at, step] of known.entries())
    if (areCopiesOfRow(known[at - 1], step)) grouped.at(-1)!.push(step)
    else grouped.push([step])
  const value = grouped.map((copies) => stepOf(copies, true))
  const invocation = grouped.map((copies) => stepOf(copies, false))
  const event = (type: HistoryEvent['type'], what: Value): HistoryEvent => ({
    process: session,
    type,
    f: 'txn',
    value: what,
  })
  const begin = { at: invoked ?? 2 * i, event: event('invoke', invocation) }
  // Without real time, other transactions may follow one with an unknown outcome. This one was observed, so it
  // committed.
  if (invoked === undefined && status === 'unknown') return [begin, { at: 2 * i + 1, event: event('ok', invocation) }]
  const end = {
    at: invoked === undefined ? 2 * i + 1 : completed,
    event: event(EVENT_TYPE_BY_STATUS[status], status === 'committed' ? value : invocation),
  }
  return end.at === undefined ? [begin] : [begin, { at: end.at, event: end.event }]
}

const ANOMALY_BY_SHAPE: Readonly<Record<string, string>> = {
  'write-skew': 'G2-item',
  'phantom-skew': 'G2',
  'phantom-read': 'G-single',
  'long-fork': 'G-nonadjacent',
  'lost-update': 'G-single',
}

/** The anomalies that the cores show, each with its class of cycles, so that a report does not list both. */
export const coveredAnomalies = (parts: readonly IsolationPart[]): ReadonlySet<string> =>
  new Set(parts.flatMap(({ anomaly = '' }) => [anomaly, ANOMALY_BY_SHAPE[anomaly] ?? anomaly]))
