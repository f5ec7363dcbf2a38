/**
 * Verifies after a search that no dropped message could have had an effect in a later state. If so, each run of the
 * protocol is a run of the reduced search with extra deliveries that change nothing.
 *
 * The first pass follows dropped messages through the receiver's local states only. It is cheap and over-approximates.
 * The second pass follows the remaining suspects through the global state graph, and is exact.
 */

import { PairTable } from '../../../../kernel/base/integers/index.js'
import {
  catchModelError,
  ModelError,
  protocolName,
  type State,
  type System,
  timeoutEvent,
} from '../../../../kernel/index.js'
import { InapplicableReduction } from '../../../../kernel/system/index.js'
import type { NodeRenaming } from '../../../state-space/node-renaming.js'
import { generators } from '../../../state-space/permutations.js'
import { representative } from './concrete-run.js'
import { DeliveryProbe } from './delivery-probe.js'
import { LocalGraph } from './local-graph.js'
import type { ReducedSpace } from './reduced-space.js'
import type { SearchedStates } from './searched-states.js'

/** Whether `obsolete` disables timers that send only obsolete messages. This applies to unreduced searches too. */
export const suppressesTimers = ({ cluster, obsolete }: System): boolean =>
  obsolete.isDeclared && cluster.keepsIgnored && cluster.repeats

/** The first pass, and the test of the second one. Neither depends on how states are stored. */
export class ObsoleteAnalysis {
  readonly #system: System
  readonly #probe: DeliveryProbe
  readonly #renamings: readonly NodeRenaming[]

  constructor(
    readonly space: ReducedSpace,
    /** Throws if the search is to stop. */
    readonly poll: () => void,
  ) {
    this.#system = space.system
    this.#probe = new DeliveryProbe(space.system)
    this.#renamings = space.symmetry?.renamings.slice(1) ?? []
  }

  /** For each local state, a superset of the envelopes that may have been dropped on the way to it. */
  #propagateLocally(): ReadonlyMap<number, readonly number[]> {
    const group = this.space.symmetry?.renamings
    const renamings = group ? generators(group.map(({ permutation }) => permutation)).map((i) => group[i]!) : []
    const graph = new LocalGraph(this.#system, renamings)
    const dropped = new Map<number, number[]>()
    const seen = new PairTable()
    const pending: number[] = []
    const add = (local: number, envelope: number): void => {
      if (!isNewPair(seen, local, envelope)) return
      if (!dropped.has(local)) dropped.set(local, [])
      dropped.get(local)!.push(envelope)
      pending.push(envelope, local)
    }
    const { deadPairs } = this.#system.obsolete
    for (let i = 0; i < deadPairs.length; i += 2) add(deadPairs[i]!, deadPairs[i + 1]!)
    while (pending.length > 0) {
      this.poll()
      const [local, envelope] = [pending.pop()!, pending.pop()!]
      graph.forEachSuccessor(local, envelope, (after) => add(after, envelope))
      for (const renaming of renamings) add(renaming.local(local), renaming.envelope(envelope))
    }
    return dropped
  }

