/** Checks the safety and reachability properties on each set of states that the search reaches, and counts the states. */

import type { CheckResult } from '../../../checkers/index.js'
import {
  classifyProperty,
  isHistoryProperty,
  isInvariant,
  isQuiescenceProperty,
  isReachability,
} from '../../../kernel/base/property-kinds/index.js'
import { type AnyView, BUDGETS, catchModelError, ModelError, type State } from '../../../kernel/index.js'
import { WAITS_PAST_HORIZON } from '../../../kernel/internal.js'
import type { BudgetName } from '../../../kernel/system/index.js'
import type { AnyProperty } from '../../../properties/kinds/index.js'
import { VacuityDetector } from '../../judging/coverage/vacuity.js'
import type { Judge } from '../../judging/judge.js'
import { awaitsAnswer } from '../../liveness/progress/index.js'
import type { StateFinding } from '../explicit/property-monitor.js'
import { LETTER } from './alphabet.js'
import type { StateContext } from './contexts.js'
import { NO_WORDS, type WordSet } from './diagram/index.js'
import { PredicateSearch } from './predicate-search.js'
import type { PartSelection } from './projector.js'
import { QuiescenceFilter } from './quiescence.js'
import type { SymbolicSpace } from './space.js'

/** A state that violates a property, or satisfies it if it is a `sometimes`. */
export interface DecidingState {
  readonly property: AnyProperty
  readonly state: State
}

interface WatchedProperty {
  readonly property: AnyProperty
  /** A state decides the property if any of these finds it. */
  readonly searches: readonly PredicateSearch[]
  /** Of a `finally` that ignores timers, or may wait for a clock: its quiescent states, and by context id how many are counted. */
  readonly own?: { readonly quiescence: QuiescenceFilter; readonly counted: number[] }
  nonVacuousStates: number
  undecided?: string
  vacuous?: string
}

export class SymbolicMonitor {
  /** States checked so far. */
  states = 0
  /** Quiescent states, counted while a `finally` property is undecided. */
  quiescentStates = 0
  readonly budgetsSpent: Record<string, number>
  /** The finite budgets that some state has used. */
  readonly budgetsDecremented = new Set<BudgetName>()
  /** The history properties for which some state awaited an answer. The progress check decides those states. */
  readonly awaitingAnswers = new Set<AnyProperty>()
  readonly #watched: readonly WatchedProperty[]
  /** The undecided properties. */
  #open: readonly WatchedProperty[]
  readonly #quiescence: QuiescenceFilter
  readonly #vacuity: VacuityDetector
  /** By context id: the states and the quiescent states that are already counted. */
  readonly #countedStates: number[] = []
  readonly #countedQuiescent: number[] = []
  readonly #budgets: readonly { readonly name: BudgetName; readonly slot: number }[]
  #mayBeVacuous = true
  /** The nodes, and the network, that have had only their initial value so far. */
  #constantParts: readonly PartSelection[]

  constructor(
    readonly space: SymbolicSpace,
    readonly judge: Judge,
    properties: readonly AnyProperty[],
  ) {
    const { system, projector } = space
    this.#quiescence = new QuiescenceFilter(space)
    this.#watched = properties.map((property) => {
      const ignored = judge.ignoredTimersOf(property)
      const quiescence = ignored.length > 0 ? new QuiescenceFilter(space, ignored) : this.#quiescence
      const mayWait = isQuiescenceProperty(property) && system.cluster.clock !== null
      const own = (ignored.length > 0 || mayWait) && { own: { quiescence, counted: [] } }
      return { property, searches: this.#searchesFor(property), nonVacuousStates: 0, ...own }
    })
    this.#open = this.#watched
    this.#vacuity = new VacuityDetector(system, properties)
    const nodes = system.cluster.nodes.map((_, node) => projector.select([node]))
    this.#constantParts = [...nodes, projector.select([], LETTER.message)]
    this.#budgets = BUDGETS.map((name) => ({ name, slot: system.at.budgets[name] })).filter(({ slot }) => slot >= 0)
    this.budgetsSpent = Object.fromEntries(this.#budgets.map(({ name }) => [name, 0]))
  }

