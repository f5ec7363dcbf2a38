/** The linearizability checker: partitions a history, checks each object and builds the evidence. */

import { withDoubts } from '../doubts/index.js'
import { isBuiltInOperation } from '../history/built-in.js'
import { type History, type Operation, pairOperations } from '../history/index.js'
import { isPaired } from '../history/paired.js'
import { EventTable } from '../history/table.js'
import { type CheckResult, type HistoryChecker, judgingWholeHistories, type ReportingLimits } from '../verdict.js'
import {
  type ColumnsVerdict,
  type DistinctValuesVerdict,
  judgeColumns,
  judgeDistinctValues,
  operationsOnValues,
} from './distinct-values/index.js'
import {
  explainLinearizability,
  type IllegalObject,
  invalidResult,
  type LinearizabilityEvidence,
  type LinearizableEvidence,
  type Linearization,
  operationNamer,
  stateText,
  withLazyProperty,
} from './explanation/index.js'
import {
  judgeInRounds,
  type Legal,
  type RefutedObject,
  type Rounds,
  type RoundsOutcome,
  type Undecided,
} from './rounds.js'
import {
  type ObjectPartition,
  type Problem,
  partitionOperations,
  partitionTable,
  problemOfObject,
  Search,
} from './search/index.js'
import { expectSpecification, patternOf, type SequentialSpecification } from './specifications/index.js'
import {
  firstTurnBudget,
  Searcher,
  searchForEvidence,
  searchUntil,
  stateAfter,
  type Turn,
  type TurnLog,
  type TurnResult,
} from './turns.js'

/** Minimum number of events for the columnar path, which produces no linearization. */
const COLUMNAR_EVENTS_MIN = 10_000

/**
 * Checks histories against a sequential specification.
 *
 * `valid` includes a linearization of each object. `invalid` includes the longest partial linearizations and, if one
 * exists, a small contradiction. `unknown` means that a limit was reached before any object was found illegal. The
 * default limit is 2,000,000 configurations in total plus four per operation, and a large state counts as several. The
 * result names the deciding algorithm. An order that the search finds is replayed against the specification, and the
 * verdict is `unknown` if that fails.
 *
 * Registers, sets, logs, queues, stacks and priority queues with distinct values take O(n log n); for long histories
 * the linearization is then omitted. Other histories need a search that is exponential in the number of concurrent
 * operations per object and linear in the total (the problem is NP-complete: Gibbons & Korach, "Testing shared
 * memories" (1997)).
 */
export function linearizable<State>(
  specification: SequentialSpecification<State>,
): HistoryChecker<LinearizabilityEvidence> {
  expectSpecification('linearizable', specification)
  const plain = judgingWholeHistories<LinearizabilityEvidence>({
    name: `linearizable (${specification.name})`,
    check: (history, limits = {}) =>
      (isLong(specification, history.length) ? checkColumns(specification, tableOf(history), limits) : undefined) ??
      judgeInThisThread(beginJudgement(specification, partitionHistory(specification, history), limits)),
    checkTable: (table, limits = {}) => {
      const judged = judgementOfTable(specification, table, limits)
      return judged && 'rounds' in judged ? judgeInThisThread(judged) : judged
    },
    explain: explainLinearizability,
  })
  return withDoubts(plain, { name: 'linearizable', specification })
}

/** A check in progress. It yields rounds of turns, which can run on any thread. */
export interface PendingJudgement {
  readonly rounds: Rounds<CheckResult<LinearizabilityEvidence>>
  readonly partition: ObjectPartition
  /** Runs turns in this thread, up to the first decisive one. */
  take(turns: readonly Turn[]): readonly TurnResult[]
  handOver(): void
}

/**
 * Checks a columnar history. Returns the result, a pending check that gives the same result as `check`, or `undefined`
 * for a malformed history.
 */
export function judgementOfTable<State>(
  specification: SequentialSpecification<State>,
  table: EventTable,
  limits: ReportingLimits = {},
  log?: TurnLog,
): CheckResult<LinearizabilityEvidence> | PendingJudgement | undefined {
  if (isPaired(table) === undefined) return undefined
  return (
    (isLong(specification, table.length) ? checkColumns(specification, table, limits) : undefined) ??
    beginJudgement(specification, partitionTable(specification, table), limits, log)
  )
}

