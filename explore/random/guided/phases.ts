/**
 * Schedules a rollout in phases. A phase has one trigger (a timeout, a request, a crash with its restart, or a delayed message),
 * a group of nodes and a number of rounds. Of the messages that the trigger causes, only those addressed to the group are
 * delivered. The others stay in flight, as do messages that would have no effect yet. Delaying them imitates loss and partitions
 * without spending a fault budget, and lets them trigger a later phase.
 *
 * Related: Dragoi et al., "Testing Consensus Implementations Using Communication Closure" (2020).
 */

import { is } from 'immutable'
import { EVENT, KINDS } from '../../../kernel/base/events/index.js'
import {
  clientOf,
  eventOf,
  implementationOf,
  kindOf,
  nodeOf,
  operandOf,
  type State,
  type System,
} from '../../../kernel/index.js'
import type { Reaction } from '../../../kernel/system/index.js'
import { fieldsOf, type Gettable } from '../../../kernel/value/index.js'
import { type Policy, pick, type RandomSource } from '../../walks/schedulers/scheduler.js'

/** What an enabled event would do. `reply` changes no state, but sends a message or answers a client. */
export type Impact = 'none' | 'reply' | 'change'
export type LookAhead = (state: State, event: number) => Impact

/** Classifies an event by calling its handler, whose result is memoised. A rejected request counts as having no effect. */
export function effectOf(system: System, state: State, event: number): Impact {
  // A step of a simulated program is expensive, and always changes its state.
  const { definition } = system.cluster.protocol
  if (definition.runtime !== undefined && implementationOf(definition) === undefined) return 'change'
  const reaction = system.reactions.reaction(system.alternatives(state, event))
  const { before, after, sends, completions, alternatives } = reaction
  if (alternatives > 1 || (after !== before && !changesOnlyHiddenFields(system, reaction))) return 'change'
  if (sends.length > 0 || completions.some(({ type }) => type !== 'fail')) return 'reply'
  // An implementation may have changed what its mapping does not show, such as a count of votes.
  return after === before || completions.length > 0 ? 'none' : 'reply'
}

/** The hidden history of an implementation changes at every event. Without mapped fields, nothing else can be judged. */
function changesOnlyHiddenFields({ locals }: System, { before, after }: Reaction): boolean {
  const hidden = locals.hiddenOf(locals.nodeOf(before))
  if (hidden.length === 0 || locals.timersOf(before) !== locals.timersOf(after)) return false
  const [earlier, later] = [locals.stateOf(before), locals.stateOf(after)] as [Gettable, Gettable]
  const shown = fieldsOf(earlier).filter((field) => !hidden.includes(field))
  return shown.length > 0 && shown.every((field) => is(earlier.get(field), later.get(field)))
}

const TRIGGER = { timer: 0, request: 1, message: 2, crash: 3, tick: 4, fault: 5 } as const
/** Candidate weights, by kind of trigger. Each rollout draws one per kind, and a weight of 0 disables the kind (swarm testing). */
const TRIGGER_WEIGHTS = [
  [4, 8],
  [0, 4, 8, 8],
  [0, 2, 4, 4],
  [0, 4, 8],
  [2, 8, 16],
  [0, 0, 1],
]
const UNTIL_QUIESCENT = 99
const ROUNDS = [0, 1, 2, 3, UNTIL_QUIESCENT, UNTIL_QUIESCENT, UNTIL_QUIESCENT]
/** Candidates for the number of rejected requests that a client may make. A rejection advances the client to its next operation. */
const REJECTIONS = [0, 0, 0, 1, 1, 2]
/** The same, for a rollout that does not start in the initial state. */
const REJECTIONS_RESUMED = [0, 0, 0, 0, 0, 0, 0, 1]
/** Probability that a delayed message or a timeout is required to change its node's state, rather than only send a reply or a heartbeat. */
const STATE_CHANGE_PERCENT = 80
const NO_NODE = -1

/** How many of the nodes of each role are in a group. */
const GROUP_SIZE = {
  pair: () => 2,
  minority: (nodes: number) => Math.max(2, nodes >> 1),
  majority: (nodes: number) => (nodes >> 1) + 1,
  all: (nodes: number) => nodes,
}

interface PhaseShape {
  readonly groupSize: (nodes: number) => number
  readonly rounds: number
  /** The last round reaches a single node, inside the group or not. */
  readonly endsPartially: boolean
  /** The group also receives the messages of earlier phases. */
  readonly catchesUp: boolean
}

const COMPLETE: PhaseShape = {
  groupSize: GROUP_SIZE.all,
  rounds: UNTIL_QUIESCENT,
  endsPartially: false,
  catchesUp: false,
}

