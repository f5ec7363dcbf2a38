/**
 * Direct runs of a protocol. The kernel schedules them and applies their effects, so the state vector is always the normal form
 * of the direct state, even after a handler has diverged.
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
import type { AnyProperty } from '../../properties/index.js'
import { instancesOf } from '../../properties/internal.js'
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

interface Arrival {
  readonly values: ClusterValues
  readonly divergence?: DivergentCall | undefined
}

interface ClusterStep extends ViewedStep {
  readonly before: ClusterValues
}

export class DirectProtocol implements DirectModel {
  readonly calls: ProtocolCalls
  /** It must serve no search, because it gains reactions that searches cannot reach. */
  private readonly system: System
  readonly #judge: Judge
  readonly #observers: readonly { readonly init: Handler; readonly observe: Handler }[]
  /** Each trigger and goal of a liveness property, as a property of its own. */
  readonly #conditions = new Map<AnyProperty, readonly PredicateProperty[]>()
  readonly #finalStates = new Map<string, boolean>()

  constructor(protocol: AnyProtocol, options: SystemOptions) {
    const system = new System(protocol, options)
    this.system = system
    this.calls = new ProtocolCalls(system, options)
    this.#judge = new Judge(system)
    this.#observers = Object.values(system.cluster.protocol.definition.observers ?? {}) as never
  }

  *run(random: RandomSource, depth: number): Iterable<DirectStep> {
    const { system } = this
    const run = new Run(system)
    const policy = schedulerDefault.begin(system, random, depth)
    let arrival: Arrival = { values: this.#start() }
    let step: ClusterStep | undefined
    let hasDiverged = false
    let wideWork = 0
    for (;;) {
      const { values, divergence } = arrival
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
        arrival = this.#take(run, values, event, random)
      } catch (error) {
        throw hasDiverged ? error : run.blame(error, { event, alternative: 0 })
      }
    }
  }

  #isFinal({ stored }: ClusterValues): boolean {
    const { system } = this
    return (
      isQuiescent(system, stored) &&
      this.#finalStates.getOrInsertComputed(stored.join(), () => ticksUntilWork(system, stored, []) === undefined)
    )
  }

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

  #start(): ClusterValues {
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

  #take(run: Run, before: ClusterValues, event: number, random: RandomSource): Arrival {
    const { system } = this
    const { reactions, locals, cluster } = system
    const alternative = random.nextInt(0, system.alternativeCount(run.last, event) - 1)
    const first = system.alternatives(run.last, event)
    if (first < 0) {
      run.take({ event, alternative })
      return { values: before.with({}, run.last) }
    }
    const memoised = reactions.reaction(first + alternative)
    const node = locals.nodeOf(memoised.before)
    this.calls.add(first + alternative, before.stored[system.at.observers]!, system.nowAt(before.stored, node))
    const react = (form: ValueForm) => {
      cluster.clock?.reader.show(system.nowAt(before.stored, node))
      return reactions.repeat(memoised, { state: before.node(node, form), ...receivedIn(before, memoised, form) })
    }
    // Searches explore every alternative, so it does not matter which of them the direct result is.
    const findMemoised = ({ id }: { readonly id: number }): number | undefined => {
      const outcome = outcomeOf(reactions.reaction(id))
      const candidates = [first + alternative, ...reactions.idsFrom(first)]
      return candidates.find((other) => isSame(outcome, outcomeOf(reactions.reaction(other))))
    }
    const diverge = (): DivergentCall =>
      this.#divergence(
        `${cluster.nodes[node]!.role}.${entryOf(reactions, memoised.stimulus)}`,
        (form) => findMemoised(react(form)) !== undefined,
      )
    let direct: ReturnType<typeof react>
    try {
      direct = react(AS_RETURNED)
    } catch (error) {
      throw new DirectFailure(diverge(), error)
    }
    const twin = findMemoised(direct)
    const divergence = twin === undefined ? diverge() : undefined
    // An alternative is the distance of a reaction from the event's first one.
    run.take({ event, alternative: (twin ?? direct.id) - first })
    const observed = this.#observe(before, before.withTransition(node, direct.transition).with({}, run.last), direct.id)
    return { values: observed.values, divergence: divergence ?? observed.divergence }
  }

  #observe(before: ClusterValues, after: ClusterValues, id: number): Arrival {
    const { reactions, locals, observers, at } = this.system
    const reaction = reactions.reaction(id)
    const node = locals.nodeOf(reaction.before)
    const observationIn = (form: ValueForm): object => {
      const stored = observers.observationOf(id) as { readonly event: object; readonly sent: readonly object[] }
      return {
        ...stored,
        event: { ...stored.event, ...receivedIn(before, reaction, form) },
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
      const diverge = (): DivergentCall =>
        this.#divergence(`observers.${observers.names[index]}`, (form) => isSame(call(form), stored))
      try {
        const value = call(AS_RETURNED)
        if (!isSame(value, stored)) divergence ??= diverge()
        return value
      } catch (error) {
        throw new DirectFailure(diverge(), error)
      }
    })
    return { values: after.with({ observers: returned }), divergence }
  }

  #divergence(name: string, agrees: Agreement): DivergentCall {
    const { protocol } = this.system.cluster
    return { name, agrees, location: locateHandler(protocol, `${protocol.name}: ${name}`) }
  }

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
        return this.#conditions
          .getOrInsertComputed(given, () => {
            const { config, ids } = viewOf(this.system, this.system.initial)
            return instancesOf(property, { config, ids }).flatMap((each) =>
              each.from === null ? [each] : [each, { ...each, holds: each.from }],
            )
          })
          .map((each) => ({ ...inState(each), holdsLater: () => this.#holdsLater(each, after) }))
      case 'histories': {
        // A history is JSON, so it has only one form, and differs only after a divergence.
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

const receivedIn = (values: ClusterValues, { stimulus }: Reaction, form: ValueForm): { readonly message?: object } =>
  stimulusKind(stimulus) === STIMULUS.receive ? { message: values.received(stimulusOperand(stimulus), form) } : {}

/** The responses of one step go to different clients, so their order does not matter. */
const outcomeOf = ({ after, sends, completions, alternatives }: Reaction): object => ({
  after,
  sends,
  alternatives,
  completions: completions.map(({ id: _, ...rest }) => rest).sort((a, b) => a.entry - b.entry),
})
