/** Compares every isolation level with an independent oracle on all small histories, and tests every explanation. */
import { describe, expect, test } from 'vitest'
import type { Value } from '../history/index.js'
import { transactionsOfHistory } from '../history/transactions.js'
import {
  historyText,
  INITIAL_ROWS,
  type Scope,
  type SmallHistory,
  type Step,
  scopeTitle,
  smallHistories,
  transactionEvents,
} from '../testing/small-transactions.js'
import { explainAnomaly } from './anomalies/index.js'
import { checkHistory } from './check.js'
import { type CoreTransaction, explainIsolation, type IsolationEvidence } from './explanation/index.js'
import { decideLevel } from './judge.js'
import { type Definition, hierarchyOf, type IsolationLevel, isolationLevels, ruleOf } from './levels/index.js'
import { type Observations, observe } from './observations/index.js'
import { falseEdges } from './testing/false-edges.js'
import { Oracle } from './testing/oracle.js'

const EVERY_LANDING: readonly Scope[] = [
  { data: 'registers', transactions: 2, steps: 3, timing: 'sessions', results: 'arbitrary', hasFaults: true },
  { data: 'registers', transactions: 2, steps: 4, timing: 'concurrent', results: 'written' },
  { data: 'registers', transactions: 3, steps: 3, timing: 'real time', results: 'versions' },
  { data: 'registers', transactions: 3, steps: 5, timing: 'concurrent', results: 'versions' },
  { data: 'registers', transactions: 4, steps: 4, timing: 'sessions', results: 'versions' },
  { data: 'repeated values', transactions: 3, steps: 4, keys: 1, timing: 'concurrent', results: 'versions' },
  { data: 'repeated values', transactions: 3, steps: 3, timing: 'sessions', results: 'versions' },
  { data: 'lists', transactions: 2, steps: 3, timing: 'concurrent', results: 'arbitrary', hasFaults: true },
  { data: 'lists', transactions: 2, steps: 4, timing: 'concurrent', results: 'written' },
  { data: 'lists', transactions: 3, steps: 4, timing: 'concurrent', results: 'written' },
  { data: 'lists', transactions: 3, steps: 3, timing: 'real time', results: 'versions' },
  { data: 'lists', transactions: 3, steps: 5, timing: 'concurrent', results: 'versions' },
  { data: 'lists', transactions: 4, steps: 4, timing: 'sessions', results: 'versions' },
  { data: 'rows', transactions: 2, steps: 2, timing: 'sessions', results: 'arbitrary', hasFaults: true },
  { data: 'rows', transactions: 2, steps: 3, timing: 'concurrent', results: 'written' },
  { data: 'rows', transactions: 3, steps: 3, timing: 'concurrent', results: 'versions' },
]

const LARGER: readonly Scope[] = [
  ...(['registers', 'lists'] as const).flatMap((data): Scope[] => [
    { data, transactions: 2, steps: 4, timing: 'sessions', results: 'arbitrary', hasFaults: true },
    { data, transactions: 3, steps: 4, timing: 'real time', results: 'versions' },
    { data, transactions: 3, steps: 4, timing: 'concurrent', results: 'written', hasFaults: true },
    { data, transactions: 4, steps: 5, timing: 'sessions', results: 'versions' },
    { data, transactions: 4, steps: 6, timing: 'concurrent', results: 'versions' },
  ]),
  { data: 'lists', transactions: 3, steps: 5, timing: 'concurrent', results: 'written' },
  { data: 'repeated values', transactions: 3, steps: 3, timing: 'real time', results: 'versions', hasFaults: true },
  { data: 'repeated values', transactions: 3, steps: 5, timing: 'concurrent', results: 'versions' },
  { data: 'rows', transactions: 2, steps: 3, timing: 'sessions', results: 'arbitrary', hasFaults: true },
  { data: 'rows', transactions: 2, steps: 4, timing: 'concurrent', results: 'versions' },
  { data: 'rows', transactions: 3, steps: 3, timing: 'sessions', results: 'versions' },
  { data: 'rows', transactions: 3, steps: 4, timing: 'concurrent', results: 'versions' },
]

const DEFINITIONS: readonly Definition[] = ['adya', 'biswas-enea']

/** Leaves out the levels that the scope cannot tell from another one. */
function levelsFor({ data, timing, transactions }: Scope, definition: Definition): IsolationLevel[] {
  return isolationLevels.filter((level) => {
    const { order, base } = ruleOf(level, 'adya')
    // Biswas and Enea do not define read committed for queries.
    if (definition === 'biswas-enea' && level === 'read-committed') return data !== 'rows'
    if (definition === 'biswas-enea') return order === 'none' && timing === 'sessions' && level !== 'repeatable-read'
    if (transactions === 2) return true
    if (timing === 'concurrent') return order === 'none' && (level !== 'repeatable-read' || data === 'rows')
    return timing === 'real time' || order === 'session' || base === 'causal'
  })
}

interface Subject {
  readonly scope: Scope
  readonly history: SmallHistory
  readonly initial: Readonly<Record<string, Value>> | undefined
  readonly seen: Observations
  readonly oracle: Oracle
}

function subjectOf(scope: Scope, history: SmallHistory): Subject {
  const initial = scope.data === 'rows' ? INITIAL_ROWS : undefined
  const seen = observe(transactionsOfHistory(transactionEvents(history), initial && { initial }))
  return { scope, history, initial, seen, oracle: new Oracle(history, initial) }
}

