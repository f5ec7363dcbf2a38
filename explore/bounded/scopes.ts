/**
 * Proves the largest scopes that fit a budget, where the declared one does not. Every run of a smaller scope is a run of the
 * declared one, but a proof says nothing about the others. The budgets are counts, so the result is deterministic.
 */
import { isHistoryProperty, isQuiescenceProperty, isReachability } from '../../kernel/base/property-kinds/index.js'
import {
  type AnyProtocol,
  type Budgets,
  catchModelError,
  isShipped,
  ModelError,
  replayEnabled,
  System,
  type SystemOptions,
} from '../../kernel/index.js'
import type { AnyProperty } from '../../properties/kinds/index.js'
import { scheduleOfTrace } from '../../traces/follow/index.js'
import type { Trace } from '../../traces/index.js'
import { shrunkTrace } from '../counterexamples/counterexample.js'
import { exhaustVerdictOf } from '../exhaustive/explicit/conclude.js'
import type { SearchReport } from '../exhaustive/explicit/search-report.js'
import { searchOf, symbolicSearchOf } from '../exhaustive/sound-search.js'
import { confirmViolation } from '../following/confirm.js'
import { Judge } from '../judging/judge.js'
import { endsInStall, noProgressVerdict, stallTrace } from '../liveness/progress/index.js'
import { pathOf } from '../random/guided/index.js'
import { type LedgerFact, undecidedFacts } from '../verdicts/ledger/index.js'
import { findUnexercised, withoutVacuousPasses } from '../verdicts/unexercised/index.js'
import { hasEndlessTimer } from './endless-timers.js'
import { isWithinScope, ScopeOrder, type SmallerScope, withSharedBound } from './scope-order.js'

export interface ScopeSearch {
  readonly budgets: Budgets
  readonly isSymbolic: boolean
  readonly properties: readonly string[]
}

export interface ProvedScope extends ScopeSearch {
  readonly states: number
  /** The `sometimes` properties that the declared scope reaches, and this one does not. */
  readonly unreached: readonly string[]
}

/** Survives structured cloning. */
export interface ScopeProofs {
  /** No scope here lies within another that proves the same properties. The largest come first. */
  readonly proved: readonly ProvedScope[]
  /** The smallest scope that is left above a proved one, with the search that did best, if that is likely to finish. */
  readonly next: ScopeSearch | undefined
  /** Each of their traces was run in the declared scope. */
  readonly facts: readonly LedgerFact[]
}

interface ScopeOptions {
  /** State limit of one explicit search. The other budgets are proportional to it. */
  readonly states: number
  readonly modelFile: string | null
  readonly shouldStop: () => boolean
}

/** The budgets of all searches together, per state of the limit. */
const EXPLICIT_STATES_PER_STATE = 2
const SYMBOLIC_WORK_PER_STATE = 40
const EXCESS_VERTICES_PER_STATE = 0.5
/** Setting a search up costs about as much as this many states, and a call of a handler as much as that many. */
const SETUP_STATES = 2_000
const STATES_PER_CALL = 10
/** An explicit search of this size takes about a minute. */
const SUGGESTED_STATES_MAX = 10_000_000

/** `properties` may include the `sometimes` properties that the declared scope reaches. */
export const proveScopes = (
  protocol: AnyProtocol,
  properties: readonly AnyProperty[],
  given: SystemOptions,
  options: ScopeOptions,
): ScopeProofs => new ScopeProver(protocol, properties, given, options).run()

class ScopeProver {
  readonly #judge: Judge
  readonly #order: ScopeOrder
  /** Whether added timers count against the bound on timeouts. That makes even the declared budgets a smaller scope. */
  readonly #sharesBound: boolean
  readonly #proved: (ProvedScope & SmallerScope)[] = []
  readonly #facts: LedgerFact[] = []
  #statesLeft: number
  #workLeft: number
  /** Of the last symbolic search. A larger scope needs at least as much. */
  #lastWork = 0

  constructor(
    private readonly protocol: AnyProtocol,
    private readonly properties: readonly AnyProperty[],
    private readonly given: SystemOptions,
    private readonly options: ScopeOptions,
  ) {
    this.#judge = new Judge(new System(protocol, given))
    const { budgets } = this.#judge.system.cluster
    this.#sharesBound = hasEndlessTimer(this.#judge.system)
    this.#order = new ScopeOrder(this.#sharesBound ? withSharedBound(budgets) : budgets)
    this.#statesLeft = EXPLICIT_STATES_PER_STATE * options.states
    this.#workLeft = SYMBOLIC_WORK_PER_STATE * options.states
  }

