/**
 * The steps of a protocol that fit a line or a pattern. Handlers run through the kernel's reactions. A state holds the local state of
 * each node, the inbox of each, the skew of each clock, the time, and the progress of each client whose invocations have no lines.
 */
import { KINDS } from '../../../kernel/base/events/index.js'
import { catchModelError, EVENT, type Json, type ModelError, type System } from '../../../kernel/index.js'
import { canAffect, type Reaction, STIMULUS, stimulusOf, withToggledFlag } from '../../../kernel/system/index.js'
import type { StepFields } from '../lines.js'
import { EMPTY } from '../network/integer-maps.js'
import type { LazyNetwork } from '../network/network.js'
import { OrderedNetwork } from '../network/ordered.js'
import { UnorderedNetwork } from '../network/unordered.js'
import type { MatchState, Move } from '../space.js'
import { agreeInAnyOrder, agrees, fromJson, type LineDifference, listsAgree } from '../values.js'
import type { Seat } from './clients.js'
import type { ProtocolSetup } from './setup.js'

/** An event of one node. `operand` is an envelope, a timer, an operation, or the index of a node event or of a jump. */
export interface Offer {
  readonly kind: number
  readonly node: number
  readonly operand: number
  /** For a delivery, how the network makes it. For an invocation, the unlogged client, or -1. */
  readonly way: number
}

export interface ProtocolStep extends Offer {
  /** -1 for an event that runs no handler. */
  readonly reaction: number
}

const NO_REACTION = [-1]
/** The word of an unlogged client is this many times its invocations, plus 1 more than the node at which it waits. */
const CLIENT_SCALE = 128

export class ProtocolSteps {
  readonly system: System
  readonly network: LazyNetwork
  readonly ids: readonly string[]
  readonly initial: MatchState
  /** The first error of a handler. The search goes on without that step, which it may only have guessed. */
  failure: ModelError | undefined
  readonly #timeSlot: number

  constructor(private readonly setup: ProtocolSetup) {
    const { system, start, lanes } = setup
    this.system = system
    this.network = system.cluster.fifo ? new OrderedNetwork(system) : new UnorderedNetwork(system)
    this.ids = system.cluster.nodes.map(({ id }) => id)
    const { length } = this.ids
    const skews = system.cluster.budgets.clock > 0 ? this.ids.map(() => 0) : []
    this.#timeSlot = 2 * length + skews.length
    const time = system.times.wordOf(system.timeAt(start))
    const state = [
      ...start.slice(0, length),
      ...this.ids.map(() => EMPTY),
      ...skews,
      time,
      ...lanes.unlogged.map(() => 0),
    ]
    this.network.send(state, system.inFlight(start))
    this.initial = state
  }

