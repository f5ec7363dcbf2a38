/**
 * Compares reactions and observer steps with those under permuted node names. If they agree everywhere, permuted states
 * have permuted successors.
 */

import { PairTable } from '../../../../kernel/base/integers/index.js'
import {
  type ChosenEvent,
  catchModelError,
  describe,
  EVENT,
  eventOf,
  ModelError,
  protocolName,
  type State,
  type System,
  timeoutEvent,
} from '../../../../kernel/index.js'
import { isDeliverable, ReductionError } from '../../../../kernel/system/index.js'
import type { NodeRenaming } from '../../../state-space/node-renaming.js'
import { ReactionImages } from './reaction-images.js'

interface Comparisons {
  readonly images: readonly ReactionImages[]
  /** Pairs of a reaction and an observer state that were compared. */
  readonly done: PairTable
}

export class SymmetryCheck {
  /** By clock reading: a handler may read the clock at one node only. */
  readonly #comparisons = new Map<number, Comparisons>()
  /** The choice being compared, to which an error is attributed. */
  choice: ChosenEvent | undefined

  constructor(
    readonly system: System,
    /** Generators suffice if every state is visited. If only representatives are, the whole group is needed. */
    readonly renamings: readonly NodeRenaming[],
  ) {}

  get reactions(): number {
    return [...this.#comparisons.values()]
      .flatMap(({ images }) => images)
      .reduce((sum, { compared }) => sum + compared, 0)
  }

  /** Throws `ReductionError` if a step from this state differs under permuted names. */
  visit(state: State): void {
    if (this.renamings.length === 0) return
    const events: number[] = []
    this.system.enabled(state, events, events)
    for (const event of events) this.#visitEvent(state, event)
    this.choice = undefined
  }

  /** Also compares events that are disabled because they have no effect here: at another node they may have one. */
  visitIgnored(state: State): void {
    const { system } = this
    const { cluster, locals, at } = system
    if (!cluster.keepsIgnored) return
    for (let i = at.network; i < state.length; i++)
      if (isDeliverable(system, state, i)) this.#visitEvent(state, eventOf(EVENT.deliver, state[i]!))
    for (const node of cluster.nodes.keys())
      if (locals.canStep(state[node]!))
        for (const timer of cluster.timers.in(locals.timersOf(state[node]!)))
          if (system.mayTimeOut(state, timeoutEvent(node, timer))) this.#visitEvent(state, timeoutEvent(node, timer))
  }

  #visitEvent(state: State, event: number): void {
    const { system } = this
    const { reactions, locals, cluster, at } = system
    this.choice = { event, alternative: 0 }
    const first = system.alternatives(state, event)
    // Events without a handler are symmetric by the choice of the renamings.
    if (first < 0) return
    const { before } = reactions.reaction(first)
    const now = system.nowAt(state, locals.nodeOf(before))
    const comparisons = this.#comparisonsAt(now)
    const observers = at.observers < 0 ? 0 : state[at.observers]!
    if (comparisons.done.get(first, observers) >= 0) return
    comparisons.done.set(first, observers, 1)
    for (const images of comparisons.images) {
      const mismatch = catchModelError(() => images.compare(first, now))
      if (mismatch !== undefined) {
        const difference =
          mismatch instanceof ModelError
            ? `fails (${mismatch.message})`
            : `should lead to ${mismatch.expected}, got ${mismatch.got}`
        throw this.#error(
          `${cluster.nodes[locals.nodeOf(before)]!.role}.symmetric`,
          `expected the role to be symmetric, as it is declared: with ${images.renaming.names}, ${this.#text(state, event)} in state ${JSON.stringify(locals.jsonOf(before))} ${difference}`,
        )
      }
      if (at.observers >= 0) for (const id of reactions.idsFrom(first)) this.#visitObservers(state, event, id, images)
    }
  }

  #comparisonsAt(now: number): Comparisons {
    if (!this.#comparisons.has(now)) {
      const images = this.renamings.map((renaming) => new ReactionImages(this.system, renaming))
      this.#comparisons.set(now, { images, done: new PairTable(16) })
    }
    return this.#comparisons.get(now)!
  }

  #visitObservers(state: State, event: number, reaction: number, images: ReactionImages): void {
    const { observers, at } = this.system
    const all = state[at.observers]!
    const expected = images.renaming.observers(observers.observe(all, reaction))
    const got = observers.observe(images.renaming.observers(all), images.of(reaction))
    if (got === expected) return
    const differing = observers.names.findIndex((_, i) => observers.partOf(got, i) !== observers.partOf(expected, i))
    const [wanted, found] = [expected, got].map((id) => JSON.stringify(observers.jsonOf(id, differing)))
    throw this.#error(
      `observers.${observers.names[differing]}`,
      `expected an observer that is symmetric, as the roles that it sees are declared: with ${images.renaming.names}, ${this.#text(state, event)} should lead to ${wanted}, got ${found}`,
    )
  }

  #text(state: State, event: number): string {
    return JSON.stringify(describe(this.system, state, { event, alternative: 0 }, false))
  }

  #error(entry: string, problem: string): ReductionError {
    return new ReductionError('symmetry', `${protocolName(this.system.cluster.protocol)}: ${entry}`, problem)
  }
}
