/**
 * Decides a level by searching for a version order: prunes by reachability, guesses an order, then runs the solver.
 *
 * The problem is NP-complete for serializability (Papadimitriou 1979), for prefix and snapshot levels (Biswas & Enea
 * 2019), and for all levels with ambiguous reads. Real database histories leave few or no choices after pruning.
 */

import { MinHeap } from '../../../kernel/base/index.js'
import type { Limits } from '../../verdict.js'
import { type Decision, type ExtraOrder, type LevelRule, STOPPED, StopPoller, Stopped } from '../levels/index.js'
import { NEVER, NONE, type Observations } from '../observations/index.js'
import {
  adjacencyOf,
  CLOSES,
  Inferences,
  layouts,
  type Polygraph,
  Pruner,
  polygraphOf,
  Reachability,
  RefutationTracer,
  singleSteps,
} from '../polygraph/index.js'
import { encode } from './encode.js'
import { encodeSteps } from './encode-steps.js'
import { EncodingTooLarge, Formula } from './formula.js'
import { OrderRepair } from './repair.js'
import { scheduledOrder } from './scheduled-order.js'
import { solve } from './solve.js'

const PRUNING = 'pruning'
const VALID = { verdict: 'valid', algorithm: PRUNING } as const

/** Maximum number of candidate writers over all reads, before pruning (about 300 MB). */
const CANDIDATES_MAX = 2 ** 24
const TOO_LARGE = {
  verdict: 'unknown',
  reason:
    'too many reads have several possible writers: the search would exceed its memory limit of about 1 GB. Write unique values, or use each key for fewer transactions',
} as const

/** Whether a search ran out of memory, so that a higher limit on conflicts would not help. */
export const hasReachedMemoryLimit = (decision: object): boolean => decision === TOO_LARGE

/**
 * Exact from causal up, and for registers from read committed up; returns `unknown` only at a limit. `configurations`
 * bounds the solver's conflicts (default: one million).
 */
export function decideBySearch(observations: Observations, rule: LevelRule, limits: Limits): Decision {
  if (observations.candidates.total > CANDIDATES_MAX) return TOO_LARGE
  if (observations.candidates.size > 0 && limits.shouldStop?.()) return STOPPED
  const layout = layouts[rule.base]
  try {
    const polygraph = polygraphOf(observations, layout ?? singleSteps, rule.order, true, new StopPoller(limits))
    return layout === undefined ? decideSteps(polygraph, rule, limits) : decidePaths(polygraph, rule.order, limits)
  } catch (error) {
    if (error instanceof EncodingTooLarge) return TOO_LARGE
    if (error instanceof Stopped) return STOPPED
    throw error
  }
}

function decidePaths(polygraph: Polygraph, order: ExtraOrder, limits: Limits): Decision {
  return polygraph.openReads.length === 0
    ? decideOrders(polygraph, order, limits)
    : decideReads(polygraph, order, limits)
}

function decideOrders(polygraph: Polygraph, order: ExtraOrder, limits: Limits): Decision {
  const reasons = () => new RefutationTracer(polygraph, new Inferences(), [])
  const cyclic = refuteCycle(polygraph, reasons)
  if (cyclic !== undefined) return cyclic
  const rank = polygraph.observations.invoked.length > 0 ? timedOrder(polygraph) : scheduledOrder(polygraph)
  const formula = new Formula(polygraph)
  addOrderHints(polygraph, formula, order)
  return solve(formula, polygraph, rank, reasons, limits, new OrderRepair(polygraph, formula))
}

