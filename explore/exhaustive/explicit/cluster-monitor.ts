/** Evaluates a cluster's properties in the engine. Results are memoised on the parts of the state that were read. */

import { Int32Vector } from '../../../kernel/base/integers/index.js'
import {
  classifyProperty,
  isQuiescenceProperty,
  isReachability,
  isStepProperty,
  type PropertyJudgedOn,
} from '../../../kernel/base/property-kinds/index.js'
import {
  type AnyView,
  isQuiescent,
  ModelError,
  mayBeQuiescent,
  protocolName,
  type State,
  viewOf,
} from '../../../kernel/index.js'
import { WAITS_PAST_HORIZON } from '../../../kernel/internal.js'
import { workOfReading } from '../../../kernel/run/extra-work/index.js'
import { NETWORK_BIT } from '../../../kernel/system/index.js'
import type { AnyProperty } from '../../../properties/kinds/index.js'
import type { ClusterRowModel } from '../../engine/cluster/model.js'
import { type RowAnswer, SEEN } from '../../engine/engine.js'
import { judgesExits, violatingExit } from '../../judging/constraint-exits.js'
import { VacuityDetector } from '../../judging/coverage/vacuity.js'
import type { Judge } from '../../judging/judge.js'
import { GeneralStepJudge, NodeStepJudge, type StepJudge } from '../../judging/steps/index.js'
import { awaitsAnswer, isUndoneByRotation } from '../../liveness/progress/index.js'
import {
  matchCode,
  NO_MATCH,
  NON_VACUOUS,
  PropertyMonitor,
  type PropertyProgress,
  type StopCondition,
} from './property-monitor.js'
import { isViolatingReaction, type StepWatch, watchAdapterSteps, watchSteps } from './step-monitor.js'

/** Pseudo-slot in a read set that stands for all in-flight messages. */
const NETWORK = -1

export class ClusterMonitor extends PropertyMonitor<AnyProperty> {
  readonly #vacuity: VacuityDetector
  readonly #networkReaders = new Set<AnyProperty>()
  /** The work of evaluating properties on large node states, in states of the search. */
  readingWork = 0
  /** Number of quiescent states. Counted only if there is a `finally` property. */
  quiescentStates = 0
  /** Indices of the states that only timers or recoveries keep from being quiescent. Collected likewise. */
  readonly resting = new Int32Vector()
  /** The history properties for which some state awaited an answer. The progress check decides those states. */
  readonly awaitingAnswers = new Set<AnyProperty>()

  constructor(
    readonly judge: Judge,
    override readonly model: ClusterRowModel,
    properties: readonly AnyProperty[],
    stopCondition: StopCondition = { past: [] },
    /** Without a progress check, a `finally` is evaluated only in states of the search, and in no later phase of a rotation. */
    private readonly skipsProgress = false,
  ) {
    super(model, properties, stopCondition)
    this.#vacuity = new VacuityDetector(judge.system, properties)
    this.#watchReactions()
    this.#watchChanges()
    this.#watchQuiescence()
    this.watch()
  }

  /** Whether a property has read `inFlight` in any state so far. */
  readsNetwork(property: AnyProperty): boolean {
    if (isStepProperty(property))
      return this.progresses.find((each) => each.property === property)!.stepWatch?.readsNetwork === true
    if (!isQuiescenceProperty(property)) return this.#networkReaders.has(property)
    return this.judge.memosOf(property).some(({ everRead }) => (everRead & NETWORK_BIT) !== 0)
  }

