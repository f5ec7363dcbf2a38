/** Finds a short precedence cycle for explanations. Any distance within a session or a list counts as one step. */
import { StronglyConnected } from '../../graphs/index.js'
import type { Observations } from '../observations/index.js'
import type { ForcedEdges } from './forced.js'
import { type Precedence, precedenceFrom } from './precedence.js'
import { predecessorAt } from './topological-order.js'

export interface PrecedenceGraph {
  readonly observations: Observations
  readonly bySession: boolean
  readonly byReads: boolean
  /** Observed edges: those enabled above, plus list order. */
  readonly base: Precedence
  readonly forced: ForcedEdges
  /** Start nodes, at least one of which is on a cycle. May be empty. */
  readonly starts: Iterable<number>
}

type Link =
  | { readonly type: 'so' | 'wr'; readonly from: number; readonly to: number }
  | {
      readonly type: 'shown'
      readonly from: number
      readonly to: number
      readonly key: number
      /** Index of `from` in `chain`. `later` is that of `to`, absent if its append is unobserved. */
      readonly position: number
      readonly later?: number
    }
  | { readonly type: 'forced'; readonly from: number; readonly to: number; readonly edge: number }

/** Edge weights. Forced and list edges are heavy because they need an extra witness. */
const [LIGHT, HEAVY] = [1, 2]
/** Total edge budget, enforced once a cycle has been found. */
const EDGES_MAX = 4_000_000

/** Returns the lightest cycle found within the budget. The graph must be cyclic. */
export function shortPrecedenceCycle(graph: PrecedenceGraph): readonly Link[] {
  const { observations, base, forced } = graph
  const second = precedenceFrom(observations.count, forced.from, forced.to, forced.length)
  const components = componentsOf(observations.count, base, second)
  const search = new CycleSearch(graph, components)
  const bySize = components.members.toSorted((a, b) => a.length - b.length)
  const starts = new Set([...graph.starts].filter((node) => components.of[node]! >= 0))
  for (const node of starts.size > 0 ? starts : bySize.flat()) {
    search.from(node)
    if (search.shortest === 2 * LIGHT || (search.edges > EDGES_MAX && search.cycle.length > 0)) break
  }
  return search.cycle
}

interface Components {
  /** Component id per node, or −1 for a node on no cycle. */
  readonly of: Int32Array
  /** Nodes of each component, ascending. */
  readonly members: readonly (readonly number[])[]
}

/** The strongly connected components of two nodes or more. */
function componentsOf(count: number, first: Precedence, second: Precedence): Components {
  const of = new Int32Array(count).fill(-1)
  const members: number[][] = []
  new StronglyConnected(count).each(
    (node, position) => predecessorAt(first, second, node, position),
    (nodes, start, end) => {
      if (end - start === 1) return
      const component = Array.from(nodes.subarray(start, end)).sort((a, b) => a - b)
      for (const node of component) of[node] = members.length
      members.push(component)
    },
  )
  return { of, members }
}

/**
 * Backward Dijkstra search from a node to itself. Each session and list has a chain of auxiliary states (a rail):
 * entering it has a cost, while following and leaving it are free.
 */
class CycleSearch {
  cycle: readonly Link[] = []
  shortest = Number.POSITIVE_INFINITY
  edges = 0
  readonly #count: number
  readonly #weight: Int32Array
  readonly #parent: Int32Array
  /** Forced edge by which each state was reached, or −1. */
  readonly #edge: Int32Array
  #buckets: number[][] = []
  #reached: number[] = []
  #start = -1
  readonly #forcedTo = new Map<number, number[]>()
  /** List positions that directly precede each node, and whether its own append was observed. */
  readonly #positionsBefore = new Map<number, { position: number; isSeen: boolean }[]>()
  readonly #keyOfPosition: Int32Array

  constructor(
    private readonly graph: PrecedenceGraph,
    private readonly components: Components,
  ) {
    const { observations, forced } = graph
    this.#count = observations.count
    const states = 2 * this.#count + observations.chain.length
    this.#weight = new Int32Array(states).fill(-1)
    this.#parent = new Int32Array(states)
    this.#edge = new Int32Array(states)
    for (let edge = 0; edge < forced.length; edge += 1) {
      if (this.#isWithin(forced.from[edge]!, forced.to[edge]!)) push(this.#forcedTo, forced.to[edge]!, edge)
    }
    this.#keyOfPosition = new Int32Array(observations.chain.length)
    this.#indexListPositions()
  }

  #isWithin(a: number, b: number): boolean {
    return this.components.of[a]! >= 0 && this.components.of[a] === this.components.of[b]
  }