function decideReads(polygraph: Polygraph, order: ExtraOrder, limits: Limits): Decision {
  const reads = polygraph.openReads
  const pruner = new Pruner(polygraph, limits)
  const reasons = () => new RefutationTracer(polygraph, pruner.inferences, reads)
  const pruned = pruner.run()
  if (pruned.type === 'unfinished') return { verdict: 'unknown', reason: pruned.reason }
  if (pruned.type === 'refuted') {
    const core = reasons()
    core.addRefutation(pruned.refutation)
    return { verdict: 'invalid', algorithm: PRUNING, nodes: core.nodes() }
  }
  if (pruner.pairFirst.length === 0 && polygraph.openReads.length === 0) return VALID
  const rank = polygraph.observations.invoked.length > 0 ? timedOrder(polygraph) : scheduledOrder(polygraph)
  const formula = encode(polygraph, pruner, rank, limits)
  addOrderHints(polygraph, formula, order)
  return solve(formula, polygraph, rank, reasons, limits)
}

function refuteCycle(polygraph: Polygraph, reasons: () => RefutationTracer): Decision | undefined {
  if (new Reachability(polygraph.nodes, polygraph.edges, 'order', undefined).isAcyclic()) return undefined
  const core = reasons()
  core.addRefutation({ type: 'cycle', round: 1 })
  return { verdict: 'invalid', algorithm: PRUNING, nodes: core.nodes() }
}

function decideSteps(polygraph: Polygraph, rule: LevelRule, limits: Limits): Decision {
  const reasons = () => new RefutationTracer(polygraph, new Inferences(), [])
  const cyclic = refuteCycle(polygraph, reasons)
  if (cyclic !== undefined) return cyclic
  const rank = scheduledOrder(polygraph)
  return solve(encodeSteps(polygraph, rule, rank, limits), polygraph, rank, reasons, limits)
}

/**
 * Adds session and real-time order as soft assumptions. Most histories respect them, and staying close to the observed
 * order keeps conflicts local.
 * @param order the order that the level already enforces
 */
function addOrderHints(polygraph: Polygraph, formula: Formula, order: ExtraOrder): void {
  const { observations, timePoints } = polygraph
  const { count, sessionBefore } = observations
  if (order === 'real-time') return
  for (let node = 0; node < count; node += 1) {
    const [begin, end] = [polygraph.begin(node), polygraph.end(node)]
    if (timePoints !== undefined) {
      const [before, after] = [timePoints.before[node]!, timePoints.after[node]!]
      if (before !== NONE) formula.guess(polygraph.timePointAt(before), begin)
      if (after !== NONE) formula.guess(end, polygraph.timePointAt(after))
    } else if (order === 'none' && sessionBefore[node] !== NONE) {
      formula.guess(polygraph.end(sessionBefore[node]!), begin)
    }
  }
}

/** Guesses node positions from real time, by a topological sort that always takes the earliest ready node. */
function timedOrder(polygraph: Polygraph): Int32Array {
  const { nodes, edges, observations, timePoints } = polygraph
  const { start, items: out } = adjacencyOf(nodes, edges.from, edges.count, (edge) => edges.kind[edge] !== CLOSES)
  const inDegree = new Int32Array(nodes)
  for (const edge of out) inDegree[edges.to[edge]!]! += 1
  const { invoked, completed } = observations
  const timeOf = (node: number): number => {
    const transaction = polygraph.transactionAt(node)
    if (transaction === NONE) return timePoints!.at[node - polygraph.timePointAt(0)]! - 0.5
    const isBegin = polygraph.layout.isSplit && node === polygraph.begin(transaction)
    return isBegin || completed[transaction] === NEVER ? invoked[transaction]! : completed[transaction]!
  }
  const ready = new MinHeap<number>((a, b) => (timeOf(a) - timeOf(b) || a - b) < 0)
  for (let node = 0; node < nodes; node += 1) if (inDegree[node] === 0) ready.push(node)
  const rank = new Int32Array(nodes)
  let at = 0
  for (let node = ready.pop(); node !== undefined; node = ready.pop()) {
    rank[node] = at
    at += 1
    for (let i = start[node]!; i < start[node + 1]!; i += 1) {
      const end = edges.to[out[i]!]!
      inDegree[end]! -= 1
      if (inDegree[end] === 0) ready.push(end)
    }
  }
  return rank
}