  protected functionsOf(tally: PropertyProgress<AnyProperty>): readonly (() => RowAnswer)[] {
    const { judge, model } = this
    if (!judgesExits(judge, tally.property)) return this.#ownFunctionsOf(tally)
    // As in a run, a state of a machine's adapter also answers for the steps that leave the constraint.
    const leavesWithViolation = (): RowAnswer => ({
      answer: matchCode(violatingExit(judge, tally.property, model.state()) !== undefined),
      read: model.readsOf(0),
    })
    return [...this.#ownFunctionsOf(tally), leavesWithViolation]
  }

  #ownFunctionsOf(tally: PropertyProgress<AnyProperty>): readonly (() => RowAnswer)[] {
    const { judgedOn, property } = classifyProperty(tally.property)
    switch (judgedOn) {
      case 'states': {
        const wanted = isReachability(property)
        return this.judge
          .memosOf(property)
          .map(({ compute }) => this.#stateFunction(property, (view) => matchCode((compute(view) === true) === wanted)))
      }
      case 'histories':
        return [this.#historyFunction(tally, property.checker)]
      // These have watches of their own, or are judged on the finished graph.
      case 'quiescent-states':
      case 'steps':
      case 'behaviours':
        return []
    }
  }

  /** Creates the judges of the step properties. Those of per-node rules see each reaction once. */
  #watchReactions(): void {
    const { judge, model } = this
    for (const progress of this.progresses)
      if (isStepProperty(progress.property)) progress.judge = judge.stepsOf(progress.property).judge
    model.identifiesEvents = this.progresses.some((each) => each.judge instanceof GeneralStepJudge)
    const perNode = this.progresses.filter((each) => each.judge instanceof NodeStepJudge)
    if (perNode.length === 0) return
    const violatedBy = (reaction: number) =>
      perNode.filter((each) => isViolatingReaction(judge.system, each.judge as NodeStepJudge, reaction))
    model.isFlagged = (reaction) => violatedBy(reaction).length > 0
    model.onFlagged = (reaction, state) => {
      for (const progress of violatedBy(reaction)) this.decideByStep(progress, state, true)
    }
  }

  protected violatesInitially(judge: StepJudge): boolean {
    return this.judge.stepsOf(judge.property).initialAnswer(this.judge.system.initial) !== true
  }

  protected watchSteps(judge: StepJudge, seen: (state: number) => void): StepWatch | undefined {
    const steps = this.judge.stepsOf(judge.property)
    if (steps.plain !== undefined) return watchAdapterSteps(this.model, steps, seen)
    if (judge instanceof NodeStepJudge) return undefined
    const { system } = steps
    return watchSteps(this.model, judge, seen, system.cluster.leaps?.size ? system : undefined)
  }

  /** Wraps a function of a view as an engine function, which also reports the parts of the row that it read. */
  #stateFunction(property: AnyProperty, compute: (view: AnyView) => number): () => RowAnswer {
    const { judge, model } = this
    const slots = new Set<number>()
    let view: AnyView | undefined
    return () => {
      slots.clear()
      // `state()` reuses its buffer, so one view serves all states.
      const state = model.state()
      view ??= viewOf(judge.system, state, (slot) => slots.add(slot))
      const answer = compute(view)
      if (slots.has(NETWORK)) this.#networkReaders.add(property)
      this.#payForReading(property, state, slots)
      return { answer, read: [...slots].flatMap((slot) => model.readsOf(slot)) }
    }
  }