function judgeInThisThread({ rounds, take }: PendingJudgement): CheckResult<LinearizabilityEvidence> {
  let round = rounds.next()
  while (!round.done) round = rounds.next(take(round.value))
  return round.value
}

function partitionHistory<State>(specification: SequentialSpecification<State>, history: History): ObjectPartition {
  return partitionOperations(specification, pairOperations(history), history)
}

function isLong<State>(specification: SequentialSpecification<State>, events: number): boolean {
  return events >= COLUMNAR_EVENTS_MIN && patternOf(specification) !== undefined
}

function tableOf(history: History): EventTable {
  const table = new EventTable()
  for (const [at, event] of history.entries()) table.add(event, at + 1)
  return table
}

/** Returns `undefined` if the columnar algorithms cannot decide. */
function checkColumns<State>(
  specification: SequentialSpecification<State>,
  table: EventTable,
  limits: ReportingLimits,
): CheckResult<LinearizabilityEvidence> | undefined {
  const judged = judgeColumns(specification, table)
  if (judged === undefined) return undefined
  const { algorithm, legality } = judged
  if (!legality.isLegal) return refuteSuspects(specification, table, judged, legality.values, limits)
  return {
    verdict: 'valid',
    evidence: { type: 'linearizable', specification: specification.name, linearizations: [] },
    algorithm,
  }
}

/**
 * The operations on the suspect values form a sub-history that is legal if the whole is, so its refutation also applies
 * to the whole.
 */
function refuteSuspects<State>(
  specification: SequentialSpecification<State>,
  table: EventTable,
  { columns, algorithm }: ColumnsVerdict,
  values: readonly number[],
  { shouldStop, onViolation }: ReportingLimits,
): CheckResult<LinearizabilityEvidence> | undefined {
  const about = operationsOnValues(table, columns, new Set(values))
  if (about === undefined) return undefined
  const partition = partitionOperations(specification, about.operations, about.history)
  for (let objectIndex = 0; objectIndex < partition.count; objectIndex += 1) {
    const problem = problemOfObject(specification, partition, objectIndex, () => false)
    const fast = judgeDistinctValues(specification, problem)
    const search = new Search(problem)
    if (fast ? fast.isLegal : searchForEvidence(search, problem) !== 'illegal') continue
    onViolation?.('linearizable')
    const longest = search.hasGivenUp ? undefined : search.longest
    const found = { problem, total: columns.count, ...(fast ? { fast } : { longest }) }
    const result = invalidResult(specification, partition.event, found, shouldStop)
    return { ...result, algorithm } as typeof result
  }
  return undefined
}

function beginJudgement<State>(
  specification: SequentialSpecification<State>,
  partition: ObjectPartition,
  { shouldStop = () => false, configurations, onViolation }: ReportingLimits,
  log?: TurnLog,
): PendingJudgement {
  const searcher = new Searcher(specification, partition, shouldStop, log)
  const limits = { shouldStop, configurations }
  const judged = { specification, partition }
  const rounds = (function* () {
    const outcome = yield* judgeInRounds(specification, partition, searcher, limits)
    if (outcome.type === 'legal') return valid(judged, outcome)
    if (outcome.type === 'undecided') return unknown(outcome, passiveAdvice(specification))
    if (outcome.type === 'unconfirmed') return { verdict: 'unknown', reason: outcome.reason } as const
    onViolation?.('linearizable')
    return invalidResult(specification, partition.event, illegal(judged, outcome), shouldStop)
  })()
  return {
    rounds,
    partition,
    take: (turns) => searcher.takeAll(turns),
    handOver: () => searcher.forget(),
  }
}

/** Returns the verdict and its raw outcome, without evidence. */
export function linearizabilityOutcome<State>(
  specification: SequentialSpecification<State>,
  operations: readonly Operation[],
): RoundsOutcome {
  const partition = partitionOperations(specification, operations, [])
  const shouldStop = () => false
  const searcher = new Searcher(specification, partition, shouldStop)
  const rounds = judgeInRounds(specification, partition, searcher, { shouldStop })
  let round = rounds.next()
  while (!round.done) round = rounds.next(searcher.takeAll(round.value))
  return round.value
}