export class PhasePolicy implements Policy {
  /** On a FIFO link, or with a clock that waits for messages, a message without effect would hold up other events if it stayed in flight. */
  readonly #deliversAll: boolean
  /** The nodes of each role. */
  readonly #roles: number[][] = []
  readonly #weights: readonly number[]
  /** Probability that a phase reuses the last shape of its kind of trigger. Many bugs need the same rare shape twice. */
  readonly #repeatPercent: number
  readonly #shapes: PhaseShape[] = []
  readonly #timedOut = new Set<number>()
  #rejections: number[] = []
  #lastNode = NO_NODE
  #crashed = NO_NODE
  #group = new Set<number>()
  /** Envelopes that the current phase leaves in flight. */
  #delayed: number[] | undefined
  /** Envelopes that the current round has yet to deliver. */
  #round: number[] = []
  #roundsLeft = 0
  #endsPartially = false

  constructor(
    readonly system: System,
    readonly random: RandomSource,
    readonly lookAhead: LookAhead,
  ) {
    this.#deliversAll = system.cluster.fifo || system.cluster.clock?.synchronous === true || system.ages !== undefined
    for (const [node, { role }] of system.cluster.nodes.entries()) {
      if (role !== system.cluster.nodes[node - 1]?.role) this.#roles.push([])
      this.#roles.at(-1)!.push(node)
    }
    this.#weights = TRIGGER_WEIGHTS.map((weights) => pick(weights, random))
    this.#repeatPercent = pick([0, 50, 90], random)
  }

