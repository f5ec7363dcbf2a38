/** The view of a state that properties receive, and memoisation of functions of views. */

import { ModelError } from '../base/errors.js'
import { PairTable } from '../base/integers/index.js'
import type { NodeId } from '../base/scheduled-event.js'
import { watchArray, watchValue } from '../guards/slips/index.js'
import { trapUnknownReads } from '../guards/unknown-fields.js'
import type { AnyView } from '../protocol/view-types.js'
import { protocolName } from '../system/cluster.js'
import { NETWORK_BIT, type State, slotBit } from '../system/layout.js'
import { readObserver } from '../system/stopped-observer.js'
import type { System } from '../system/system.js'
import { guardState } from '../user-code/scope.js'
import { CONFIG, HISTORY, IDS, IN_FLIGHT, NODES, OBSERVERS as OBSERVER_TABLE, roleShape } from '../user-code/shapes.js'
import { VIEW_CONTEXT, VIEW_SOURCE } from '../vocabulary/runtime.js'
import { implementationOf } from './implementation.js'
import { modelKind } from './model-kind.js'
import { type Networks, networksOf } from './networks.js'

/** @internal The system behind the view of a simulation. */
export interface ViewSource {
  readonly system: System
  /** The id of a node's local state. It counts as a read of that node. */
  localOf(node: NodeId): number
}

const NETWORK = -1
/** Pseudo-slot for a read of the first observer. Observer `i` has slot `OBSERVERS - i`. */
const OBSERVERS = -2
/** An unexplored branch of the decision tree. */
const NONE = -1

/** The state that a view shows, and a listener for each slot read: a position of the vector, or a pseudo-slot. */
interface Cursor {
  state: State
  onRead: (slot: number) => void
}

/** The states of a run, and the slots that each of its steps changed. */
interface StatesOfRun {
  readonly states: readonly State[]
  readonly changes: readonly number[]
}

/** Returns the view of `state`. `onRead` receives each slot that is read (see `Cursor`). */
export function viewOf(system: System, state: State, onRead: (slot: number) => void = () => {}): AnyView {
  return viewAt(system, { state, onRead }, (shown) => networksOf(system).entriesOf(shown))
}

/** Returns a reusable view that shows whichever state its cursor holds. */
function viewAt(system: System, cursor: Cursor, listInFlight: (state: State) => AnyView['inFlight']): AnyView {
  const { cluster, locals, at } = system
  const { runtime } = cluster.protocol.definition
  const { exposesView } = modelKind(cluster.protocol)
  const nodes = trapUnknownReads({}, NODES)
  const ids: Record<string, NodeId[]> = {}
  for (const { role, id } of cluster.nodes) ids[role] = [...(ids[role] ?? []), id]
  const positions = new Map(cluster.nodes.map(({ id }, index) => [id, index]))
  const positionOf = (id: NodeId): number => {
    const index = positions.get(id)
    if (index === undefined) throw new Error(`expected a node of the cluster, got ${id}`)
    cursor.onRead(index)
    return index
  }
  const stateAt = (index: number): unknown => {
    const state = locals.stateOf(cursor.state[index]!)
    if (runtime !== undefined && cluster.nodes[index]!.definition.runtime?.isServer)
      guardState.scope?.slips?.watchServerData((state as { readonly data: unknown }).data)
    return state
  }
  for (const role of Object.keys(cluster.protocol.definition.roles)) {
    ids[role] ??= []
    const own = [...cluster.nodes.keys()].filter((index) => cluster.nodes[index]!.role === role)
    const shape = roleShape(role)
    defineLazy(nodes, role, () => {
      for (const index of own) cursor.onRead(index)
      return watchArray(own.map(stateAt), shape)
    })
  }
  const observers = observerTable(system.observers.names, (index) => {
    cursor.onRead(OBSERVERS - index)
    system.viewed.observers = true
    return system.observers.valueOf(cursor.state[at.observers]!, index)
  })
  const view = trapUnknownReads({ nodes })
  defineLazy(view, 'ids', () => watchValue(ids, IDS))
  // The adapter of a machine finds the running machine by the identity of its configuration.
  defineLazy(view, 'config', () => (exposesView ? watchValue(cluster.config, CONFIG) : cluster.config))
  Object.assign(view, { observers })
  defineLazy(view, 'history', () => {
    cursor.onRead(at.history)
    system.viewed.history = true
    return watchArray(system.histories.eventsOf(cursor.state[at.history]!), HISTORY)
  })
  defineLazy(view, 'time', () => {
    if (at.time < 0) return 0
    cursor.onRead(at.time)
    return system.timeAt(cursor.state)
  })
  defineLazy(view, 'inFlight', () => {
    cursor.onRead(NETWORK)
    system.viewed.inFlight = true
    return watchArray(listInFlight(cursor.state), IN_FLIGHT)
  })
  const isUp = (id: NodeId): boolean => system.isUp(cursor.state, positionOf(id))
  const stateOf = (id: NodeId): unknown => stateAt(positionOf(id))
  if (runtime !== undefined) {
    Object.defineProperty(view, VIEW_CONTEXT, { value: cluster.nodes[0]!.context })
    const source: ViewSource = { system, localOf: (id) => cursor.state[positionOf(id)]! }
    Object.defineProperty(view, VIEW_SOURCE, { value: source })
    for (const index of cluster.nodes.keys())
      cluster.guards.slips.noteBuiltInState(locals.stateOf(system.initial[index]!))
  }
  const whole = Object.assign(view, { isUp, stateOf }) as unknown as AnyView
  return implementationOf(cluster.protocol.definition)?.guardView(whole) ?? whole
}