  /** Checks the words of a context, which may have been checked before when they were fewer. */
  check(context: StateContext): DecidingState[] {
    const { sets } = this.space
    const { id, state, words } = context
    const needsQuiescence = this.#open.some(({ property }) => isQuiescenceProperty(property))
    const quiescent = needsQuiescence ? this.#quiescence.of(context) : NO_WORDS
    while (this.#countedStates.length <= id) {
      this.#countedStates.push(0)
      this.#countedQuiescent.push(0)
    }
    const newStates = sets.count(words) - this.#countedStates[id]!
    const newQuiescent = Math.max(0, sets.count(quiescent) - this.#countedQuiescent[id]!)
    this.#noteChanges(context)
    const deciding: DecidingState[] = []
    for (const watched of this.#open) {
      const { property, own } = watched
      const isOfQuiescence = isQuiescenceProperty(property)
      const result = isHistoryProperty(property)
        ? catchModelError(() => this.judge.verdict(property.checker, state))
        : undefined
      if (result instanceof ModelError) {
        deciding.push({ property, state: this.space.stateOf(context, sets.firstWord(words)) })
        continue
      }
      const judged = isOfQuiescence
        ? this.#withoutWaiting(watched, context, own?.quiescence.of(context) ?? quiescent)
        : words
      const word = this.#decide(watched, result, context, judged)
      const couldViolate = result ? result.verdict === 'valid' && result.vacuous === undefined : isInvariant(property)
      if (own !== undefined) {
        watched.nonVacuousStates += sets.count(judged) - (own.counted[id] ?? 0)
        own.counted[id] = sets.count(judged)
      } else if (isOfQuiescence || couldViolate) watched.nonVacuousStates += isOfQuiescence ? newQuiescent : newStates
      if (word !== undefined) deciding.push({ property, state: this.space.stateOf(context, word) })
    }
    this.#countedStates[id]! += newStates
    this.#countedQuiescent[id]! += newQuiescent
    this.states += newStates
    this.quiescentStates += newQuiescent
    for (const { name, slot } of this.#budgets) {
      if (state[slot] === 0) this.budgetsSpent[name]! += newStates
      if (newStates > 0 && state[slot]! < this.space.system.initial[slot]!) this.budgetsDecremented.add(name)
    }
    if (deciding.length > 0)
      this.#open = this.#open.filter(({ property }) => !deciding.some((found) => found.property === property))
    return deciding
  }

  /** A superset of the context's states in which only timers are left. */
  restingOf(context: StateContext): WordSet {
    return this.#quiescence.restingOf(context)
  }

  /** The undecided properties that have read `inFlight`. */
  networkReaders(): AnyProperty[] {
    const isReader = ({ searches }: WatchedProperty) => searches.some((each) => each.hasReadNetwork)
    return this.#open.filter(isReader).map(({ property }) => property)
  }

  findings(): StateFinding[] {
    return this.#watched.map(({ property, nonVacuousStates, undecided, vacuous }) => {
      const constant = this.#vacuity.reasonFor(property)
      const why = constant ?? vacuous
      return {
        property: property.name,
        nonVacuousStates: constant === undefined ? nonVacuousStates : 0,
        ...(undecided === undefined ? {} : { undecided }),
        ...(why === undefined ? {} : { vacuous: why }),
      }
    })
  }

  #searchesFor(property: AnyProperty): PredicateSearch[] {
    switch (classifyProperty(property).judgedOn) {
      case 'states':
      case 'quiescent-states':
        return this.#predicateSearches(property)
      // A history is part of the context, steps have a monitor of their own, and the search refuses liveness.
      case 'histories':
      case 'steps':
      case 'behaviours':
        return []
    }
  }

  #predicateSearches(property: AnyProperty): PredicateSearch[] {
    const parts = this.judge.memosOf(property).map(({ compute }) => compute)
    // Any part can violate a property, but only all of them together satisfy it.
    const predicates = isReachability(property)
      ? [(view: AnyView) => parts.every((part) => part(view) === true)]
      : parts.map((part) => (view: AnyView) => part(view) !== true)
    // A state in which the property is refused counts as found. Its replay raises the error again, with the steps to it.
    return predicates.map(
      (predicate) => new PredicateSearch(this.space, (view) => catchModelError(() => predicate(view)) !== false),
    )
  }

  /** Removes the quiescent states in which a `finally` waits for a later time. They are listed only if there is one. */
  #withoutWaiting(watched: WatchedProperty, context: StateContext, quiescent: WordSet): WordSet {
    const { space, judge } = this
    const { sets } = space
    if (space.system.cluster.clock === null) return quiescent
    const isWaiting = (word: readonly number[]): boolean =>
      catchModelError(() => judge.awaitsTime(space.stateOf(context, word), watched.property)) === true
    const violating = this.#decide(watched, undefined, context, quiescent)
    if (violating === undefined || !isWaiting(violating)) return quiescent
    watched.vacuous = WAITS_PAST_HORIZON
    let waiting = NO_WORDS
    sets.someWord(quiescent, (word) => {
      sets.countWork()
      if (isWaiting(word)) waiting = sets.union(waiting, sets.singleton(word))
      return false
    })
    return sets.minus(quiescent, waiting)
  }

  /** `result` is the verdict of a history property. */
  #decide(
    watched: WatchedProperty,
    result: CheckResult | undefined,
    context: StateContext,
    words: WordSet,
  ): readonly number[] | undefined {
    if (result?.verdict === 'invalid') return this.space.sets.firstWord(words)
    if (result !== undefined && awaitsAnswer(result)) this.awaitingAnswers.add(watched.property)
    else if (result?.verdict === 'unknown') watched.undecided ??= result.reason
    if (result?.verdict === 'valid' && result.vacuous !== undefined) watched.vacuous ??= result.vacuous
    for (const search of watched.searches) {
      const word = search.find(context, words)
      if (word !== undefined) return word
    }
    return undefined
  }

  /** Shows the vacuity detector one state for each part that differs from the initial state. */
  #noteChanges(context: StateContext): void {
    this.#mayBeVacuous &&= this.#watched.some(({ property }) => this.#vacuity.reasonFor(property) !== undefined)
    if (!this.#mayBeVacuous) return
    const { sets, projector, contexts, alphabet, system, options } = this.space
    const isKept = (word: number, slot: number): boolean =>
      slot < system.at.network || !options.dropsObsolete || !system.obsolete.isDeadIn(system.initial, word)
    const initialWord = alphabet.encode(system.initial.filter(isKept))
    const first = this.space.stateOf(contexts.all[0]!, initialWord)
    const initial = sets.singleton(initialWord)
    this.#vacuity.add({ states: [first, this.space.stateOf(context, initialWord)] })
    this.#constantParts = this.#constantParts.filter((part) => {
      const others = sets.minus(projector.project(context.words, part), projector.project(initial, part))
      if (others === NO_WORDS) return true
      const word = projector.complete(context.words, part, sets.firstWord(others))
      this.#vacuity.add({ states: [first, this.space.stateOf(context, word)] })
      return false
    })
  }
}
