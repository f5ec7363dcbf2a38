/**
 * The equivalence on cluster states under which cycles are detected. It ignores the remaining timeout budget, which
 * bounds the search and is not part of the system: a run that returns to a state with less budget could repeat itself.
 * A declared view may abstract further.
 */
import { stringifyThrown } from '../../../kernel/base/index.js'
import {
  type AnyView,
  canonicalText,
  clientOf,
  EVENT,
  eventOf,
  kindOf,
  Memoised,
  ModelError,
  operandOf,
  protocolName,
  type System,
  toJson,
} from '../../../kernel/index.js'
import { KINDS, losingNodeOf, sortInFlight } from '../../../kernel/system/index.js'
import { hasBlockedOption } from '../../../kernel/system/workload/index.js'
import type { RelativeView } from '../../../properties/internal.js'
import { ClusterSpace } from '../../state-space/cluster-space.js'
import { runTo } from '../../state-space/path.js'
import type { States } from '../../state-space/states.js'
import type { FairnessLabel } from './fairness.js'
import { fairnessLabelOf } from './labels.js'

/** The key of a label that no fairness covers. Other keys are events, and so not negative. */
const UNFORCED_INVOCATION = -1

export class StateEquivalence {
  readonly labels: FairnessLabel[] = []
  /** Buffer that holds the last computed key in its first `length` words. */
  words = new Int32Array(128)
  length = 0
  readonly #labelIds = new Map<number, number>()
  readonly #ids = new Map<string, number>()
  readonly #nodes = new Map<number, Map<number, number>>()
  readonly #envelopes = new Map<number, Map<number, number>>()
  /** Dense ids of receiver states, by base and local state. */
  readonly #receivers = new Map<number, Map<number, number>>()
  #receiverCount = 0
  readonly #base: Memoised<number> | undefined

  constructor(
    readonly system: System,
    readonly view?: RelativeView<AnyView>,
  ) {
    this.#base = view && new Memoised(system, (projected) => this.#callView('base', () => view.base(projected)))
  }

  get isEquality(): boolean {
    return this.view === undefined && this.system.at.budgets.timeout < 0
  }

  /** Writes the key of the state's equivalence class to `words`. */
  computeKey(state: ArrayLike<number>, length = state.length): void {
    const { at, cluster } = this.system
    if (length > this.words.length) this.words = new Int32Array(2 * length)
    const { words } = this
    for (let i = 0; i < length; i++) words[i] = state[i]!
    this.length = length
    if (at.budgets.timeout >= 0) words[at.budgets.timeout] = 0
    if (this.view === undefined) return
    const own = Array.from({ length }, (_, i) => state[i]!)
    const base = this.#base!.of(own)
    for (let node = 0; node < cluster.nodes.length; node++) words[node] = this.#nodeKey(own[node]!, base)
    if (at.observers >= 0) words[at.observers] = 0
    words[at.history] = 0
    for (let i = at.network; i < length; i++) words[i] = this.#envelopeKey(own, own[i]!, base)
    if (!cluster.fifo) sortInFlight(words, at.network, length)
  }

  /** Whether two equivalent states, both in normal form, differ in something that the view leaves out. */
  hidesDifference(before: ArrayLike<number>, after: ArrayLike<number>): boolean {
    if (this.view === undefined) return false
    for (let i = 0; i < before.length; i++)
      if (before[i] !== after[i] && i !== this.system.at.budgets.timeout) return true
    return false
  }

