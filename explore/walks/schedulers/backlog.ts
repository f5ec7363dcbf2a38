/**
 * Begins a run with the largest backlog that its workload allows, and has a fault happen at the peak. Code that recovers only one
 * page of pending work needs both, and the other schedulers seldom save a fault until much is pending.
 * Code that reloads only one page of stored data needs the fault later, when every message of the backlog has been delivered.
 */
import { KINDS } from '../../../kernel/base/events/index.js'
import { EVENT, kindOf, type State, type System } from '../../../kernel/index.js'
import { drawVictim } from './long-run.js'
import { type Policy, pick, processOf, type RandomSource, type Scheduler } from './scheduler.js'

/** After this many steps without a new operation, the clients are taken to wait for the victim, and the backlog to be at its peak. */
const IDLE_STEPS_MAX = 40

type FaultTime = 'peak' | 'delivered'

/** `inner` schedules the rest of the run, from the step after the fault. */
export const afterBacklog = (inner: Scheduler, faultTime: FaultTime): Scheduler => ({
  name: inner.name,
  begin: (system, random, depthMax) =>
    new BacklogPolicy(inner.begin(system, random, depthMax), system, random, faultTime),
})

const isInvocation = (event: number): boolean => kindOf(event) === EVENT.invoke
const isDelivery = (event: number): boolean => kindOf(event) === EVENT.deliver

class BacklogPolicy implements Policy {
  /** The node that receives nothing until the peak. */
  readonly #victim: number
  #operationsLeft: number
  #idleSteps = 0
  #isPastFault = false

  constructor(
    private readonly inner: Policy,
    private readonly system: System,
    private readonly random: RandomSource,
    private readonly faultTime: FaultTime,
  ) {
    this.#victim = drawVictim(system, random)
    this.#operationsLeft = system.cluster.clients.flat().length
  }

  choose(state: State, steps: readonly number[], faults: readonly number[]): number | undefined {
    if (this.#isPastFault) return this.inner.choose(state, steps, faults)
    const early = this.#growBacklog(steps) ?? this.#deliverBacklog(steps)
    if (early !== undefined) return early
    this.#isPastFault = true
    return this.#drawFault(faults) ?? this.inner.choose(state, steps, faults)
  }

  revise(state: State, event: number, drawn: number): number {
    return this.inner.revise?.(state, event, drawn) ?? drawn
  }

  /** Clients come first, so other work is done only while they wait. Returns `undefined` at the peak. */
  #growBacklog(steps: readonly number[]): number | undefined {
    if (this.#operationsLeft === 0 || this.#idleSteps >= IDLE_STEPS_MAX) return undefined
    const invocations = steps.filter(isInvocation)
    if (invocations.length > 0) {
      this.#operationsLeft--
      this.#idleSteps = 0
      return pick(invocations, this.random)
    }
    this.#idleSteps++
    const isHeld = (event: number): boolean => isDelivery(event) && processOf(this.system, event) === this.#victim
    const offered = steps.filter((event) => !isHeld(event))
    return offered.length === 0 ? undefined : pick(offered, this.random)
  }

  #deliverBacklog(steps: readonly number[]): number | undefined {
    const deliveries = this.faultTime === 'delivered' ? steps.filter(isDelivery) : []
    return deliveries.length === 0 ? undefined : pick(deliveries, this.random)
  }

  /** The kind is drawn first, since the backlog offers a loss for each of its messages, and only a few crashes. */
  #drawFault(faults: readonly number[]): number | undefined {
    const kinds = [...new Set(faults.map(kindOf))].filter((kind) => !KINDS[kind]!.isRecovery)
    if (kinds.length === 0) return undefined
    const kind = pick(kinds, this.random)
    return pick(
      faults.filter((event) => kindOf(event) === kind),
      this.random,
    )
  }
}
