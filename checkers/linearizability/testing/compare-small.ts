/** Compares the checkers with the definitions on all small histories of a scope. */
import { type History, pairOperations } from '../../history/index.js'
import { EventTable } from '../../history/table.js'
import type { HistoryChecker } from '../../verdict.js'
import { judgeColumns } from '../distinct-values/index.js'
import type { LinearizabilityEvidence } from '../explanation/index.js'
import { linearizabilityOutcome, linearizable } from '../linearizable.js'
import { holds, type Level } from './definition.js'
import { disagreement } from './disagreement.js'
import { type Admission, type CallOutcome, forEachSmallHistory, successesOf } from './small-histories.js'
import type { SmallScope } from './small-scopes.js'

/** An explanation costs many times as much as a verdict, so only one in so many histories of a size gets one. */
const explainedOneIn = (size: number): number => (size === 1 ? 1 : size === 2 ? 5 : 47)
/** Beyond this size, only explained histories also take the columnar route, which mostly leads to the same algorithms. */
const COLUMNAR_SIZE_MAX = 3

/** Every result that the object can give within `depth` calls, and each call also as failed and as indeterminate. */
export function allOutcomesOf({ reference, calls }: SmallScope, depth: number): CallOutcome[] {
  return [
    ...successesOf(reference, calls, depth),
    ...(['info', 'fail'] as const).flatMap((type) => calls.map((call) => ({ ...call, type, output: call.input }))),
  ]
}

/** Leaves out what an order may always omit: indeterminate reads, and failures that have no special meaning. */
export function relevantOutcomesOf(scope: SmallScope, depth: number): CallOutcome[] {
  return allOutcomesOf(scope, depth).filter(({ type, f }) => {
    if (type === 'fail') return f === 'cas' && scope.meaning !== undefined
    return type === 'ok' || !['read', 'get', 'peek', 'contains', 'range'].includes(f)
  })
}

type Compare = (algorithm: string, verdict: string) => void

/** Checks histories in one scope. It throws at the first disagreement, and records how the others were decided. */
export class SmallComparison {
  /** Such as `zones: valid`. */
  readonly decisions = new Set<string>()
  #count = 0
  readonly #checker: HistoryChecker<LinearizabilityEvidence>

  /** @param checker defaults to that of linearizability */
  constructor(
    private readonly scope: SmallScope,
    private readonly level: Level = 'linearizable',
    checker = linearizable(scope.specification),
  ) {
    this.#checker = checker
  }

  checkAll(outcomes: readonly CallOutcome[], size: number, admits: Admission = () => true): void {
    forEachSmallHistory(this.level, outcomes, size, admits, (history) => this.#check(history, size))
  }

  #check(history: History, size: number): void {
    const expected = this.#verdictByDefinition(history)
    const compare: Compare = (algorithm, verdict) => {
      if (verdict !== expected) throw disagreement(history, expected, `${verdict} by ${algorithm}`)
      this.decisions.add(`${algorithm}: ${verdict}`)
    }
    const isExplained = this.#count % explainedOneIn(size) === 0
    this.#count += 1
    if (this.level === 'linearizable') {
      this.#checkWithoutEvidence(history, compare)
      if (this.scope.algorithm && (isExplained || size <= COLUMNAR_SIZE_MAX)) this.#checkColumns(history, compare)
      if (!isExplained) return
    }
    const { verdict, evidence } = this.#checker.check(history)
    compare('checker', verdict)
    if (!isExplained) return
    const text = this.#checker.explain!(evidence!).join('\n')
    if (/undefined|\[object /.test(text)) throw disagreement(history, 'an explanation', text)
    if ('core' in evidence! && this.#verdictByDefinition(evidence.core.history) === 'valid')
      throw disagreement(history, 'an invalid core', `the events at ${evidence.core.positions}`)
  }

  #checkWithoutEvidence(history: History, compare: Compare): void {
    const outcome = linearizabilityOutcome(this.scope.specification, pairOperations(history))
    if (outcome.type === 'legal') for (const each of outcome.algorithms) compare(each, 'valid')
    else if (outcome.type === 'illegal') compare(outcome.fast?.algorithm ?? 'search', 'invalid')
    else compare('search', outcome.type)
  }

  /** The checker itself takes this route only for long histories. */
  #checkColumns(history: History, compare: Compare): void {
    const table = new EventTable()
    for (const [at, event] of history.entries()) table.add(event, at + 1)
    const judged = judgeColumns(this.scope.specification, table)
    if (judged) compare(judged.algorithm, judged.legality.isLegal ? 'valid' : 'invalid')
  }

  #verdictByDefinition(history: History): 'valid' | 'invalid' {
    const { reference, meaning } = this.scope
    return holds(meaning?.(history) ?? history, reference, this.level) ? 'valid' : 'invalid'
  }
}