  /** The deliveries of the messages that stay in flight during a step, but look different in the view after it. */
  shiftedDeliveries(before: readonly number[], after: readonly number[]): number[] {
    if (this.view === undefined) return []
    const { at, messages } = this.system
    const [from, to] = [this.#base!.of(before), this.#base!.of(after)]
    const shifted: number[] = []
    for (let i = at.network; i < before.length; i++) {
      const envelope = before[i]!
      const receiver = messages.receiverOf(envelope)
      if ((from === to && before[receiver] === after[receiver]) || !after.includes(envelope, at.network)) continue
      if (this.#envelopeKey(before, envelope, from) !== this.#envelopeKey(after, envelope, to))
        shifted.push(eventOf(EVENT.deliver, envelope))
    }
    return shifted
  }

  /** The labels that `shiftedDeliveries` have before the step. */
  shiftedLabels(before: readonly number[], after: readonly number[]): number[] {
    return this.shiftedDeliveries(before, after).map((event) => this.label(before, event))
  }

  /**
   * Creates the error for two states that the view identifies, although the step with this label distinguishes them.
   */
  inconsistentView(set: States, first: number, second: number, label: number): ModelError {
    const space = new ClusterSpace(this.system)
    const [a, b] = [first, second].map((index) => runTo(space, set, index))
    const error = new ModelError(
      protocolName(this.system.cluster.protocol),
      `expected states that are equal in the view '${this.view!.name}' to have the same future, got two ` +
        `(after ${a!.length} and after ${b!.length} steps) where '${this.labels[label]!.name}' leads to ` +
        'states that differ in it, or is possible in one of them only',
    )
    error.schedule = b!.schedule()
    return error
  }

  /** Returns the label of an event in a state, as an index into `labels`. */
  label(state: readonly number[], event: number): number {
    // An input that is lost in a crash belongs to that fault, so no fairness applies to it.
    const losing = losingNodeOf(this.system, state, event)
    if (losing >= 0) return this.label(state, eventOf(EVENT.crash, losing))
    const kind = kindOf(event)
    if (kind === EVENT.invoke) {
      const client = clientOf(event)
      // The client may want an option that no node can take now, so fairness does not force it to invoke another.
      if (hasBlockedOption(this.system, state, client)) return this.#labelId(UNFORCED_INVOCATION, event)
      return this.#labelId(eventOf(kind, client), event)
    }
    if (this.view === undefined || KINDS[kind]!.of !== 'message') return this.#labelId(event, event)
    return this.#labelId(eventOf(kind, this.#envelopeKey(state, operandOf(event), this.#base!.of(state))), event)
  }

  #labelId(key: number, event: number): number {
    let id = this.#labelIds.get(key)
    if (id === undefined) {
      const label = fairnessLabelOf(this.system, event)
      id = this.labels.push(key === UNFORCED_INVOCATION ? { ...label, kinds: [] } : label) - 1
      this.#labelIds.set(key, id)
    }
    return id
  }

  #nodeKey(local: number, base: number): number {
    const { locals } = this.system
    return cached(this.#nodes, base, local, () => {
      const projected = this.#callView('node', () => this.view!.node(locals.stateOf(local) as never, base))
      return this.#idOf([projected, locals.diskOf(local) ?? null, locals.timersOf(local), locals.flagsOf(local)])
    })
  }

  /** The view of a message also depends on the state of its receiver. */
  #envelopeKey(state: readonly number[], envelope: number, base: number): number {
    const { messages, locals } = this.system
    const receiver = state[messages.receiverOf(envelope)]!
    const receiverId = cached(this.#receivers, base, receiver, () => this.#receiverCount++)
    return cached(this.#envelopes, receiverId, envelope, () => {
      const projected = this.#callView('message', () =>
        this.view!.message(messages.bodyOf(envelope) as never, base, locals.stateOf(receiver) as never),
      )
      return this.#idOf([projected, messages.senderOf(envelope), messages.receiverOf(envelope)])
    })
  }

  #idOf(value: unknown): number {
    const text = canonicalText(toJson(value))
    let id = this.#ids.get(text)
    if (id === undefined) {
      id = this.#ids.size
      this.#ids.set(text, id)
    }
    return id
  }

  #callView<T>(what: string, call: () => T): T {
    try {
      return call()
    } catch (error) {
      const message = error instanceof Error ? error.message : stringifyThrown(error)
      const location = protocolName(this.system.cluster.protocol)
      throw new ModelError(location, `${what} of the view '${this.view!.name}' threw: ${message}`, { cause: error })
    }
  }
}

function cached(tables: Map<number, Map<number, number>>, first: number, second: number, make: () => number): number {
  let table = tables.get(first)
  if (table === undefined) {
    table = new Map()
    tables.set(first, table)
  }
  let value = table.get(second)
  if (value === undefined) {
    value = make()
    table.set(second, value)
  }
  return value
}