interface JudgementContext<State> {
  readonly specification: SequentialSpecification<State>
  readonly partition: ObjectPartition
}

/** Adds the longest orders if a short search finds them. */
function illegal<State>(
  { specification, partition }: JudgementContext<State>,
  { objectIndex, fast, longest }: RefutedObject,
): IllegalObject<State> {
  const problem = problemOfObject(specification, partition, objectIndex, () => false)
  if (longest) return { problem, longest }
  const search = new Search(problem, 'longest')
  const outcome = searchForEvidence(search, problem)
  if (outcome === 'legal') throw disagreement(fast)
  return { problem, ...(fast && { fast }), ...(outcome === 'illegal' ? { longest: search.longest } : {}) }
}

/** @param fast defaults to the search with look-ahead */
function disagreement(
  fast: DistinctValuesVerdict = { algorithm: 'looking ahead', isLegal: false, suspects: [] },
): Error {
  const { algorithm, isLegal } = fast
  return new Error(`A bug in Faultline: ${algorithm} says ${isLegal ? 'legal' : 'illegal'}, and the search does not`)
}

function unknown({ why, count, total }: Undecided, advice: string): CheckResult<LinearizabilityEvidence> {
  const objects = total === 1 ? 'the object was' : `${count} of ${total} objects were`
  return { verdict: 'unknown', reason: `the search ended ${why}, and ${objects} neither proved nor refuted${advice}` }
}

/** Without `isPassive`, the search tries every order of concurrent refusals. */
function passiveAdvice<State>({ operations }: SequentialSpecification<State>): string {
  const names = Object.entries(operations)
    .filter(([, rules]) => rules.kind === 'update' && rules.isPassive === undefined && !isBuiltInOperation(rules))
    .map(([name]) => name)
  if (names.length === 0) return ''
  return `; if a result of ${names.join(' or ')} can show that nothing changed, say so with isPassive, which shortens the search`
}

function valid<State>(judged: JudgementContext<State>, outcome: Legal): CheckResult<LinearizabilityEvidence> {
  const { specification, partition } = judged
  // Computed lazily, because it is as large as the history and may need another search.
  const evidence: LinearizableEvidence = withLazyProperty(
    { type: 'linearizable', specification: specification.name } as const,
    'linearizations',
    () =>
      Array.from({ length: partition.count }, (_, objectIndex) =>
        orderOf(judged, objectIndex, outcome.orders.get(objectIndex)),
      ).flat(),
  )
  const algorithm = [...outcome.algorithms].sort().join(' and ') || 'search'
  if (outcome.observes) return { verdict: 'valid', evidence, algorithm }
  const vacuous = `no completed operation observed anything, so no ${specification.name} could have failed this history`
  return { verdict: 'valid', evidence, algorithm, vacuous }
}

/** Returns no order for an object decided by a fast algorithm if searching for one takes too long. */
function orderOf<State>(
  { specification, partition }: JudgementContext<State>,
  objectIndex: number,
  known: Int32Array | undefined,
): readonly Linearization[] {
  const problem = problemOfObject(specification, partition, objectIndex, () => false)
  const placed = known ?? searchedOrder(specification, problem)
  if (placed === undefined) return []
  const { key } = problem
  const name = operationNamer(specification)
  return [
    {
      ...(key === undefined ? {} : { key }),
      order: Array.from(placed, (i) => name(problem.operations[i]!)),
      state: stateText(specification, problem.transitions.state(stateAfter(problem, placed))),
    },
  ]
}

function searchedOrder<State>(
  specification: SequentialSpecification<State>,
  problem: Problem<State>,
): Int32Array | undefined {
  const searched = searchUntil(new Search(problem), firstTurnBudget(problem.operations.length))
  const fast = searched.type === 'illegal' ? judgeDistinctValues(specification, problem) : undefined
  if (fast) throw disagreement(fast)
  return searched.type === 'legal' ? searched.placed : undefined
}