  timeOf(state: MatchState): number {
    return this.system.times.timeOf(state[this.#timeSlot]!)
  }

  #skewOf(state: MatchState, node: number): number {
    return this.#timeSlot > 2 * this.ids.length ? state[2 * this.ids.length + node]! : 0
  }

  /** Returns `undefined` if that time has passed, or must wait for a message. */
  atTime(before: MatchState, time: number | undefined): MatchState | undefined {
    const ticks = time === undefined ? 0 : time - this.timeOf(before)
    if (ticks <= 0) return ticks === 0 ? before : undefined
    const state = before.with(this.#timeSlot, this.system.times.wordOf(time!))
    return this.network.tick(state, ticks) ? state : undefined
  }

  /** The events of a node that may fit. Without a type, these are its steps, and not its faults. Calls no handler. */
  *offers(state: MatchState, node: number, fields: StepFields): Generator<Offer> {
    const { system } = this
    const local = state[node]!
    const { type, from, message } = fields
    if (system.locals.canStep(local)) {
      const seat = this.setup.lanes.logged.get(fields.operation)
      if (seat !== undefined) {
        yield { kind: EVENT.invoke, node, operand: this.#operationAt(seat), way: -1 }
        return
      }
      if ((type ?? 'deliver') === 'deliver' && state[this.ids.length + node] !== EMPTY)
        for (const { envelope, way } of this.network.deliveries(
          state,
          node,
          from === undefined ? from : this.ids.indexOf(from),
          message,
        ))
          yield { kind: EVENT.deliver, node, operand: envelope, way }
      // Only a delivery has a sender or a message.
      if (type === 'deliver' || (type === undefined && (from ?? message) !== undefined)) return
      if ((type ?? 'timeout') === 'timeout')
        for (const operand of system.dueTimers(local, 0)) yield { kind: EVENT.timeout, node, operand, way: 0 }
      if ((type ?? 'invoke') === 'invoke') yield* this.#unloggedInvocations(state, node)
    }
    if (type === undefined) return
    for (const [operand, event] of system.nodeEvents.entries())
      if (type === KINDS[event.kind]!.type && canAffect(system, event, local))
        yield { kind: event.kind, node, operand, way: 0 }
    const { clock, jumpingClocks } = system.cluster
    if (type !== 'clock' || !jumpingClocks.includes(node)) return
    for (const [operand, jump] of clock!.jumps.entries())
      if (Math.abs(this.#skewOf(state, node) + jump) <= clock!.skew) yield { kind: EVENT.clock, node, operand, way: 0 }
  }

  *#unloggedInvocations(state: MatchState, node: number): Generator<Offer> {
    for (const [way, seats] of this.setup.lanes.unlogged.entries()) {
      const word = state[this.#timeSlot + 1 + way]!
      const seat = seats[Math.floor(word / CLIENT_SCALE)]
      if (seat === undefined || (word % CLIENT_SCALE > 0 && !this.setup.allowsGivingUp)) continue
      const operand = this.#operationAt(seat)
      if (this.system.reactions.operations[operand]!.nodes.includes(node))
        yield { kind: EVENT.invoke, node, operand, way }
    }
  }

  #operationAt([lane, position]: Seat): number {
    return this.system.operationAt(lane, position, 0)
  }

  /** The fields that a line would have for this event, with the values of the model. */
  eventOf({ kind, operand }: Offer): StepFields {
    const { messages, cluster, reactions } = this.system
    switch (kind) {
      case EVENT.deliver:
        return { from: this.ids[messages.senderOf(operand)]!, message: messages.bodyOf(operand) }
      case EVENT.timeout:
        return { timer: cluster.timers.of(operand) }
      case EVENT.invoke:
        return { operation: reactions.operations[operand]!.invocation }
      case EVENT.clock:
        return { by: cluster.clock!.jumps[operand]! }
      default:
        return KINDS[kind]!.stopsNode ? { unsynced: kind === EVENT.powerLoss } : {}
    }
  }

  fitsEvent(offer: Offer, fields: StepFields, found?: LineDifference[]): boolean {
    const event = this.eventOf(offer)
    const { from, message, timer, operation, by, unsynced, client } = fields
    const isLogged = offer.kind === EVENT.invoke && offer.way < 0
    const ownTimer =
      typeof timer === 'string' && typeof event.timer === 'object'
        ? (event.timer as { type: string }).type
        : event.timer
    const fits = (logged: unknown, model: unknown, path: string): boolean =>
      logged === undefined || agrees(logged, model, path, found)
    const isSender = fits(from, event.from, 'from')
    return (
      (isSender || found !== undefined) &&
      fits(message, event.message, 'message') &&
      fits(timer, ownTimer, 'timer') &&
      (isLogged || fits(operation, event.operation, 'operation')) &&
      (isLogged || fits(client, (event.operation as { client?: string } | undefined)?.client, 'client')) &&
      fits(by, event.by, 'by') &&
      fits(unsynced, event.unsynced, 'unsynced') &&
      isSender
    )
  }

  reactionsTo(state: MatchState, { kind, node, operand }: Offer): readonly number[] {
    const { reactions, nodeEvents } = this.system
    let stimulus: number
    if (kind === EVENT.deliver) stimulus = stimulusOf(STIMULUS.receive, operand)
    else if (kind === EVENT.timeout) stimulus = stimulusOf(STIMULUS.timeout, operand)
    else if (kind === EVENT.invoke) stimulus = stimulusOf(STIMULUS.invoke, operand)
    else if (kind === EVENT.clock || nodeEvents[operand]!.stimulus < 0) return NO_REACTION
    else stimulus = stimulusOf(nodeEvents[operand]!.stimulus, 0)
    const now = this.timeOf(state) + this.#skewOf(state, node)
    const first = catchModelError(() => reactions.alternatives(state[node]!, stimulus, now))
    if (typeof first === 'number') return reactions.countFrom(first) === 1 ? [first] : reactions.idsFrom(first)
    this.failure ??= first
    return []
  }

  /** `local` is the node's state before the step. With `mayBeIncomplete`, the step may send and answer more than the line says. */
  fitsEffects(
    local: number,
    id: number,
    fields: StepFields,
    mayBeIncomplete: boolean,
    found?: LineDifference[],
  ): boolean {
    const { reactions, locals, messages } = this.system
    const { choice, state, sent, completed } = fields
    const reaction = id < 0 ? undefined : reactions.reaction(id)
    const fitsList = (logged: readonly object[], model: readonly object[] = [], path: string): boolean =>
      (mayBeIncomplete && agreeInAnyOrder([...logged, ...model.slice(logged.length).map(() => ({}))], model)) ||
      listsAgree(logged, model, path, found)
    const sentBy = (envelope: number) => ({
      to: this.ids[messages.receiverOf(envelope)],
      message: messages.bodyOf(envelope),
    })
    const responseOf = ({ entry, type, value, error }: Reaction['completions'][number]) => ({
      id: reactions.entries.at(entry).id,
      type,
      value: fromJson(value as Json),
      error,
    })
    return ![
      choice === undefined || agrees(choice, reaction?.choice, 'choice', found),
      state === undefined || agrees(state, locals.stateOf(reaction?.after ?? local), 'state', found),
      sent === undefined || fitsList(sent, reaction?.sends.map(sentBy), 'sent'),
      completed === undefined || fitsList(completed, reaction?.completions.map(responseOf), 'completed'),
    ].includes(false)
  }

  hasNoEffect(id: number): boolean {
    const { before, after, sends, completions } = this.system.reactions.reaction(id)
    return after === before && sends.length + completions.length === 0
  }

  take(before: MatchState, { kind, node, operand, way }: Offer, reaction: number): Move<ProtocolStep> {
    const { system, network } = this
    const state = before.slice()
    const step = { kind, node, operand, way, reaction }
    if (kind === EVENT.clock) state[2 * this.ids.length + node]! += system.cluster.clock!.jumps[operand]!
    else if (reaction < 0) state[node] = withToggledFlag(system, system.nodeEvents[operand]!, state[node]!)
    else {
      const { after, sends } = system.reactions.reaction(reaction)
      if (kind === EVENT.deliver && !this.isKept(before, step)) network.deliver(state, { envelope: operand, way })
      if (KINDS[kind]!.stopsNode) network.crash(state, node)
      state[node] = after
      network.send(state, sends)
      this.#updateClients(state, step)
    }
    return { state, step }
  }

  /** Whether a message stays in flight, because the network keeps those that their receiver ignores. */
  isKept(before: MatchState, step: ProtocolStep): boolean {
    return this.system.cluster.keepsIgnored && this.reactionsTo(before, step).every((id) => this.hasNoEffect(id))
  }

  #updateClients(state: number[], { kind, node, way, reaction }: ProtocolStep): void {
    const { reactions } = this.system
    for (const [client, seats] of this.setup.lanes.unlogged.entries()) {
      const slot = this.#timeSlot + 1 + client
      let [invoked, waitsAt] = [Math.floor(state[slot]! / CLIENT_SCALE), state[slot]! % CLIENT_SCALE]
      if (kind === EVENT.invoke && way === client) [invoked, waitsAt] = [invoked + 1, node + 1]
      if (waitsAt === 0) continue
      const { id } = reactions.operations[this.#operationAt(seats[invoked - 1]!)]!
      const isAnswered = reactions
        .reaction(reaction)
        .completions.some(({ entry }) => reactions.entries.at(entry).id === id)
      const ends = isAnswered || (KINDS[kind]!.stopsNode && waitsAt === node + 1)
      state[slot] = invoked * CLIENT_SCALE + (ends ? 0 : waitsAt)
    }
  }
}