  choose(state: State, steps: readonly number[], faults: readonly number[]): number | undefined {
    if (this.#delayed === undefined) this.#resume(state)
    const restart = faults.find((event) => kindOf(event) === EVENT.restart && operandOf(event) === this.#crashed)
    this.#crashed = NO_NODE
    const event =
      restart ?? this.#nextEffect(steps) ?? this.#nextDelivery(state, steps) ?? this.#nextTrigger(state, steps, faults)
    if (event !== undefined) this.#lastNode = this.#nodeOf(event)
    return event
  }

  /** A saved state may be in the middle of a phase, so some rollouts continue with its newest messages. */
  #resume(state: State): void {
    const { messages, cluster, at } = this.system
    const all = state.slice(at.network)
    this.#delayed = all
    const rejections = state.every((word, i) => word === this.system.initial[i]) ? REJECTIONS : REJECTIONS_RESUMED
    this.#rejections = cluster.clients.map(() => pick(rejections, this.random))
    if (all.length === 0) return
    const sender = messages.senderOf(all.at(-1)!)
    this.#lastNode = sender
    if (!this.#chance(50)) return
    let first = all.length - 1
    while (first > 0 && messages.senderOf(all[first - 1]!) === sender && all.length - first < cluster.nodes.length - 1)
      first--
    const members = first === all.length - 1 ? [sender, messages.receiverOf(all[first]!)] : [sender]
    this.#beginPhase(TRIGGER.message, members, all.slice(0, first))
  }

  /** Usually lets a simulated program finish its current step before any other event. */
  #nextEffect(steps: readonly number[]): number | undefined {
    const event = steps.find((step) => kindOf(step) === EVENT.proceed)
    return event !== undefined && this.#chance(80) ? event : undefined
  }

  #nextDelivery(state: State, steps: readonly number[]): number | undefined {
    while (this.#round.length > 0 || this.#beginRound(state)) {
      const index = this.random.nextInt(0, this.#round.length - 1)
      const envelope = this.#round[index]!
      const next = this.system.cluster.fifo ? this.#headOfLink(state, envelope) : envelope
      const event = eventOf(EVENT.deliver, next)
      const isEnabled = steps.includes(event)
      if (next === envelope || !isEnabled) this.#round.splice(index, 1)
      if (isEnabled && (this.#deliversAll || this.lookAhead(state, event) !== 'none')) return event
      this.#delayed!.push(envelope)
    }
    this.#roundsLeft = 0
    return undefined
  }

  #headOfLink(state: State, envelope: number): number {
    const { messages, at } = this.system
    return state.find((word, i) => i >= at.network && messages.linkOf(word) === messages.linkOf(envelope)) ?? envelope
  }

  #beginRound(state: State): boolean {
    if (this.#roundsLeft-- <= 0) return false
    const { messages, at } = this.system
    const caused = state.slice(at.network).filter((envelope) => !this.#delayed!.includes(envelope))
    this.#round = caused.filter((envelope) => this.#group.has(messages.receiverOf(envelope)))
    if (this.#round.length === 0) return false
    if (this.#roundsLeft === 0 && this.#endsPartially) {
      const type = messages.typeOf(this.#round.at(-1)!)
      const alike = caused.filter((envelope) => messages.typeOf(envelope) === type)
      this.#round = [pick(alike, this.random)]
    }
    return true
  }

  #nextTrigger(state: State, steps: readonly number[], faults: readonly number[]): number | undefined {
    const candidates: number[][] = TRIGGER_WEIGHTS.map(() => [])
    for (const event of steps) {
      const kind = kindOf(event)
      if (kind === EVENT.deliver) candidates[TRIGGER.message]!.push(event)
      else if (kind !== EVENT.invoke) candidates[kind === EVENT.tick ? TRIGGER.tick : TRIGGER.timer]!.push(event)
      else if (this.#rejections[clientOf(event)]! > 0 && this.lookAhead(state, event) === 'none') {
        this.#rejections[clientOf(event)]!--
        return event
      } else candidates[TRIGGER.request]!.push(event)
    }
    for (const event of faults) {
      const kind = kindOf(event)
      if (KINDS[kind]!.stopsNode || kind === EVENT.restart) candidates[TRIGGER.crash]!.push(event)
      // Delaying messages imitates loss and partitions, unless the network forbids it.
      else if (this.#deliversAll || (kind !== EVENT.lose && kind !== EVENT.partition))
        candidates[TRIGGER.fault]!.push(event)
    }
    for (;;) {
      const trigger = this.#drawTrigger(candidates)
      if (trigger === undefined) return undefined
      const event = this.#drawEvent(state, trigger, candidates[trigger]!)
      if (event === undefined) continue
      const node = this.#nodeOf(event)
      if (trigger === TRIGGER.timer) this.#timedOut.add(node)
      if (trigger === TRIGGER.crash && kindOf(event) !== EVENT.restart) this.#crashed = node
      const members = trigger === TRIGGER.message ? [node, this.system.messages.senderOf(operandOf(event))] : [node]
      this.#beginPhase(trigger, members, state.slice(this.system.at.network))
      return event
    }
  }

  #drawTrigger(candidates: readonly (readonly number[])[]): number | undefined {
    let total = 0
    const sums = candidates.map((events, i) => (total += events.length > 0 ? this.#weights[i]! : 0))
    if (total === 0) return undefined
    const drawn = this.random.nextInt(1, total)
    return sums.findIndex((sum) => sum >= drawn)
  }

  #drawEvent(state: State, trigger: number, events: number[]): number | undefined {
    switch (trigger) {
      case TRIGGER.message:
        if (this.#deliversAll) return pick(events, this.random)
        return this.#drawEffective(state, events, this.#chance(STATE_CHANGE_PERCENT))
      case TRIGGER.request:
        return this.#drawEffective(state, events, false)
      case TRIGGER.timer: {
        const preferred = this.#preferring(events, 25, (node) => this.#timedOut.has(node))
        if (!this.#chance(STATE_CHANGE_PERCENT)) return pick(preferred, this.random)
        const changing =
          this.#drawEffective(state, [...preferred], true) ?? this.#drawEffective(state, [...events], true)
        return changing ?? pick(preferred, this.random)
      }
      default: {
        const hasJustActed = (node: number): boolean => node === this.#lastNode
        return pick(this.#preferring(events, trigger === TRIGGER.crash ? 66 : 25, hasJustActed), this.random)
      }
    }
  }

  /** Draws an event that has an effect. Removes the events that it tries from `events`. */
  #drawEffective(state: State, events: number[], mustChangeState: boolean): number | undefined {
    while (events.length > 0) {
      const [event] = events.splice(this.random.nextInt(0, events.length - 1), 1)
      const effect = this.lookAhead(state, event!)
      if (effect === 'change' || (effect === 'reply' && !mustChangeState)) return event
    }
    return undefined
  }

  /** With the given probability, narrows the events to those of the preferred nodes, unless none would remain. */
  #preferring(events: readonly number[], percent: number, isPreferred: (node: number) => boolean): readonly number[] {
    const preferred = this.#chance(percent) ? events.filter((event) => isPreferred(this.#nodeOf(event))) : []
    return preferred.length > 0 ? preferred : events
  }

  #beginPhase(trigger: number, members: readonly number[], earlier: number[]): void {
    if (this.#shapes[trigger] === undefined || !this.#chance(this.#repeatPercent))
      this.#shapes[trigger] = this.#drawShape(trigger)
    const { groupSize, rounds, endsPartially, catchesUp } = this.#shapes[trigger]!
    this.#group = new Set(members)
    for (const nodes of this.#roles) {
      const size = Math.min(nodes.length, groupSize(nodes.length))
      while (nodes.filter((node) => this.#group.has(node)).length < size) this.#group.add(pick(nodes, this.random))
    }
    this.#delayed = catchesUp ? [] : earlier
    this.#roundsLeft = rounds
    this.#endsPartially = endsPartially
  }

  /** Favours groups of about a majority, where quorum bugs show. After a crash, it usually lets the recovery complete. */
  #drawShape(trigger: number): PhaseShape {
    if (trigger === TRIGGER.crash && this.#chance(66)) return COMPLETE
    const { pair, minority, majority, all } = GROUP_SIZE
    const sizes = [majority, majority, trigger === TRIGGER.timer ? majority : pair, minority, all]
    return {
      groupSize: sizes[this.random.nextInt(0, sizes.length - 1)]!,
      rounds: pick(ROUNDS, this.random),
      endsPartially: this.#chance(33),
      catchesUp: this.#chance(15),
    }
  }

  #nodeOf(event: number): number {
    const { of } = KINDS[kindOf(event)]!
    if (of === 'message') return this.system.messages.receiverOf(operandOf(event))
    return of === 'timer' || of === 'request' || of === 'jump' || of === 'node' ? nodeOf(event) : NO_NODE
  }

  #chance(percent: number): boolean {
    return this.random.nextInt(1, 100) <= percent
  }
}