  #indexListPositions(): void {
    const { chainStart, chain, unseenStart, unseen, isContradicted } = this.graph.observations
    for (let key = 0; key + 1 < chainStart.length; key += 1) {
      const [from, to] = [chainStart[key]!, chainStart[key + 1]!]
      if (from === to || isContradicted[key] === 1) continue
      this.#keyOfPosition.fill(key, from, to)
      for (let position = from + 1; position < to; position += 1) {
        if (this.components.of[chain[position]!]! >= 0)
          push(this.#positionsBefore, chain[position]!, { position: position - 1, isSeen: true })
      }
      for (let i = unseenStart[key]!; i < unseenStart[key + 1]!; i += 1) {
        if (this.components.of[unseen[i]!]! >= 0)
          push(this.#positionsBefore, unseen[i]!, { position: to - 1, isSeen: false })
      }
    }
  }

  from(start: number): void {
    for (const state of this.#reached) this.#weight[state] = -1
    this.#reached = []
    this.#start = start
    this.#buckets = [[start]]
    for (let weight = 0; weight < this.#buckets.length && weight < this.shortest; weight += 1) {
      const bucket = this.#buckets[weight] ?? []
      // Zero-weight rail steps append to the bucket during iteration.
      for (let i = 0; i < bucket.length; i += 1) {
        const state = bucket[i]!
        if (weight > 0 && this.#weight[state] !== weight) continue
        if (weight > 0 && state === start) {
          this.shortest = weight
          this.cycle = this.#linksFrom(start)
          return
        }
        if (state < this.#count) this.#leaveNode(state, weight)
        else if (state < 2 * this.#count) this.#followSession(state, weight)
        else this.#followList(state, weight)
      }
    }
  }

  #leaveNode(node: number, weight: number): void {
    const { bySession, byReads, observations, forced } = this.graph
    const { sessionBefore, readStart, readWriter } = observations
    if (bySession && sessionBefore[node]! >= 0)
      this.#reach(this.#count + sessionBefore[node]!, sessionBefore[node]!, node, weight + LIGHT)
    if (byReads) {
      for (let read = readStart[node]!; read < readStart[node + 1]!; read += 1)
        if (readWriter[read]! >= 0) this.#reach(readWriter[read]!, readWriter[read]!, node, weight + LIGHT)
    }
    for (const { position } of this.#positionsBefore.get(node) ?? [])
      this.#reach(2 * this.#count + position, observations.chain[position]!, node, weight + HEAVY)
    for (const edge of this.#forcedTo.get(node) ?? [])
      this.#reach(forced.from[edge]!, forced.from[edge]!, node, weight + HEAVY, edge)
  }

  #followSession(state: number, weight: number): void {
    const node = state - this.#count
    const before = this.graph.observations.sessionBefore[node]!
    this.#reach(node, node, state, weight)
    if (before >= 0) this.#reach(this.#count + before, before, state, weight)
  }

  #followList(state: number, weight: number): void {
    const { chain, chainStart } = this.graph.observations
    const position = state - 2 * this.#count
    // A node that occurs twice in a list must not form a self-loop; the cycle needs a node in between.
    if (chain[position] !== this.#start || weight > HEAVY)
      this.#reach(chain[position]!, chain[position]!, state, weight)
    if (position > chainStart[this.#keyOfPosition[position]!]!)
      this.#reach(state - 1, chain[position - 1]!, state, weight)
  }

  /** @param node the state's node, which must be in the parent's component */
  #reach(state: number, node: number, parent: number, weight: number, edge = -1): void {
    this.edges += 1
    const known = this.#weight[state]!
    if (known >= 0 && known <= weight) return
    if (!this.#isWithin(node, parent < this.#count ? parent : this.#nodeOf(parent))) return
    if (known < 0) this.#reached.push(state)
    this.#weight[state] = weight
    this.#parent[state] = parent
    this.#edge[state] = edge
    while (this.#buckets.length <= weight) this.#buckets.push([])
    this.#buckets[weight]!.push(state)
  }

  #nodeOf(state: number): number {
    if (state < this.#count) return state
    return state < 2 * this.#count ? state - this.#count : this.graph.observations.chain[state - 2 * this.#count]!
  }

  #linksFrom(start: number): Link[] {
    const links: Link[] = []
    for (let state = start; ;) {
      const from = state
      const edge = this.#edge[state]!
      const rails: number[] = []
      for (state = this.#parent[state]!; state >= this.#count; state = this.#parent[state]!) rails.push(state)
      links.push(this.#linkOf(from, state, edge, rails))
      if (state === start) return links
    }
  }

  #linkOf(from: number, to: number, edge: number, rails: readonly number[]): Link {
    if (edge >= 0) return { type: 'forced', from, to, edge }
    if (rails.length === 0) return { type: 'wr', from, to }
    if (rails[0]! < 2 * this.#count) return { type: 'so', from, to }
    const position = rails[0]! - 2 * this.#count
    const before = rails.at(-1)! - 2 * this.#count
    const { isSeen } = this.#positionsBefore.get(to)!.find((entry) => entry.position === before)!
    const key = this.#keyOfPosition[position]!
    return { type: 'shown', from, to, key, position, ...(isSeen ? { later: before + 1 } : {}) }
  }
}

function push<K, V>(map: Map<K, V[]>, key: K, value: V): void {
  const values = map.get(key)
  if (values) values.push(value)
  else map.set(key, [value])
}
