/**
 * Direct runs of a protocol: random runs that call its handlers and observers without caches, on the very values that earlier calls
 * returned. Each call is compared with the memoised result that searches use, and a difference is a *divergence*.
 *
 * A run keeps each state in two forms (`ClusterValues`): as the user's code returned it, and as the kernel stores it. The kernel chooses
 * the events and applies the effects of the direct calls, so both forms describe the same state, even after a divergence.
 */
import { wideWorkOf } from '../../kernel/base/index.js'
import { classifyProperty } from '../../kernel/base/property-kinds/index.js'
import {
  type AnyProtocol,
  isQuiescent,
  kindOf,
  operandOf,
  Run,
  System,
  type SystemOptions,
  viewOf,
} from '../../kernel/index.js'
import { findLaterTick, isStoppedObserver, locateHandler, Transition, ticksUntilWork } from '../../kernel/internal.js'
import { WorkMeter } from '../../kernel/run/extra-work/index.js'
import {
  entryOf,
  type Handler,
  KINDS,
  type Reaction,
  STIMULUS,
  stepEventKey,
  stepEventOf,
  stimulusKind,
  stimulusOperand,
} from '../../kernel/system/index.js'
import { TIME_MAX } from '../../kernel/system/time/index.js'
import { isSame } from '../../kernel/value/index.js'
import { instancesOf } from '../../properties/internal.js'
import type { AnyProperty } from '../../properties/kinds/index.js'
import { Judge } from '../judging/judge.js'
import { NodeStepJudge } from '../judging/steps/index.js'
import { type RandomSource, schedulerDefault } from '../walks/schedulers/index.js'
import { ClusterValues } from './cluster-values.js'
import {
  type Agreement,
  type AnswerPair,
  AS_RETURNED,
  DirectFailure,
  type DirectModel,
  type DirectStep,
  type DivergentCall,
  returnsTrue,
  type ValueForm,
} from './direct-model.js'
import { evaluateStep, type ViewedStep } from './evaluations.js'
import { ProtocolCalls } from './protocol-calls.js'

type PredicateProperty = Extract<AnyProperty, { readonly holds: unknown }>

/** The state after a step, and the first call of that step whose result differed from the memoised one. */
interface StepResult {
  readonly values: ClusterValues
  readonly divergence?: DivergentCall | undefined
}

interface ClusterStep extends ViewedStep {
  readonly before: ClusterValues
}

export class DirectProtocol implements DirectModel {
  readonly calls: ProtocolCalls
  /** No search may share this system, because direct calls add reactions to its tables that searches cannot reach. */
  private readonly system: System
  readonly #judge: Judge
  readonly #meter: WorkMeter
  readonly #observers: readonly { readonly init: Handler; readonly observe: Handler }[]
  /** For each liveness property, its predicates (`holds`, and the `from` of a `leadsTo`), each wrapped as a property of states. */
  readonly #livenessPredicates = new Map<AnyProperty, readonly PredicateProperty[]>()
  readonly #isFinalByState = new Map<string, boolean>()

  constructor(protocol: AnyProtocol, options: SystemOptions) {
    const system = new System(protocol, options)
    this.system = system
    this.calls = new ProtocolCalls(system, options)
    this.#judge = new Judge(system)
    this.#meter = new WorkMeter(system)
    this.#observers = Object.values(system.cluster.protocol.definition.observers ?? {}) as never
  }

  get extraWork(): number {
    return this.#meter.total - this.#meter.work.outcomes
  }

  *run(random: RandomSource, depth: number): Iterable<DirectStep> {
    const { system } = this
    const run = new Run(system)
    const policy = schedulerDefault.begin(system, random, depth)
    let reached: StepResult = { values: this.#initialValues() }
    let step: ClusterStep | undefined
    let hasDiverged = false
    let wideWork = 0
    for (;;) {
      const { values, divergence } = reached
      hasDiverged ||= divergence !== undefined
      yield {
        divergence,
        wideWork,
        isFinal: () => this.#isFinal(values),
        evaluate: (property) => this.#evaluate(property, step, values, hasDiverged),
      }
      const [steps, faults]: [number[], number[]] = [[], []]
      if (run.length < depth) system.enabled(run.last, steps, faults)
      const event = steps.length + faults.length === 0 ? undefined : policy.choose(run.last, steps, faults)
      if (event === undefined) return
      step = this.#stepOf(values, event)
      try {
        wideWork = wideWorkOf(system.alternativeCount(run.last, event))
        reached = this.#takeEvent(run, values, event, random)
        this.#meter.addStep(values.stored, system.lastReaction)
      } catch (error) {
        throw hasDiverged ? error : run.blame(error, { event, alternative: 0 })
      }
    }
  }

  /** Whether the run may end here: the state is quiescent, and stays so however much time passes. */
  #isFinal({ stored }: ClusterValues): boolean {
    const { system } = this
    return (
      isQuiescent(system, stored) &&
      this.#isFinalByState.getOrInsertComputed(stored.join(), () => ticksUntilWork(system, stored, []) === undefined)
    )
  }

