/**
 * Evaluates properties on the states and runs of one system. Random runs, shrinking and replay all ask a `Judge`, so
 * they agree on what a violation is.
 *
 * Most steps change only one node, and most predicates read only a part of the state. So the answer of a predicate is
 * cached by the parts that it read (`Memoised`), and that of a history checker by the id of the history. This is sound
 * only for pure predicates, which is why they run under guards.
 */

import type { History } from '../../checkers/history/index.js'
import type { CheckResult, HistoryChecker } from '../../checkers/index.js'
import { asOwnHistory, findResultProblem, judgesWholeHistories } from '../../checkers/internal.js'
import { suggestName } from '../../kernel/base/index.js'
import {
  classifyProperty,
  isHistoryProperty,
  isQuiescenceProperty,
  isReachability,
  isStepProperty,
} from '../../kernel/base/property-kinds/index.js'
import { declarationOf, findUserCaller, locationSuffix, makeWarning, runGuarded } from '../../kernel/guards/index.js'
import {
  type AnyView,
  catchModelError,
  isQuiescent,
  isShipped,
  KernelBug,
  Memoised,
  ModelError,
  mayBeQuiescent,
  predicateOf,
  type Run,
  type State,
  type System,
  viewOf,
} from '../../kernel/index.js'
import { needsIdleProbe, ticksUntilWork } from '../../kernel/internal.js'
import { messageWithLine } from '../../kernel/system/index.js'
import { describeNonBoolean, describeValue } from '../../kernel/value/index.js'
import type { AnyStepProperty } from '../../properties/internal.js'
import type { AnyProperty } from '../../properties/kinds/index.js'
import { firstViolatingExit, violatingExit } from './constraint-exits.js'
import { withChangeDetection } from './held-answers.js'
import { PredicatesInLeaps } from './predicates-in-leaps.js'
import { ExplainedSteps } from './steps/index.js'
import { FULL_EFFORT, type LeapEffort } from './tick-by-tick.js'

/** `true`, `false`, or the message of an exception, which counts as a violation. */
export type PropertyAnswer = boolean | string

/** Number of configurations that a history checker may visit before it returns `unknown`. */
const CONFIGURATIONS_MAX = 200_000

export class Judge {
  readonly #answers = new Map<AnyProperty, readonly Memoised<PropertyAnswer>[]>()
  readonly #steps = new Map<AnyProperty, ExplainedSteps>()
  readonly #verdicts = new Map<HistoryChecker, Map<number, CheckResult>>()
  readonly #ignoredTimers = new Map<AnyProperty, readonly string[]>()
  readonly #quiescent = new Map<string, boolean>()
  /** The cached answers of `awaitsTime`. */
  readonly #waiting = new Map<string, boolean>()
  /** The last history checked. Passing the same array to each checker lets them share work on it. */
  #lastHistory: { readonly id: number; readonly events: History } | undefined

  readonly leaps: PredicatesInLeaps = new PredicatesInLeaps(this)

  constructor(
    readonly system: System,
    readonly leapEffort: LeapEffort = FULL_EFFORT,
  ) {}

  /**
   * Returns the index of the first state that violates the property, itself or by a step out of a machine's constraint. A
   * violation within a leap counts for the state after it. A `ModelError` carries its schedule.
   */
  failsAt(run: Run, property: AnyProperty): number | undefined {
    try {
      const own = this.#firstViolation(run, property)
      return firstViolatingExit(this, run, property, own) ?? own
    } catch (error) {
      throw this.#blame(error, run, property)
    }
  }

