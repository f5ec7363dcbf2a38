/**
 * Prunes the polygraph to a fixpoint: if one order of two writes would close a cycle, the other is added.
 *
 * Sources: Tan et al., "Cobra" (2020); Huang et al., "Efficient black-box checking of snapshot isolation in databases"
 * (PolySI, 2023).
 */

import { Int32Vector } from '../../../kernel/base/integers/index.js'
import type { Limits } from '../../verdict.js'
import { STOPPED, StopPoller, Stopped } from '../levels/index.js'
import { NONE } from '../observations/index.js'
import { CLOSES, ORDERS } from './edge-list.js'
import { Inferences } from './inferences.js'
import type { OpenRead, Polygraph } from './polygraph.js'
import { ReadPruner } from './prune-reads.js'
import { Reachability } from './reach.js'

/** A contradiction among the edges added before `round`. */
export type Refutation = { readonly round: number } & (
  | { readonly type: 'cycle' }
  /** A `CLOSES` edge forms a cycle with a path of `SHOWS` edges. */
  | { readonly type: 'closed'; readonly edge: number }
  /** Both orders of two writes close a cycle. */
  | { readonly type: 'neither'; readonly first: number; readonly second: number }
  /** Every possible source of a read closes a cycle. */
  | { readonly type: 'unread'; readonly read: OpenRead }
)

type Pruned =
  | { readonly type: 'refuted'; readonly refutation: Refutation }
  | { readonly type: 'open' }
  | { readonly type: 'unfinished'; readonly reason: string }

/** Maximum number of undecided write pairs (a few hundred megabytes). */
const PAIRS_MAX = 2 ** 24
const [BEFORE_INFEASIBLE, AFTER_INFEASIBLE] = [1, 2]

export class Pruner {
  readonly reach: Reachability
  readonly visible: Reachability
  readonly inferences = new Inferences()
  /** Undecided slot pairs, as parallel arrays. */
  readonly pairFirst = new Int32Vector()
  readonly pairSecond = new Int32Vector()
  #infeasible = new Uint8Array(0)
  /** Head of each slot's linked list of successors that already have edges. */
  readonly #successorHead: Int32Array
  readonly #successorNext = new Int32Vector()
  readonly #successors = new Int32Vector()
  #hasChanged = false
  readonly #reads: ReadPruner | undefined
  readonly #poller: StopPoller

  constructor(
    private readonly polygraph: Polygraph,
    limits: Limits,
  ) {
    const { nodes, edges, layout, chains, slotNode, openReads } = polygraph
    const poller = new StopPoller(limits)
    this.#poller = poller
    this.reach = new Reachability(nodes, edges, 'order', chains, poller)
    const hasOther = layout.rw === CLOSES && layout.ww === ORDERS
    this.visible = hasOther ? new Reachability(nodes, edges, 'visibility', chains, poller) : this.reach
    this.#successorHead = new Int32Array(slotNode.length).fill(NONE)
    this.#reads =
      openReads.length > 0 ? new ReadPruner(polygraph, this.reach, this.visible, this.inferences, poller) : undefined
  }

  run(): Pruned {
    try {
      return this.#runToFixpoint()
    } catch (thrown) {
      if (thrown instanceof Stopped) return { type: 'unfinished', reason: STOPPED.reason }
      throw thrown
    }
  }

  #runToFixpoint(): Pruned {
    const { polygraph } = this
    for (;;) {
      polygraph.now += 1
      const round = polygraph.now
      if (!this.reach.compute()) return { type: 'refuted', refutation: { type: 'cycle', round } }
      if (this.visible !== this.reach) this.visible.compute()
      if (round === 1 && !this.#collectPairs()) {
        return { type: 'unfinished', reason: `more than ${PAIRS_MAX} pairs of writes have no known order` }
      }
      this.#hasChanged = this.#reads?.addAntiDependencies() ?? false
      const closed = this.#markInfeasible()
      if (closed !== NONE) return { type: 'refuted', refutation: { type: 'closed', edge: closed, round } }
      const refutation = this.#applyInferences()
      if (refutation) return { type: 'refuted', refutation }
      if (!this.#hasChanged) return { type: 'open' }
      this.#poller.poll()
    }
  }