/** @internal The `observers` of a view. They are read on demand, so that a stopped one affects only its readers. */
export function observerTable(names: readonly string[], stateOf: (index: number) => unknown): object {
  const table = trapUnknownReads({}, OBSERVER_TABLE)
  for (const [index, name] of names.entries()) defineLazy(table, name, () => readObserver(name, stateOf(index)))
  return table
}

function defineLazy(target: object, name: string, compute: () => unknown): void {
  Object.defineProperty(target, name, { enumerable: true, get: compute })
}

/**
 * Memoises a pure function of views as a decision tree. Each read of such a function depends only on its earlier reads,
 * so states that agree on the slots read share a result. A hit costs one lookup per slot, or only a comparison if those
 * slots are unchanged since the last call.
 */
export class Memoised<T> {
  /** The slot that each fork of the tree reads. */
  readonly #slots: number[] = []
  /** Maps a fork and its slot's value to the next fork (`2 * fork`) or to a result (`2 * result + 1`). */
  readonly #branches = new PairTable(16)
  readonly #answers: T[] = []
  readonly #answerIds = new Map<T, number>()
  readonly #networks: Networks
  readonly #cursor: Cursor
  /** Calls `compute` for the cursor's state. */
  readonly #call: () => T
  /** The positions of the state vector read for the last result. */
  readonly #lastPositions: number[] = []
  /** The values at those positions. */
  readonly #lastWords: number[] = []
  #lastLength = 0
  /** Those positions as a `slotBit` mask. */
  #lastBits = 0
  #last = NONE
  #root = NONE
  calls = 0
  /** All positions ever read, as a `slotBit` mask. States that agree on them have the same result. */
  everRead = 0