  #payForReading({ name }: AnyProperty, state: State, slots: ReadonlySet<number>): void {
    const { cluster, locals } = this.judge.system
    // Most protocols have no large value, and their calls need no further look.
    if (locals.parts.sizeWork === 0) return
    const nodes = [...slots].filter((slot) => slot >= 0 && slot < cluster.nodes.length)
    this.readingWork += workOfReading(
      nodes.map((node) => locals.stateOf(state[node]!)),
      cluster.guards.propertyScope(name).reads!,
    )
  }

  #historyFunction(
    tally: PropertyProgress<AnyProperty>,
    checker: PropertyJudgedOn<AnyProperty, 'histories'>['checker'],
  ): () => RowAnswer {
    const { judge, model } = this
    return () => {
      const result = judge.verdict(checker, model.state())
      if (awaitsAnswer(result)) this.awaitingAnswers.add(tally.property)
      else if (result.verdict === 'unknown') tally.undecided ??= result.reason
      if (result.verdict === 'valid') tally.vacuous ??= result.vacuous
      const isNonVacuous = result.verdict === 'valid' && result.vacuous === undefined
      const answer = result.verdict === 'invalid' ? SEEN : isNonVacuous ? NON_VACUOUS : NO_MATCH
      return { answer, read: model.readsOf(judge.system.at.history) }
    }
  }

  /** Watches for quiescent states. The clients and the inboxes rule out most states before the full test runs. */
  #watchQuiescence(): void {
    const tallies = this.progresses.filter(({ property }) => isQuiescenceProperty(property))
    if (tallies.length === 0) return
    const { judge, model } = this
    const { cluster, obsolete } = judge.system
    const { clients, inboxes } = model.quiescenceReads
    const ignored = tallies.map(({ property }) => judge.ignoredTimersOf(property))
    const mayLinger = cluster.keepsIgnored || (obsolete.isDeclared && !model.dropsDead)
    const passesFilter = (): RowAnswer => {
      if (!model.clientsMayBeQuiescent()) return { answer: NO_MATCH, read: [clients] }
      const state = model.state()
      if (mayLinger || state.length === judge.system.at.network)
        return { answer: SEEN, read: [clients, ...(mayLinger ? [] : inboxes)] }
      const receivers = judge.system.inFlight(state).map((envelope) => judge.system.messages.receiverOf(envelope))
      return { answer: NO_MATCH, read: [clients, ...inboxes.slice(0, Math.min(...receivers) + 1)] }
    }
    const seen = (index: number): boolean => {
      const state = model.state()
      if (!mayBeQuiescent(judge.system, state)) return false
      const isAtRest = isQuiescent(judge.system, state)
      if (isAtRest) this.quiescentStates++
      let needsProbe = !isAtRest
      for (const [i, tally] of tallies.entries()) {
        if (tally.index !== undefined) continue
        if (!isAtRest && !(ignored[i]!.length > 0 && isQuiescent(judge.system, state, ignored[i]))) continue
        if (judge.awaitsTime(state, tally.property)) {
          needsProbe = true
          tally.vacuous = WAITS_PAST_HORIZON
          continue
        }
        tally.quiescentStates++
        if (judge.answer(tally.property, state) !== true) this.decide(tally, index)
        else tally.undecided ??= judge.undecidedReasonOf(tally.property)
        needsProbe ||= !this.skipsProgress && isUndoneByRotation(judge, state, tally.property)
      }
      if (needsProbe) this.resting.push(index)
      return this.canStop
    }
    // Testing quiescence runs handlers.
    const intern = (): void => {
      const state = model.state()
      if (isQuiescent(judge.system, state)) return
      for (const timers of ignored) if (timers.length > 0) isQuiescent(judge.system, state, timers)
    }
    model.engine.watch({ functions: [passesFilter], seen, intern, impure: () => this.impure() })
  }

  /** Watches for the first state in which each part differs from its initial value, for vacuity detection. */
  #watchChanges(): void {
    const { judge, model } = this
    const { system } = judge
    let first: readonly number[] | undefined
    const parts = [
      NETWORK,
      ...system.cluster.nodes.keys(),
      system.at.history,
      ...(system.at.time < 0 ? [] : [system.at.time]),
    ]
    const isChanged = (part: number, state: readonly number[]) => {
      first ??= [...state]
      if (part !== NETWORK) return state[part] !== first[part]
      return state.slice(system.at.network).join() !== first.slice(system.at.network).join()
    }
    for (const part of parts) {
      const functions = [() => ({ answer: matchCode(isChanged(part, model.state())), read: model.readsOf(part) })]
      const seen = (): boolean => {
        this.#vacuity.add({ states: [first!, model.state()] })
        model.engine.wasm.endWatch(number)
        return false
      }
      const number = model.engine.watch({ functions, seen, impure: () => this.impure() })
    }
  }

  protected thrown(property: AnyProperty): string | undefined {
    return isReachability(property) || isStepProperty(property)
      ? undefined
      : this.judge.thrown(property, this.model.state())
  }

  protected impure(): ModelError {
    const name = protocolName(this.judge.system.cluster.protocol)
    return new ModelError(name, 'a property is impure: it read different parts of equal states')
  }

  protected vacuityReason(property: AnyProperty): string | undefined {
    return this.#vacuity.reasonFor(property)
  }
}