  #collectPairs(): boolean {
    const { slotStart, slotNode, readers, layout, isCommitted, openReads } = this.polygraph
    const { pairFirst, pairSecond } = this
    const isRead = readers.head.map((head) => (head === NONE ? 0 : 1))
    for (const { sources } of openReads) for (const source of sources) isRead[source] = 1
    for (let key = 0; key + 1 < slotStart.length; key += 1) {
      const [start, end] = [slotStart[key]!, slotStart[key + 1]!]
      for (let first = start; first < end; first += 1) {
        if (isCommitted[slotNode[first]!] === 0) continue
        this.#poller.step(end - first)
        for (let second = first + 1; second < end; second += 1) {
          if (isCommitted[slotNode[second]!] === 0) continue
          if (layout.isUnreadFree && isRead[first] === 0 && isRead[second] === 0) continue
          pairFirst.push(first)
          pairSecond.push(second)
        }
        if (pairFirst.length > PAIRS_MAX) return false
      }
    }
    return true
  }

  /** Marks infeasible orders and sources. Returns a violated `CLOSES` edge, or `NONE`. */
  #markInfeasible(): number {
    const { pairFirst, pairSecond, reach, visible } = this
    const [first, second] = [pairFirst.values, pairSecond.values]
    if (this.#infeasible.length < pairFirst.length) this.#infeasible = new Uint8Array(pairFirst.length)
    else this.#infeasible.fill(0, 0, pairFirst.length)
    const infeasible = this.#infeasible
    for (let part = 0; part < reach.parts; part += 1) {
      if (part > 0) {
        reach.select(part)
        if (visible !== reach) visible.select(part)
      }
      const closed = this.#findClosed()
      if (closed !== NONE) return closed
      this.#reads?.pruneSources()
      for (let pair = 0; pair < pairFirst.length; pair += 1) {
        this.#poller.step()
        if (this.#isInfeasible(first[pair]!, second[pair]!)) infeasible[pair]! |= BEFORE_INFEASIBLE
        if (this.#isInfeasible(second[pair]!, first[pair]!)) infeasible[pair]! |= AFTER_INFEASIBLE
      }
    }
    return NONE
  }

  #findClosed(): number {
    const { edges, layout } = this.polygraph
    if (layout.rw !== CLOSES) return NONE
    const { kind, from, to, count } = edges
    for (let edge = 0; edge < count; edge += 1)
      if (kind[edge] === CLOSES && this.visible.reaches(to[edge]!, from[edge]!)) return edge
    return NONE
  }

  #isInfeasible(first: number, second: number): boolean {
    const { polygraph, reach, visible } = this
    const { slotNode, readers } = polygraph
    const [a, b] = [slotNode[first]!, slotNode[second]!]
    if (reach.reaches(polygraph.overwriteNode(b), polygraph.end(a))) return true
    const behind = polygraph.end(b)
    for (let entry = readers.head[first]!; entry !== NONE; entry = readers.next.values[entry]!) {
      const reader = readers.node.values[entry]!
      if (reader !== b && visible.reaches(behind, polygraph.begin(reader))) return true
    }
    return false
  }

  #applyInferences(): Refutation | undefined {
    const { pairFirst, pairSecond } = this
    const round = this.polygraph.now
    const settled = this.#reads?.settle()
    if (settled?.unread) return { type: 'unread', read: settled.unread, round }
    if (settled?.hasChanged) this.#hasChanged = true
    const [first, second] = [pairFirst.values, pairSecond.values]
    let kept = 0
    for (let pair = 0; pair < pairFirst.length; pair += 1) {
      this.#poller.step()
      const infeasible = this.#infeasible[pair]!
      if (infeasible === 0) {
        first[kept] = first[pair]!
        second[kept] = second[pair]!
        kept += 1
      } else if (infeasible === BEFORE_INFEASIBLE) this.#addOrder(second[pair]!, first[pair]!)
      else if (infeasible === AFTER_INFEASIBLE) this.#addOrder(first[pair]!, second[pair]!)
      else return { type: 'neither', first: first[pair]!, second: second[pair]!, round }
    }
    pairFirst.length = kept
    pairSecond.length = kept
    for (const node of settled?.committed ?? []) this.#collectPairsOf(node)
    return undefined
  }

  /** Adds the edges of an inferred order, unless they follow by transitivity. */
  #addOrder(first: number, second: number): void {
    const { polygraph, inferences } = this
    const { slotNode, readers } = polygraph
    const [a, b] = [slotNode[first]!, slotNode[second]!]
    if (this.#followsFromOther(first, b)) return
    const inference = inferences.addOrder(first, second, polygraph.now)
    this.#hasChanged = true
    polygraph.addOverwrite(a, b, inference)
    for (let entry = readers.head[first]!; entry !== NONE; entry = readers.next.values[entry]!) {
      const reader = readers.node.values[entry]!
      if (reader !== b) polygraph.addPrecedes(reader, b, entry, inference)
    }
    this.#successorNext.push(this.#successorHead[first]!)
    this.#successors.push(second)
    this.#successorHead[first] = this.#successors.length - 1
  }

  /** Whether a known overwriter of `first` already precedes transaction `b`. */
  #followsFromOther(first: number, b: number): boolean {
    const { polygraph, visible } = this
    const end = polygraph.end(b)
    for (let at = this.#successorHead[first]!; at !== NONE; at = this.#successorNext.values[at]!) {
      const other = polygraph.slotNode[this.#successors.values[at]!]!
      if (visible.reaches(polygraph.end(other), end)) return true
    }
    return false
  }

  #collectPairsOf(node: number): void {
    const { slotStart, slotNode, isCommitted } = this.polygraph
    for (const slot of this.polygraph.slotsOf(node)) {
      const key = this.polygraph.keyOf(slot)
      this.#poller.step(slotStart[key + 1]! - slotStart[key]!)
      for (let other = slotStart[key]!; other < slotStart[key + 1]!; other += 1) {
        if (other === slot || isCommitted[slotNode[other]!] === 0) continue
        this.pairFirst.push(Math.min(slot, other))
        this.pairSecond.push(Math.max(slot, other))
      }
    }
  }
}
