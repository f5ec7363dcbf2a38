/**
 * The explicit part of a symbolic state space. A context is a state without its nodes and its network: the observers, the
 * clients and their history, the partition, the budgets and the time. Each context has a set of words.
 */
import { PairTable, Sequences } from '../../../kernel/base/integers/index.js'
import { EVENT, kindOf, type State, type System } from '../../../kernel/index.js'
import { clientWord, FLAG, KINDS } from '../../../kernel/system/index.js'
import { NO_WORDS, type WordSet } from './diagram/index.js'

export class StateContext {
  /** The words that are known to be reachable in this context. */
  words: WordSet = NO_WORDS
  /** Reachable words that still have to be saturated. They may contain dead messages. */
  pending: WordSet = NO_WORDS
  /** Whether `words` holds words that were not expanded, because their saturation was suspended. */
  isSuspended = false
  /** The contexts that have a step into this one, in the order of discovery. */
  readonly sources: StateContext[] = []

  constructor(
    readonly id: number,
    /** A state with an empty network. Its nodes are placeholders. */
    readonly state: State,
    /** Identifies all that a node's step reads of the context: the observers, the partition and the clocks. */
    readonly scene: number,
    /** Identifies the scene without the observers. It is numbered together with the scenes. */
    readonly environment: number,
    /** Budgets spent, operations begun and ended, and ticks. No step decreases it. */
    readonly progress: number,
  ) {}
}

export class ContextTable {
  readonly all: StateContext[] = []
  readonly #ids = new Sequences()
  readonly #scenes = new Sequences()
  readonly #edges = new PairTable()
  readonly #key: Int32Array
  /** Paused nodes, for which the kernel lists events without calling a handler. */
  readonly #placeholders: readonly number[]
  readonly #environmentSlots: readonly number[]
  readonly #budgetSlots: readonly number[]

  constructor(readonly system: System) {
    const { at, cluster, locals, initial } = system
    this.#key = new Int32Array(at.network)
    this.#placeholders = cluster.nodes.map((_, node) => locals.withFlags(initial[node]!, FLAG.up | FLAG.paused))
    const clocks = at.time < 0 ? [] : Array.from({ length: at.network - at.time }, (_, i) => at.time + i)
    this.#environmentSlots = [at.partition, ...clocks]
    this.#budgetSlots = Object.values(at.budgets).filter((slot) => slot >= 0)
  }

  /** The context of a state, which is added if it is new. */
  intern(state: ArrayLike<number>): StateContext {
    const id = this.#ids.number(this.#key, this.#loadKey(state))
    return this.all[id] ?? this.#add(state)
  }

  find(state: State): StateContext | undefined {
    return this.all[this.#ids.find(this.#key, this.#loadKey(state))]
  }

  link(source: StateContext, target: StateContext): void {
    if (source === target || this.#edges.get(source.id, target.id) >= 0) return
    this.#edges.set(source.id, target.id, 1)
    target.sources.push(source)
  }

  /** The enabled events that change only the context. On a synchronous network, words may still disable a tick. */
  environmentEvents({ state }: StateContext): number[] {
    const events: number[] = []
    this.system.enabled(state, events, events)
    return events.filter((event) => KINDS[kindOf(event)]!.of !== 'node' && kindOf(event) !== EVENT.forge)
  }

  #loadKey(state: ArrayLike<number>): number {
    const first = this.#placeholders.length
    const length = this.#key.length - first
    for (let i = 0; i < length; i++) this.#key[i] = state[first + i]!
    return length
  }

  #add(given: ArrayLike<number>): StateContext {
    const { at, initial } = this.system
    const state = this.#placeholders.slice()
    for (let slot = state.length; slot < at.network; slot++) state.push(given[slot]!)
    for (const [i, slot] of this.#environmentSlots.entries()) this.#key[i] = state[slot]!
    const { length } = this.#environmentSlots
    const environment = this.#scenes.number(this.#key, length)
    this.#key[length] = state[at.observers] ?? 0
    const scene = at.observers < 0 ? environment : this.#scenes.number(this.#key, length + 1)
    let progress = this.system.timeAt(state)
    for (const slot of this.#budgetSlots) progress += initial[slot]! - state[slot]!
    for (let slot = at.clients; slot < at.history; slot++)
      progress += 2 * clientWord.workloadPosition(state[slot]!) + Number(clientWord.isPending(state[slot]!))
    const context = new StateContext(this.all.length, state, scene, environment, progress)
    this.all.push(context)
    return context
  }
}