  constructor(
    readonly system: System,
    /** Engines that keep their own memos call it without the state. */
    readonly compute: (view: AnyView, state?: State) => T,
  ) {
    this.#cursor = { state: system.initial, onRead: () => {} }
    this.#networks = networksOf(system)
    const view = viewAt(system, this.#cursor, (state) => this.#networks.recentEntriesOf(state))
    const call = (): T => compute(view, this.#cursor.state)
    this.#call = system.native?.memoise(call, () => this.#readNativeNode()) ?? call
  }

  of(state: State): T {
    if (!this.#matchesLast(state)) this.#last = this.#find(state)
    return this.#answers[this.#last]!
  }

  /** @internal Whether the result for the state depends on this position of the state vector. */
  reads(state: State, position: number): boolean {
    this.of(state)
    return this.#lastPositions.slice(0, this.#lastLength).includes(position)
  }

  /**
   * Returns the index of the first state whose result is wanted, or -1. Skips steps that changed no slot that was read.
   */
  firstIndex({ states, changes }: StatesOfRun, isWanted: (answer: T) => boolean): number {
    let unwanted = NONE
    for (let i = 0; i < states.length; i++) {
      if (i > 0 && (changes[i - 1]! & this.#lastBits) === 0) continue
      const state = states[i]!
      if (!this.#matchesLast(state)) this.#last = this.#find(state)
      if (this.#last === unwanted) continue
      if (isWanted(this.#answers[this.#last]!)) return i
      unwanted = this.#last
    }
    return -1
  }

  #matchesLast(state: State): boolean {
    if (this.#last === NONE) return false
    for (let i = 0; i < this.#lastLength; i++) if (state[this.#lastPositions[i]!] !== this.#lastWords[i]) return false
    return true
  }

  #find(state: State): number {
    let at = this.#root
    this.#lastLength = 0
    this.#lastBits = 0
    while (at >= 0 && (at & 1) === 0) {
      const fork = at >> 1
      const slot = this.#slots[fork]!
      this.#note(state, slot)
      at = this.#branches.get(fork, this.#key(state, slot))
    }
    return at < 0 ? this.#evaluate(state) : at >> 1
  }

  #note(state: State, slot: number): void {
    // The network has no fixed position. Storing an impossible value forces a full lookup next time.
    const position = slot >= 0 ? slot : slot === NETWORK ? 0 : this.system.at.observers
    this.#lastBits |= slot === NETWORK ? NETWORK_BIT : slotBit(position)
    this.everRead |= this.#lastBits
    this.#lastPositions[this.#lastLength] = position
    this.#lastWords[this.#lastLength++] = slot === NETWORK ? NONE : state[position]!
  }

  #key(state: State, slot: number): number {
    if (slot >= 0) return state[slot]!
    if (slot !== NETWORK) return this.system.observers.partOf(state[this.system.at.observers]!, OBSERVERS - slot)
    return this.#networks.idOf(state)
  }

  #evaluate(state: State): number {
    const slots: number[] = []
    this.#cursor.state = state
    this.#cursor.onRead = (slot) => {
      // Not `includes`, which is hooked while a property runs.
      for (const known of slots) if (known === slot) return
      slots.push(slot)
    }
    this.calls++
    this.#last = NONE // in case the function throws
    const answer = this.#answerId(this.#call())
    let put = (child: number): void => {
      this.#root = child
    }
    let at = this.#root
    for (const slot of slots) {
      if (at === NONE) {
        at = 2 * (this.#slots.push(slot) - 1)
        put(at)
      } else if ((at & 1) === 1 || this.#slots[at >> 1] !== slot) throw this.#impure()
      const [fork, key] = [at >> 1, this.#key(state, slot)]
      put = (child) => this.#branches.set(fork, key, child)
      at = this.#branches.get(fork, key)
    }
    // An earlier call read further slots after the same reads.
    if (at !== NONE) throw this.#impure()
    put(2 * answer + 1)
    this.#lastLength = 0
    this.#lastBits = 0
    for (const slot of slots) this.#note(state, slot)
    return answer
  }

  /** Records a read of the node, because a hit in its memo bypasses the view. */
  #readNativeNode(): State {
    this.#cursor.onRead(0)
    return this.#cursor.state
  }

  #answerId(answer: T): number {
    let id = this.#answerIds.get(answer)
    if (id === undefined) {
      id = this.#answers.push(answer) - 1
      this.#answerIds.set(answer, id)
    }
    return id
  }

  #impure(): ModelError {
    return new ModelError(
      protocolName(this.system.cluster.protocol),
      'a property is impure: it read different parts of equal states',
    )
  }
}