  /**
   * Gives an error of the property the schedule that reproduces it: the steps up to the first state in which it is
   * raised.
   */
  #blame(error: unknown, run: Run, property: AnyProperty): unknown {
    if (!(error instanceof ModelError) || error.schedule.length > 0) return error
    for (const [index, state] of run.states.entries()) {
      const first = catchModelError(() => [
        this.#evaluateAt(run, index, property),
        violatingExit(this, property, state),
      ])
      if (first instanceof ModelError) return run.prefix(index).blame(first)
    }
    return run.blame(error)
  }

  #evaluateAt(run: Run, index: number, given: AnyProperty): PropertyAnswer | object | undefined {
    const { judgedOn, property } = classifyProperty(given)
    const state = run.states[index]!
    switch (judgedOn) {
      case 'states':
      case 'behaviours':
        return this.answer(property, state)
      case 'quiescent-states':
        return this.isQuiescent(state, property) && this.answer(property, state)
      case 'histories':
        return this.verdict(property.checker, state)
      case 'steps':
        return this.stepsOf(property).firstViolation(run.prefix(index))
    }
  }

  #firstViolation(run: Run, given: AnyProperty): number | undefined {
    const { judgedOn, property } = classifyProperty(given)
    switch (judgedOn) {
      case 'states': {
        if (isReachability(property)) return undefined
        let first: number | undefined
        for (const memo of this.memosOf(property)) {
          const found = memo.firstIndex(run, isFailure)
          if (found >= 0 && (first === undefined || found < first)) first = found
        }
        return this.leaps.firstIndex(run, property, first)
      }
      case 'quiescent-states': {
        const violates = (state: State): boolean =>
          !this.holdsUnprobed(state, property) &&
          this.isQuiescent(state, property) &&
          this.answer(property, state) !== true
        return this.leaps.firstIndex(run, property, firstIndex(run, violates))
      }
      case 'histories': {
        // If the checker allows it, a run whose last history is not invalid is accepted without checking the earlier
        // ones.
        if (!needsEveryPrefix(property.checker) && this.verdict(property.checker, run.last).verdict !== 'invalid')
          return undefined
        return firstIndex(run, (state) => this.verdict(property.checker, state).verdict === 'invalid')
      }
      case 'steps':
        return this.stepsOf(property).firstViolation(run)?.length
      case 'behaviours':
        // Only an infinite run can violate it (see `lassoFlaw`).
        return undefined
    }
  }

  /**
   * A shortcut for simulated programs. Whether their states are quiescent can depend on the idle probe, which tries out
   * their timers, and is slow. If a `finally` holds in such a state anyway, the answer cannot matter, and this returns
   * true.
   */
  holdsUnprobed(state: State, property: AnyProperty): boolean {
    const { system } = this
    return (
      system.cluster.protocol.definition.runtime !== undefined &&
      needsIdleProbe(system, state, this.ignoredTimersOf(property)) &&
      this.answer(property, state) === true
    )
  }

  reaches(run: Run, property: AnyProperty): boolean {
    return this.reachedAt(run, property) !== undefined
  }

  /** The index of the first state that satisfies a `sometimes`. */
  reachedAt(run: Run, property: AnyProperty): number | undefined {
    try {
      return this.leaps.firstIndex(run, property, this.#firstWitness(run, property))
    } catch (error) {
      throw this.#blame(error, run, property)
    }
  }

  #firstWitness(run: Run, property: AnyProperty): number | undefined {
    const memos = this.memosOf(property)
    // All conjuncts must hold in the same state.
    if (memos.length > 1) return firstIndex(run, (state) => conjunction(memos, state) === true)
    const index = memos[0]!.firstIndex(run, (answer) => answer === true)
    return index < 0 ? undefined : index
  }

  answer(property: AnyProperty, state: State): PropertyAnswer {
    return conjunction(this.memosOf(property), state)
  }

  /** A predicate that cannot judge a state answers `true`, and records why. Returns that reason, if there is one. */
  undecidedReasonOf({ name }: AnyProperty): string | undefined {
    return this.system.cluster.guards.reservations.get(name)?.undecided
  }

  thrown(property: AnyProperty, state: State): string | undefined {
    if (isHistoryProperty(property)) return undefined
    const answer = this.answer(property, state)
    return typeof answer === 'string' ? answer : undefined
  }

  /** The message of the exception by which the property is violated after `length` steps of the run, if it threw. */
  thrownAt(run: Run, length: number, property: AnyProperty): string | undefined {
    if (isHistoryProperty(property)) return undefined
    const state = this.leaps.untilDecidingTick(run.prefix(length), property).last
    const own = isStepProperty(property)
      ? (this.stepsOf(property).firstViolation(run.prefix(length))?.answer ?? true)
      : this.answer(property, state)
    const answer = own === true ? violatingExit(this, property, state)?.answer : own
    return typeof answer === 'string' ? answer : undefined
  }

  stepsOf(property: AnyStepProperty): ExplainedSteps {
    const steps = this.#steps.get(property) ?? new ExplainedSteps(this.system, property, this.leapEffort)
    this.#steps.set(property, steps)
    return steps
  }

  /**
   * The cached forms of the property's predicate. One that is a conjunction, such as a condition on each node, gets a
   * cache for each conjunct, so that a step evaluates only those whose inputs have changed.
   */
  memosOf(property: AnyProperty): readonly Memoised<PropertyAnswer>[] {
    let memos = this.#answers.get(property)
    if (!memos) {
      if (isStepProperty(property)) throw new KernelBug(`'${property.name}' is judged on steps, not on a state`)
      if (isHistoryProperty(property)) throw new Error('a history property is judged by its checker')
      const { holds } = property
      const { ids } = viewOf(this.system, this.system.initial)
      memos = (holds.parts?.(ids) ?? [holds]).map(
        (part) => new Memoised(this.system, withChangeDetection(this.system, property, this.#guard(property, part))),
      )
      this.#answers.set(property, memos)
    }
    return memos
  }

  /**
   * Wraps a predicate in the guards that detect impure code and common slips. An exception normally counts as a
   * violation. For a `sometimes` it only means that the state does not satisfy it, so there it is also reported as a
   * warning.
   */
  #guard(property: AnyProperty, part: (view: AnyView) => boolean): (view: AnyView) => PropertyAnswer {
    // Slips are looked for only in code that the user can edit.
    const scope = this.system.cluster.guards.propertyScope(property.name, isShipped(predicateOf(property)))
    scope.isLemma ||= property.lemma === true
    return (view) => {
      const answer = runGuarded(scope, evaluate, [part, view]) as PropertyAnswer
      const location = typeof answer === 'string' && isReachability(property) && declarationOf(property)?.location
      if (location)
        scope.diagnostics.warn(
          makeWarning(
            'throwing-predicate',
            `property '${property.name}' counts as not reached where ${answer}`,
            location,
          ),
        )
      return answer
    }
  }

  /** The checker's result for the history of this state. Each history is checked only once. */
  verdict(checker: HistoryChecker, state: State): CheckResult {
    const id = state[this.system.at.history]!
    let verdicts = this.#verdicts.get(checker)
    if (!verdicts) {
      verdicts = new Map()
      this.#verdicts.set(checker, verdicts)
    }
    const known = verdicts.get(id)
    if (known) return known
    if (this.#lastHistory?.id !== id)
      this.#lastHistory = { id, events: asOwnHistory(this.system.histories.eventsOf(id)) }
    const result = this.#check(checker, this.#lastHistory.events)
    const problem = findResultProblem(checker.name, result)
    if (problem !== undefined) throw new ModelError(this.system.cluster.guards.model, problem)
    const vacuous = result.verdict === 'valid' ? result.vacuousInSearch : undefined
    const counted = vacuous === undefined ? result : { ...result, vacuous }
    verdicts.set(id, counted)
    return counted
  }

  #check(checker: HistoryChecker, events: History): CheckResult {
    try {
      return checker.check(events, { configurations: CONFIGURATIONS_MAX })
    } catch (error) {
      const location = error instanceof Error && error.name !== 'HistoryError' && findUserCaller(error)
      if (!location) throw error
      const problem = `the history checker threw: ${error.message}${locationSuffix(location)}`
      throw new ModelError(this.system.cluster.guards.model, problem, { cause: error })
    }
  }

  /** The timers that do not keep a state from being quiescent for this property. */
  ignoredTimersOf(property: AnyProperty | undefined): readonly string[] {
    if (property === undefined || !isQuiescenceProperty(property) || property.ignoredTimers === undefined) return []
    const { name, ignoredTimers } = property
    return this.#ignoredTimers.getOrInsertComputed(property, () => {
      const { config, timers } = this.system.cluster
      const given: unknown = typeof ignoredTimers === 'function' ? ignoredTimers(config as never) : ignoredTimers
      const refuse = (problem: string) =>
        new ModelError(
          `property '${name}'`,
          `ignoredTimers: ${problem}${locationSuffix(declarationOf(property)?.location)}`,
        )
      if (!Array.isArray(given)) throw refuse(`expected an array of timer names, got ${describeValue(given)}`)
      for (const timer of given)
        if (!timers.names.includes(timer))
          throw refuse(`no timer is named ${describeValue(timer)}; ${suggestName(String(timer), timers.names)}`)
      return given
    })
  }

  /**
   * Whether the state is quiescent. Given a `finally`, whether that property is judged here: its ignored timers do not
   * count, and a state in which it `awaitsTime` is excluded.
   */
  isQuiescent(state: State, property?: AnyProperty): boolean {
    return this.#isQuiescentNow(state, property) && !(property !== undefined && this.awaitsTime(state, property))
  }

  /**
   * Whether a `finally` is false in this state, while some node has work that becomes due at a later time. That work
   * may still make it true, so the state is no violation by itself. The probe for stalls decides it, by letting time go
   * on.
   */
  awaitsTime(state: State, property: AnyProperty): boolean {
    const { system } = this
    if (system.cluster.clock === null || !isQuiescenceProperty(property) || this.answer(property, state) === true)
      return false
    const ignored = this.ignoredTimersOf(property)
    return this.#waiting.getOrInsertComputed(
      `${state.join()} ${ignored}`,
      () => ticksUntilWork(system, state, ignored) !== undefined,
    )
  }

  #isQuiescentNow(state: State, property: AnyProperty | undefined): boolean {
    // On a network that keeps messages, building the cache key costs more than the test.
    if (this.system.cluster.keepsIgnored) return isQuiescent(this.system, state, this.ignoredTimersOf(property))
    if (!mayBeQuiescent(this.system, state)) return false
    const ignored = this.ignoredTimersOf(property)
    const key = `${state.join()} ${ignored}`
    const known = this.#quiescent.get(key)
    if (known !== undefined) return known
    const quiescent = isQuiescent(this.system, state, ignored)
    this.#quiescent.set(key, quiescent)
    return quiescent
  }
}

const isFailure = (answer: PropertyAnswer): boolean => answer !== true

/** Returns the first result that is not `true`, or `true`. */
function conjunction(memos: readonly Memoised<PropertyAnswer>[], state: State): PropertyAnswer {
  for (const memo of memos) {
    const answer = memo.of(state)
    if (answer !== true) return answer
  }
  return true
}

function evaluate(holds: (view: AnyView) => boolean, view: AnyView): PropertyAnswer {
  try {
    const answer: unknown = holds(view)
    return typeof answer === 'boolean' ? answer : describeNonBoolean(answer)
  } catch (error) {
    return `the property threw: ${messageWithLine(error)}`
  }
}

export function firstIndex(run: Run, test: (state: State) => boolean): number | undefined {
  const index = run.states.findIndex(test)
  return index < 0 ? undefined : index
}

/** Whether runs must show the checker each of their histories, and not only the last. */
export const needsEveryPrefix = (checker: HistoryChecker): boolean =>
  // The catalogue's own checkers reject every extension of a history that they reject. An edited copy may not.
  !judgesWholeHistories(checker) && !isShipped(checker)
