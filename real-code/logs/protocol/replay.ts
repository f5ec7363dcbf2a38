/** Takes the steps of a matched run on the kernel, with the ticks, faults and abandoned operations that they need. */
import { KINDS } from '../../../kernel/base/events/index.js'
import {
  clockEvent,
  EVENT,
  eventOf,
  invokeEvent,
  type State,
  type System,
  timeoutEvent,
} from '../../../kernel/index.js'
import { isClockHeld } from '../../../kernel/internal.js'
import { clientWord, isIgnored } from '../../../kernel/system/index.js'
import { tickEvent, ticksAllowed } from '../../../kernel/system/time/index.js'
import { type FaultPlan, OrderedPlan, type Traffic, UnorderedPlan } from '../network/fault-plan.js'
import { OrderedNetwork } from '../network/ordered.js'
import type { Kernel, PathEntry, Replay } from '../space.js'
import type { ProtocolSetup } from './setup.js'
import type { ProtocolStep, ProtocolSteps } from './steps.js'

const take = (kernel: Kernel, event: number, alternative = 0): boolean => kernel.take({ event, alternative })

export class ProtocolReplay implements Replay {
  hasLostResponse = false
  readonly #system: System
  readonly #plan: FaultPlan
  /** The ids of the operations that were abandoned only to free a shared lane. */
  readonly #evicted = new Set<string>()

  constructor(
    private readonly steps: ProtocolSteps,
    private readonly setup: ProtocolSetup,
    private readonly path: readonly PathEntry<ProtocolStep>[],
  ) {
    const { system, network } = steps
    const traffic = path.map((_, index) => this.#trafficAt(index))
    this.#system = system
    this.#plan = system.cluster.fifo
      ? new OrderedPlan(system, traffic)
      : new UnorderedPlan(system, traffic, network.duplicates)
  }

  #trafficAt(index: number): Traffic {
    const { system, network, ids } = this.steps
    const { step, state } = this.path[index]!
    if (step === undefined) return { delivery: undefined, sends: system.inFlight(this.setup.start) }
    const { kind, node, operand, way, reaction } = step
    const sends = reaction < 0 ? [] : system.reactions.reaction(reaction).sends
    if (!KINDS[kind]!.stopsNode)
      return { delivery: kind === EVENT.deliver ? { envelope: operand, way } : undefined, sends }
    const before = this.steps.atTime(this.path[index - 1]!.state, this.steps.timeOf(state))!
    const cuts =
      network instanceof OrderedNetwork ? [...ids.keys()].filter((to) => network.isCutByCrash(before, node, to)) : []
    return { delivery: undefined, sends, crash: { node, cuts } }
  }

  follow(index: number, kernel: Kernel): boolean {
    const { step, state } = this.path[index]!
    if (!this.#advanceTo(this.steps.timeOf(state), kernel)) return false
    if (step?.kind === EVENT.deliver) this.#plan.beforeDelivery(index, kernel)
    if (step !== undefined && step.kind !== EVENT.tick && !this.#take(step, kernel)) return false
    this.#plan.afterStep(index, kernel)
    return true
  }

  #take(step: ProtocolStep, kernel: Kernel): boolean {
    const system = this.#system
    const event = this.#eventOf(step, kernel)
    if (step.reaction < 0) return take(kernel, event)
    const { alternative, completions } = system.reactions.reaction(step.reaction)
    // The line was compared with this reaction, so the kernel must come to the same one.
    if (system.alternatives(kernel.state, event) + alternative !== step.reaction) return false
    this.hasLostResponse ||= completions.some(({ entry }) => this.#evicted.has(system.reactions.entries.at(entry).id))
    if (take(kernel, event, alternative)) return true
    // A network that keeps ignored messages has no event for a step without effect, although a program logs one.
    if (!system.cluster.keepsIgnored || !system.locals.canStep(kernel.state[step.node]!)) return false
    if (step.kind === EVENT.deliver)
      return system.inFlight(kernel.state).includes(step.operand) && isIgnored(system, kernel.state, step.operand)
    return step.kind === EVENT.timeout && system.reactions.reaction(step.reaction).after === kernel.state[step.node]
  }

  /** A client that invokes has stopped waiting for its earlier operation. */
  #eventOf({ kind, node, operand }: ProtocolStep, kernel: Kernel): number {
    if (kind === EVENT.deliver) return eventOf(kind, operand)
    if (kind === EVENT.timeout) return timeoutEvent(node, operand)
    if (kind === EVENT.clock) return clockEvent(node, operand)
    if (kind !== EVENT.invoke) return eventOf(kind, node)
    const { reactions, at } = this.#system
    const { client } = reactions.operations[operand]!
    if (clientWord.isPending(kernel.state[at.clients + client]!)) {
      if (this.setup.lanes.shared.has(client)) this.#evicted.add(reactions.operations[operand - 1]!.id)
      take(kernel, eventOf(EVENT.giveUp, client))
    }
    return invokeEvent(client, node, 0)
  }

  /** Where time waits for a message, the message is lost if the run does not need it, and otherwise a partition holds it up. */
  #advanceTo(time: number, kernel: Kernel): boolean {
    const system = this.#system
    const allowedIn = (state: State): number =>
      isClockHeld(system, state) ? 0 : Math.min(time - system.timeAt(state), ticksAllowed(system, state))
    while (system.timeAt(kernel.state) < time) {
      if (allowedIn(kernel.state) === 0) this.#plan.loseUnused(kernel)
      if (allowedIn(kernel.state) === 0) {
        const events = system.splits.map((_, split) => eventOf(EVENT.partition, split))
        const ticks = events.map((event) => allowedIn(system.successor(kernel.state, event)))
        if (Math.max(0, ...ticks) === 0 || !take(kernel, events[ticks.indexOf(Math.max(...ticks))]!)) return false
      }
      if (!take(kernel, tickEvent(allowedIn(kernel.state)))) return false
      if (kernel.state[system.at.partition] !== 0) take(kernel, eventOf(EVENT.heal, 0))
    }
    return true
  }

  withoutUnused(state: State): State {
    const { cluster, at } = this.#system
    // A message that time may have to wait for is never without effect.
    if (cluster.clock !== null && (cluster.clock.synchronous || cluster.clock.maxDelay < Infinity)) return state
    return state.filter((word, slot) => slot < at.network || !this.#plan.isUnused(word))
  }
}