  /** Whether the predicate becomes true at some later tick if nothing but the time changes. */
  #holdsLater({ holds }: PredicateProperty, values: ClusterValues): boolean {
    if (this.system.cluster.clock === null) return false
    const view = values.view(AS_RETURNED)
    const { time } = view
    return (
      findLaterTick(
        (ticks) => returnsTrue(() => holds(Object.assign(view, { time: time + ticks }))),
        TIME_MAX - time,
      ) !== undefined
    )
  }

  /** Calls the `init` of each observer and node directly. */
  #initialValues(): ClusterValues {
    const { cluster, initial, at } = this.system
    cluster.clock?.reader.show(0)
    const observers = this.#observers.map(({ init }, index) => {
      const stored = this.system.observers.valueOf(initial[at.observers]!, index)
      return isStoppedObserver(stored) ? stored : init(cluster.config as never)
    })
    return cluster.nodes.reduce((values, { definition, context }, node) => {
      const result: unknown = definition.init(context as never)
      const given = definition.addFields?.(result) ?? result
      return values.withTransition(node, given instanceof Transition ? given : new Transition(given, []))
    }, new ClusterValues(this.system, initial).with({ observers }))
  }

  #stepOf(before: ClusterValues, event: number): ClusterStep {
    const key = stepEventKey(this.system, before.stored, event)
    const eventIn = (form: ValueForm): object => ({
      ...stepEventOf(this.system, key),
      ...(KINDS[kindOf(event)]!.of === 'message' && { message: before.message(operandOf(event), form) }),
    })
    return { before, key, event: eventIn }
  }

  /** Takes the event with a direct call of its handler, and compares the result with the memoised one. */
  #takeEvent(run: Run, before: ClusterValues, event: number, random: RandomSource): StepResult {
    const { system } = this
    const { reactions, locals, cluster } = system
    const alternative = random.nextInt(0, system.alternativeCount(run.last, event) - 1)
    const first = system.alternatives(run.last, event)
    // An event such as the loss of a message runs no handler.
    if (first < 0) {
      run.take({ event, alternative })
      return { values: before.with({}, run.last) }
    }
    const memoised = reactions.reaction(first + alternative)
    const node = locals.nodeOf(memoised.before)
    this.calls.add(first + alternative, before.stored[system.at.observers]!, system.nowAt(before.stored, node))
    const callHandler = (form: ValueForm) => {
      cluster.clock?.reader.show(system.nowAt(before.stored, node))
      return reactions.repeat(memoised, { state: before.node(node, form), ...receivedMessage(before, memoised, form) })
    }
    // Searches explore every option of a `choose`, so the direct result agrees with them if it equals any of those.
    const findEqualMemoised = ({ id }: { readonly id: number }): number | undefined => {
      const outcome = comparedPartsOf(reactions.reaction(id))
      const candidates = [first + alternative, ...reactions.idsFrom(first)]
      return candidates.find((other) => isSame(outcome, comparedPartsOf(reactions.reaction(other))))
    }
    const describeDivergence = (): DivergentCall =>
      this.#divergentCall(
        `${cluster.nodes[node]!.role}.${entryOf(reactions, memoised.stimulus)}`,
        (form) => findEqualMemoised(callHandler(form)) !== undefined,
      )
    let direct: ReturnType<typeof callHandler>
    try {
      direct = callHandler(AS_RETURNED)
    } catch (error) {
      throw new DirectFailure(describeDivergence(), error)
    }
    const equalReaction = findEqualMemoised(direct)
    const divergence = equalReaction === undefined ? describeDivergence() : undefined
    // A run selects a reaction by its offset from the event's first one. After a divergence, that is the new, direct reaction.
    run.take({ event, alternative: (equalReaction ?? direct.id) - first })
    const observed = this.#callObservers(
      before,
      before.withTransition(node, direct.transition).with({}, run.last),
      direct.id,
    )
    return { values: observed.values, divergence: divergence ?? observed.divergence }
  }

  /** Calls each observer directly on the reaction with this id, and compares its result with the memoised one. */
  #callObservers(before: ClusterValues, after: ClusterValues, id: number): StepResult {
    const { reactions, locals, observers, at } = this.system
    const reaction = reactions.reaction(id)
    const node = locals.nodeOf(reaction.before)
    const observationIn = (form: ValueForm): object => {
      const stored = observers.observationOf(id) as { readonly event: object; readonly sent: readonly object[] }
      return {
        ...stored,
        event: { ...stored.event, ...receivedMessage(before, reaction, form) },
        before: before.node(node, form),
        after: after.node(node, form),
        sent: stored.sent.map((entry, i) => ({ ...entry, message: after.message(reaction.sends[i]!, form) })),
      }
    }
    let divergence: DivergentCall | undefined
    const returned = this.#observers.map(({ observe }, index) => {
      const call = (form: ValueForm): unknown =>
        observe(before.observer(index, form) as never, observationIn(form) as never)
      const stored = observers.valueOf(after.stored[at.observers]!, index)
      if (isStoppedObserver(stored)) return stored
      const describeDivergence = (): DivergentCall =>
        this.#divergentCall(`observers.${observers.names[index]}`, (form) => isSame(call(form), stored))
      try {
        const value = call(AS_RETURNED)
        if (!isSame(value, stored)) divergence ??= describeDivergence()
        return value
      } catch (error) {
        throw new DirectFailure(describeDivergence(), error)
      }
    })
    return { values: after.with({ observers: returned }), divergence }
  }

  #divergentCall(name: string, agrees: Agreement): DivergentCall {
    const { protocol } = this.system.cluster
    return { name, agrees, location: locateHandler(protocol, `${protocol.name}: ${name}`) }
  }

  /** Returns both answers, memoised and direct, for each predicate of the property that applies to this step. */
  #evaluate(
    given: AnyProperty,
    step: ClusterStep | undefined,
    after: ClusterValues,
    hasDiverged: boolean,
  ): AnswerPair[] {
    const judge = this.#judge
    const inState = (property: PredicateProperty): AnswerPair => ({
      memoised: judge.answer(property, after.stored) === true,
      direct: (form) => returnsTrue(() => property.holds(after.view(form))),
    })
    const { judgedOn, property } = classifyProperty(given)
    switch (judgedOn) {
      case 'states':
        return [inState(property)]
      case 'quiescent-states':
        return judge.isQuiescent(after.stored, property) ? [inState(property)] : []
      case 'behaviours':
        return this.#livenessPredicates
          .getOrInsertComputed(given, () => {
            const { config, ids } = viewOf(this.system, this.system.initial)
            return instancesOf(property, { config, ids }).flatMap((each) =>
              each.from === null ? [each] : [each, { ...each, holds: each.from }],
            )
          })
          .map((each) => ({ ...inState(each), holdsLater: () => this.#holdsLater(each, after) }))
      case 'histories': {
        // A history is JSON, so both answers are always equal. But after a divergence, it may be a history that no search sees.
        if (!hasDiverged) return []
        const memoised = judge.verdict(property.checker, after.stored).verdict !== 'invalid'
        return [{ memoised, direct: () => memoised }]
      }
      case 'steps': {
        const steps = judge.stepsOf(property).judge
        if (!(steps instanceof NodeStepJudge)) return evaluateStep(steps, step, after)
        return step === undefined ? [] : evaluateNodeStep(steps, step, after)
      }
    }
  }
}

/** Evaluates a rule about one node for each node whose state the step has changed. */
function evaluateNodeStep(
  judge: NodeStepJudge,
  { before, key, event }: ClusterStep,
  after: ClusterValues,
): AnswerPair[] {
  const { system, nodes, rule } = judge
  return nodes
    .filter((node) => system.locals.stateOf(before.stored[node]!) !== system.locals.stateOf(after.stored[node]!))
    .map((node) => ({
      memoised: judge.answer(before.stored, after.stored, key) === true,
      direct: (form) =>
        returnsTrue(() =>
          rule.holds(before.node(node, form) as never, after.node(node, form) as never, event(form) as never),
        ),
    }))
}

/** The message that the reaction received, in the given form. The result is empty for any other event. */
const receivedMessage = (
  values: ClusterValues,
  { stimulus }: Reaction,
  form: ValueForm,
): { readonly message?: object } =>
  stimulusKind(stimulus) === STIMULUS.receive ? { message: values.received(stimulusOperand(stimulus), form) } : {}

/** The parts of a reaction that two calls must agree on. The responses of a step go to different clients, so their order is ignored. */
const comparedPartsOf = ({ after, sends, completions, alternatives }: Reaction): object => ({
  after,
  sends,
  alternatives,
  completions: completions.map(({ id: _, ...rest }) => rest).sort((a, b) => a.entry - b.entry),
})