  /** The possibly dropped envelopes that have an effect in some searched state, closed under symmetry. */
  findSuspects(states: Iterable<State>): ReadonlySet<number> {
    const dropped = this.#propagateLocally()
    const system = this.#system
    const { locals, observers, at, cluster } = system
    const suspects = new Set<number>()
    const [timesSeen, observersSeen] = [new PairTable(), new PairTable()]
    const partsSeen = observers.names.map(() => new PairTable())
    const probeHandlers = (local: number, now: number): boolean => {
      // The table holds 32-bit keys, which a late time exceeds.
      if (!isNewPair(timesSeen, local, system.times.wordOf(now))) return false
      for (const envelope of dropped.get(local)!)
        if (!suspects.has(envelope) && this.#probe.effectOn(local, envelope, now) !== undefined) suspects.add(envelope)
      return true
    }
    const probeObservers = (local: number, all: number): boolean => {
      if (!isNewPair(observersSeen, local, all)) return false
      for (const [i, seen] of partsSeen.entries())
        if (isNewPair(seen, local, observers.partOf(all, i)))
          for (const envelope of this.#probe.noticedBy(i, all, local, dropped.get(local)!)) suspects.add(envelope)
      return true
    }
    for (const state of states) {
      for (let node = 0; node < cluster.nodes.length; node++) {
        const local = state[node]!
        if (!dropped.has(local) || !locals.canStep(local)) continue
        const now = system.nowAt(state, node)
        if (probeHandlers(local, now)) for (const renaming of this.#renamings) probeHandlers(renaming.local(local), now)
        if (at.observers < 0 || !probeObservers(local, state[at.observers]!)) continue
        for (const renaming of this.#renamings)
          probeObservers(renaming.local(local), renaming.observers(state[at.observers]!))
      }
    }
    for (const envelope of [...suspects])
      for (const renaming of this.#renamings) suspects.add(renaming.envelope(envelope))
    return suspects
  }

  /** Throws `ReductionError` if delivering a dropped envelope in this state would have an effect. */
  expectNoEffect(state: State, dropped: number): void {
    const { messages, locals, obsolete, observers, at, cluster } = this.#system
    const node = messages.receiverOf(dropped)
    if (!locals.canStep(state[node]!)) return
    const now = this.#system.nowAt(state, node)
    for (const renaming of [undefined, ...this.#renamings]) {
      const local = renaming?.local(state[node]!) ?? state[node]!
      const envelope = renaming?.envelope(dropped) ?? dropped
      const effect = this.#probe.effectOn(local, envelope, now)
      if (effect !== undefined) throw obsolete.refutation(local, envelope, `its later delivery ${effect}`)
      // A network that keeps ignored messages never shows them to observers.
      if (at.observers < 0 || cluster.keepsIgnored) continue
      const all = renaming?.observers(state[at.observers]!) ?? state[at.observers]!
      const name = observers.names.find((_, i) => this.#probe.noticedBy(i, all, local, [envelope]).length > 0)
      if (name !== undefined) throw obsolete.refutation(local, envelope, `its delivery changes observer ${name}`)
    }
  }
}

export class ObsoleteVerifier {
  readonly #system: System
  readonly #analysis: ObsoleteAnalysis

  constructor(
    readonly space: ReducedSpace,
    readonly states: SearchedStates,
  ) {
    this.#system = space.system
    this.#analysis = new ObsoleteAnalysis(space, () => states.poll())
  }

  /** Throws `ReductionError` if a dropped message can have an effect. */
  verify(): void {
    if (this.#system.obsolete.deadPairs.length === 0) return
    const suspects = this.#analysis.findSuspects(this.#allStates())
    if (suspects.size > 0) this.#propagateGlobally(suspects)
  }

  *#allStates(): Generator<State> {
    for (let index = 0; index < this.states.size; index++) yield this.states.read(index)
  }

  /** Data-flow analysis: a suspect belongs to a state if it was dropped on some path to that state. */
  #propagateGlobally(suspects: ReadonlySet<number>): void {
    const system = this.#system
    const { states, space } = this
    const dropped = new Array<readonly number[]>(states.size).fill([])
    const queue = [...dropped.keys()]
    const isQueued = new Uint8Array(states.size).fill(1)
    const flowInto = (state: State, earlier: readonly number[]): void => {
      const isDropped = (envelope: number) =>
        space.dropsDead && suspects.has(envelope) && system.obsolete.isDeadIn(state, envelope)
      const carried = [...earlier, ...system.inFlight(state).filter(isDropped)]
      if (carried.length === 0) return
      const index = states.find(representative(space, state))
      // A successor may be missing only if the search never expanded its predecessor.
      if (index < 0 && states.isPrefixExpanded) throw this.#unverifiable()
      if (index < 0) return
      const renaming = space.lastRenaming
      const merged = new Set([...dropped[index]!, ...carried.map((each) => renaming?.envelope(each) ?? each)])
      if (merged.size === dropped[index]!.length) return
      dropped[index] = [...merged]
      if (isQueued[index] === 0) queue.push(index)
      isQueued[index] = 1
    }
    flowInto(system.initial, [])
    for (const index of queue) {
      isQueued[index] = 0
      const state = [...states.read(index)]
      for (const envelope of dropped[index]!) this.#analysis.expectNoEffect(state, envelope)
      if (index >= states.expanded) continue
      const failure = catchModelError(() => {
        const events: number[] = []
        system.enabled(state, events, events)
        const carried = [
          ...dropped[index]!,
          ...this.#suppressedSends(state, events).filter((each) => suspects.has(each)),
        ]
        for (const event of events)
          for (let alternative = 0; alternative < system.alternativeCount(state, event); alternative++)
            flowInto(system.successor(state, event, alternative), carried)
      })
      if (failure instanceof ModelError && states.isPrefixExpanded) throw failure
    }
  }

  #unverifiable(): InapplicableReduction {
    const name = protocolName(this.#system.cluster.protocol)
    return new InapplicableReduction('obsolete', name, 'obsolete could not be verified on the states held in memory')
  }

  /** The envelopes that disabled timers would have added to the network. */
  #suppressedSends(state: State, enabled: readonly number[]): number[] {
    const system = this.#system
    const { cluster, locals, reactions, at } = system
    if (!suppressesTimers(system)) return []
    return [...cluster.nodes.keys()]
      .filter((node) => locals.canStep(state[node]!))
      .flatMap((node) => cluster.timers.in(locals.timersOf(state[node]!)).map((timer) => timeoutEvent(node, timer)))
      .filter((event) => !enabled.includes(event) && system.mayTimeOut(state, event))
      .flatMap((event) => reactions.idsFrom(system.alternatives(state, event)))
      .flatMap((id) => reactions.reaction(id).sends)
      .filter((envelope) => !state.includes(envelope, at.network))
  }
}

function isNewPair(seen: PairTable, a: number, b: number): boolean {
  if (seen.get(a, b) >= 0) return false
  seen.set(a, b, 1)
  return true
}