  run(): ScopeProofs {
    if (this.#sharesBound && this.#prove(this.#order.whole, false))
      return { proved: this.#proved, next: undefined, facts: this.#facts }
    this.#climb(false, ({ expectedStates }) => expectedStates < Math.min(this.options.states, this.#statesLeft))
    // The two budgets pay for the same time, so what the explicit searches have proved leaves less for the others.
    if (this.#proved.length > 1) this.#workLeft /= 3
    this.#climb(true, () => this.#workLeft > this.#lastWork)
    const covers = (larger: ProvedScope & SmallerScope, scope: ProvedScope & SmallerScope): boolean =>
      larger !== scope &&
      isWithinScope(scope, larger) &&
      scope.properties.every((name) => larger.properties.includes(name))
    const proved = this.#proved
      .filter((scope) => !this.#proved.some((larger) => covers(larger, scope)))
      .sort((a, b) => b.properties.length - a.properties.length || b.states - a.states)
    // The size of a scope with an unlimited budget cannot be estimated from the counted ones.
    const baseOf = (scope: SmallerScope): ProvedScope | undefined =>
      this.#proved.findLast((smaller) => isWithinScope(smaller, scope))
    const next = this.#order.next().find((scope) => !scope.levels.includes(Infinity) && baseOf(scope) !== undefined)
    const isSymbolic = proved.some((each) => each.isSymbolic && each.states > SUGGESTED_STATES_MAX)
    const mayFinish = next !== undefined && (isSymbolic || next.expectedStates < SUGGESTED_STATES_MAX)
    const search = mayFinish ? { budgets: next.budgets, isSymbolic, properties: baseOf(next)!.properties } : undefined
    return { proved, next: search, facts: this.#facts }
  }

  #climb(isSymbolic: boolean, isAffordable: (scope: SmallerScope) => boolean): void {
    const tooLarge: SmallerScope[] = []
    const isOpen = (scope: SmallerScope): boolean =>
      isAffordable(scope) &&
      (this.#sharesBound || !this.#order.isDeclared(scope)) &&
      !tooLarge.some((failed) => isWithinScope(failed, scope))
    while (this.#facts.length === 0 && !this.options.shouldStop()) {
      const scope = this.#order.next().find(isOpen)
      if (scope === undefined) return
      if (!this.#prove(scope, isSymbolic)) tooLarge.push(scope)
    }
  }

  /** Returns whether the search finished. */
  #prove(scope: SmallerScope, isSymbolic: boolean): boolean {
    const report = catchModelError(() => this.#search(scope, isSymbolic))
    // Throws the error again if the declared scope has it too.
    if (report instanceof ModelError) replayEnabled(this.#judge.system, report.schedule)
    if (report instanceof ModelError || report.end !== 'complete') return false
    this.#accept(scope, report)
    return true
  }

  #search({ budgets }: SmallerScope, isSymbolic: boolean): SearchReport {
    const { states, shouldStop } = this.options
    const work = this.#workLeft
    const onWork = (spent: number): void => {
      this.#workLeft = work - spent
      this.#lastWork = spent
    }
    const common = { system: { ...this.given, faults: budgets }, reductions: { obsolete: true }, untilDecided: true }
    const search = isSymbolic
      ? symbolicSearchOf(this.protocol, this.properties, {
          ...common,
          budget: { work, excessVertices: EXCESS_VERTICES_PER_STATE * states, onWork },
        })
      : searchOf(this.protocol, this.properties, { ...common, limits: { states: Math.min(states, this.#statesLeft) } })
    try {
      const report = search.run(() => (shouldStop() ? 'stopped' : undefined))
      if (isSymbolic) this.#workLeft -= SETUP_STATES * SYMBOLIC_WORK_PER_STATE
      else this.#statesLeft -= SETUP_STATES + report.distinct + STATES_PER_CALL * report.handlerCalls
      if (report.failedAssertion) replayEnabled(this.#judge.system, report.failedAssertion.schedule)
      for (const [i, property] of this.properties.entries()) {
        if (isReachability(property)) continue
        const { length, isStalled, undecided } = report.findings[i]!
        if (isHistoryProperty(property)) this.#facts.push(...undecidedFacts(property, undecided))
        if (length !== undefined || isStalled)
          this.#confirm(property, search.counterexample(property.name, this.options))
      }
      return report
    } finally {
      search.release()
    }
  }

  /** A lower bound can violate a `finally` by itself, as when a client may no longer give up. Only the declared scope decides. */
  #confirm(property: AnyProperty, found: Trace): void {
    const judge = this.#judge
    const replayed = replayEnabled(judge.system, scheduleOfTrace(found))
    const run = confirmViolation(replayed, property, judge)
    const options = { ...this.options, seed: null, run: null }
    const isStalled = run === undefined && isQuiescenceProperty(property) && endsInStall(replayed, property, judge)
    const trace = isStalled
      ? stallTrace(replayed, property, options)
      : run &&
        shrunkTrace(run, property, judge, { ...this.options, origin: { seed: null, run: null, steps: run.length } })
    if (trace === undefined) return
    const fact = { property: property.name, source: 'search', trace, ...(run && { path: pathOf(run) }) } as const
    this.#facts.push(
      trace.verdict === 'unknown'
        ? { ...fact, type: 'stall', origin: {}, gap: noProgressVerdict(property) }
        : { ...fact, type: 'witness', verdict: 'invalid', origin: { searchedSteps: trace.steps.length } },
    )
  }

  #accept(scope: SmallerScope, report: SearchReport): void {
    const { distinct: states, declarations, order } = report
    const activity = report.activity!
    this.#order.add(scope, states)
    // The tests of the catalogue verify the declarations of a shipped protocol.
    if (!isShipped(this.protocol) && declarations.some(({ status }) => status === 'assumed')) return
    // "With 1 lost message" would overstate a search in which none was lost.
    if (!this.#order.eventsOf(scope).every((name) => activity.budgets.includes(name))) return
    const unexercised = findUnexercised(
      this.protocol,
      { ...this.given, faults: scope.budgets },
      { activity, isComplete: true, runs: 0 },
    )
    const verdicts = this.properties.map((property) => exhaustVerdictOf(property, report, 'holds', undefined))
    const witnesses = verdicts.filter(isReachability)
    const unreached = witnesses.flatMap(({ name, verdict }) => (verdict === 'valid' ? [] : name))
    // A suite's `sometimes` properties say what a meaningful run does.
    if (witnesses.length > 0 && unreached.length === witnesses.length) return
    const properties = withoutVacuousPasses(verdicts, unexercised).flatMap(({ name, kind, verdict, probedStates }) =>
      !isReachability({ kind }) && verdict === 'valid' && probedStates === undefined ? name : [],
    )
    if (properties.length > 0)
      this.#proved.push({ ...scope, states, properties, unreached, isSymbolic: order === 'symbolic' })
  }
}