/** One history under one definition. */
class Comparison {
  readonly problems: string[] = []
  readonly expected: ReadonlyMap<IsolationLevel, boolean>

  constructor(
    private readonly subject: Subject,
    private readonly definition: Definition,
    levels: readonly IsolationLevel[],
  ) {
    this.expected = new Map(levels.map((level) => [level, subject.oracle.holds(level, definition)]))
  }

  /** The check of all levels infers most verdicts from others, so it would hide a wrong one. */
  compareEachLevel(): void {
    for (const level of this.expected.keys())
      this.#compare(level, decideLevel(this.subject.seen, ruleOf(level, this.definition), {}).verdict)
    const implies = hierarchyOf(this.subject.seen)
    for (const [stronger, holds] of this.expected)
      for (const [weaker, holdsToo] of this.expected)
        if (holds && !holdsToo && implies(stronger, weaker)) this.problems.push(`${stronger} does not imply ${weaker}`)
  }

  compareAllLevels(): void {
    const { definition } = this
    const { history, initial } = this.subject
    const { levels, anomalies } = checkHistory(transactionEvents(history), 'all', {
      definition,
      ...(initial && { initial }),
    })
    for (const { level, verdict, result } of levels) {
      if (!this.expected.has(level)) continue
      this.#compare(level, verdict)
      if (result?.verdict === 'invalid') this.#testEvidence(result.evidence!)
    }
    for (const anomaly of anomalies) {
      const { name, refutes, example } = anomaly
      this.#testWords(explainAnomaly(this.subject.seen, anomaly))
      if (definition === 'adya' && this.expected.get(refutes))
        this.problems.push(`${name} is said to refute ${refutes}, which holds`)
      if (example.type === 'cycle' && falseEdges(this.subject.seen.history, example).length > 0)
        this.problems.push(`the example of ${name} has a false edge`)
    }
  }

  #compare(level: IsolationLevel, verdict: string): void {
    // A query without an answer may have led to writes that the history does not show.
    const hasOpenQuery = this.subject.history.some(
      ({ outcome, steps }) => outcome === 'info' && steps.some(([type]) => type === 'rp'),
    )
    if (verdict === 'unknown' ? hasOpenQuery : (verdict === 'valid') === this.expected.get(level)) return
    this.problems.push(`${level} is ${verdict}`)
  }

  #testEvidence(evidence: IsolationEvidence): void {
    const { level, flaw, contradiction } = evidence
    this.#testWords(explainIsolation(evidence))
    if (flaw !== undefined) return
    if (contradiction === undefined) this.problems.push(`${level} has no proof`)
    else if (falseEdges(this.subject.seen.history, contradiction).length > 0)
      this.problems.push(`the proof of ${level} has a false edge`)
    if (this.subject.scope.data !== 'rows' && new Oracle(coreOf(evidence)).holds(level, this.definition))
      this.problems.push(`the core of ${level} is valid by itself`)
  }

  #testWords(lines: readonly string[]): void {
    if (/undefined|NaN/.test(lines.join())) this.problems.push(`an explanation is incomplete: ${lines.join(' ')}`)
  }
}

function coreOf({ transactions, others = [] }: IsolationEvidence): SmallHistory {
  const parts = [...transactions, ...others]
  const stepsOf = ({ transaction }: CoreTransaction) =>
    parts.flatMap((part) => (part.transaction === transaction ? part.steps : [])).sort((a, b) => a.access - b.access)
  return [...new Map(parts.map((part) => [part.transaction, part])).values()].map((part) => ({
    process: part.session,
    start: part.invoked!,
    end: part.completed ?? Number.POSITIVE_INFINITY,
    outcome: ({ committed: 'ok', aborted: 'fail', unknown: 'info' } as const)[part.status],
    steps: stepsOf(part).map(
      ({ type, key, value }) => [type === 'read' ? 'r' : type === 'write' ? 'w' : type, key, value] as Step,
    ),
  }))
}

function compareScope(scope: Scope): void {
  const verdicts = new Set<boolean>()
  // Evidence is costly, so it is built under the definition for which the scope's timing matters.
  const explained: Definition = scope.timing === 'sessions' ? 'biswas-enea' : 'adya'
  const levels = DEFINITIONS.map((definition) => levelsFor(scope, definition))
  for (const history of smallHistories(scope)) {
    const subject = subjectOf(scope, history)
    for (const [i, definition] of DEFINITIONS.entries()) {
      const comparison = new Comparison(subject, definition, levels[i]!)
      const { problems, expected } = comparison
      comparison.compareEachLevel()
      if (definition === explained && [...expected.values()].includes(false)) comparison.compareAllLevels()
      if (problems.length > 0) expect(problems, `${definition}:\n${historyText(history)}\n`).toEqual([])
      for (const holds of expected.values()) verdicts.add(holds)
    }
  }
  expect(verdicts.size, 'the scope has valid and invalid histories').toBe(2)
}

describe('every level agrees with the oracle on all histories of', () => {
  for (const scope of EVERY_LANDING) test(scopeTitle(scope), () => compareScope(scope))
  for (const scope of LARGER) test(scopeTitle(scope), { tags: ['long'] }, () => compareScope(scope))
})
