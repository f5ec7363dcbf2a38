/**
 * The least that a random run can cost: it repeats recorded runs by calling the model's handlers, observers and predicates
 * directly, with no scheduler, interning, memoising, coverage or guard.
 *
 * Left out: actions of roles. The messages, the histories and the effects of faults come from the recording, at no cost.
 */
import { is } from 'immutable'
import type { History } from '../../checkers/history/index.js'
import type { Judge } from '../../explore/index.js'
import { isHistoryProperty, isInvariant, isQuiescenceProperty } from '../../kernel/base/property-kinds/index.js'
import { type AnyView, type NodeId, type Run, type System, viewOf } from '../../kernel/index.js'
import type { AnyProperty } from '../../properties/kinds/index.js'

interface Outcome {
  readonly state: unknown
  readonly options?: readonly (readonly [label: string, outcome: Outcome])[]
}

interface Observation {
  readonly event: {
    readonly type: string
    readonly message?: { readonly type: string }
    readonly operation?: { readonly f: string }
    readonly timer?: string | { readonly type: string }
  }
  readonly after: unknown
}

interface RecordedReaction {
  readonly node: number
  readonly now: number
  readonly alternative: number
  readonly observation: Observation
}

interface RecordedStep {
  /** Absent for an event that runs no handler, such as a loss. */
  readonly reaction: RecordedReaction | undefined
  readonly history: History
  readonly inFlight: AnyView['inFlight']
  readonly time: number
  readonly isUp: readonly boolean[]
  readonly isQuiescent: boolean
}

export interface RecordedRun {
  readonly steps: readonly RecordedStep[]
  readonly finalStates: readonly unknown[]
}

/** The properties that the loop can judge. */
export const isNaivelyJudged = (property: AnyProperty): boolean =>
  isInvariant(property) || isQuiescenceProperty(property) || isHistoryProperty(property)

export function recordRun({ system, states, reactions, last }: Run, judge: Judge): RecordedRun {
  const { cluster, locals } = system
  const recordReaction = (id: number, index: number): RecordedReaction => {
    const { before, alternative } = system.reactions.reaction(id)
    const node = locals.nodeOf(before)
    const observation = system.observers.observationOf(id) as Observation
    return { node, now: system.nowAt(states[index]!, node), alternative, observation }
  }
  const steps = reactions.map((id, index) => {
    const state = states[index + 1]!
    const { history, inFlight, time } = viewOf(system, state)
    return {
      reaction: id < 0 ? undefined : recordReaction(id, index),
      history,
      inFlight,
      time,
      isUp: cluster.nodes.map((_, node) => system.isUp(state, node)),
      isQuiescent: judge.isQuiescent(state),
    }
  })
  return { steps, finalStates: cluster.nodes.map((_, node) => locals.stateOf(last[node]!)) }
}

export type ObserverTable = Readonly<
  Record<string, { init(config: object): unknown; observe(state: unknown, observation: object): unknown }>
>
type Handlers = Readonly<Record<string, (...args: unknown[]) => Outcome>> | undefined

export class NaiveLoop {
  /** As in a batch of random runs, a property is judged only until it is violated. */
  #open: readonly AnyProperty[]
  readonly #ids: Record<string, NodeId[]> = {}
  readonly #positions = new Map<NodeId, number>()

  /** `system` is the one that made the recordings. */
  constructor(
    private readonly system: System,
    private readonly observers: ObserverTable,
    properties: readonly AnyProperty[],
  ) {
    this.#open = properties
    for (const [position, { id, role }] of system.cluster.nodes.entries()) {
      this.#ids[role] = [...(this.#ids[role] ?? []), id]
      this.#positions.set(id, position)
    }
  }

  /** Throws if the handlers do not reach the recorded states. */
  repeat({ steps, finalStates }: RecordedRun): void {
    const { cluster, locals, initial } = this.system
    const states = cluster.nodes.map((_, node) => locals.stateOf(initial[node]!))
    const observers = Object.entries(this.observers)
    const observed = Object.fromEntries(observers.map(([name, { init }]) => [name, init(cluster.config)]))
    for (const step of steps) {
      const { reaction } = step
      if (reaction !== undefined) {
        const before = states[reaction.node]
        const after = this.#react(before, reaction)
        states[reaction.node] = after
        const observation = Object.assign({}, reaction.observation, { before, after })
        for (const [name, { observe }] of observers) observed[name] = observe(observed[name], observation)
      }
      this.#judge(this.#viewOf(states, observed, step), step.isQuiescent, step === steps.at(-1))
    }
    if (!states.every((state, node) => is(state, finalStates[node])))
      throw new Error('a run differs from its recording')
  }

  #react(state: unknown, { node, now, alternative, observation }: RecordedReaction): unknown {
    const { definition, context } = this.system.cluster.nodes[node]!
    const { receive, invoke, timeout } = definition as unknown as Record<'receive' | 'invoke' | 'timeout', Handlers>
    const { message, operation, timer } = observation.event
    this.system.cluster.clock?.reader.show(now)
    let outcome: Outcome
    if (message !== undefined) outcome = receive![message.type]!(state, message, context)
    else if (operation !== undefined) outcome = invoke![operation.f]!(state, operation, context)
    else if (typeof timer === 'string') outcome = timeout![timer]!(state, context)
    else if (timer !== undefined) outcome = timeout![timer.type]!(state, timer, context)
    else return observation.after
    return (outcome.options?.[alternative]?.[1] ?? outcome).state
  }

  #viewOf(states: readonly unknown[], observers: object, { history, inFlight, time, isUp }: RecordedStep): AnyView {
    const ids = this.#ids
    const stateOf = (id: NodeId): unknown => states[this.#positions.get(id)!]
    const nodes: Record<string, unknown[]> = {}
    for (const role in ids) nodes[role] = ids[role]!.map(stateOf)
    const { config } = this.system.cluster
    const view = {
      nodes,
      ids,
      config,
      observers,
      history,
      inFlight,
      time,
      stateOf,
      isUp: (id: NodeId) => isUp[this.#positions.get(id)!],
    }
    return view as unknown as AnyView
  }

  #judge(view: AnyView, isQuiescent: boolean, isLast: boolean): void {
    const holds = (property: AnyProperty): boolean => {
      if (isHistoryProperty(property)) return !isLast || property.checker.check(view.history).verdict !== 'invalid'
      if (isQuiescenceProperty(property) && !isQuiescent) return true
      return (property.holds as (view: AnyView) => boolean)(view)
    }
    this.#open = this.#open.filter(holds)
  }
}
