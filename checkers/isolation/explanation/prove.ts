/**
 * Builds a readable proof that a small history has no valid order: certain edges first, then write orders forced by
 * contradiction, then case splits.
 */

import type { Contradiction, Edge, LevelRule } from '../levels/index.js'
import { AMBIGUOUS_WRITER, finalWrite, type Observations, readAt } from '../observations/index.js'
import { antiDependencies, certainEdges, openPairs } from './certain-edges.js'
import { findCycle } from './find-cycle.js'

interface ProofContext {
  readonly seen: Observations
  readonly rule: LevelRule
  /** The writer chosen for each ambiguous read in this case. */
  readonly sources: ReadonlyMap<number, number>
  /** Remaining work budget, shared by all cases. */
  readonly left: { steps: number }
  readonly shouldStop: () => boolean
}

const STEPS_MAX = 20_000
/** Larger proofs are unreadable and have too many write pairs to search. */
const TRANSACTIONS_MAX = 40

/**
 * Returns a proof that no order satisfies the rule, or `undefined` if none is found within the limits. Exponential in
 * the number of unordered write pairs, so the history should be minimised first.
 */
export function prove(
  seen: Observations,
  rule: LevelRule,
  shouldStop: () => boolean = () => false,
): Contradiction | undefined {
  if (seen.count > TRANSACTIONS_MAX) return undefined
  return withSources({ seen, rule, sources: new Map(), left: { steps: STEPS_MAX }, shouldStop })
}

function withSources(context: ProofContext): Contradiction | undefined {
  const { seen, rule, sources } = context
  const isPresent = committedPredicate(context)
  const known = certainEdges(seen, rule, sources).filter(({ from, to }) => isPresent(from) && isPresent(to))
  const cycle = findCycle(known, seen.count, rule)
  if (cycle !== undefined) return { type: 'cycle', edges: cycle }
  const open = [...seen.candidates.keys()].find(
    (read) => seen.readWriter[read] === AMBIGUOUS_WRITER && !sources.has(read),
  )
  if (open === undefined) return withOrders(context, known, new Set())
  const cases = []
  for (const writer of seen.candidates.get(open)) {
    const contradiction = withSources({ ...context, sources: new Map([...sources, [open, writer]]) })
    if (contradiction === undefined) return undefined
    cases.push({ writer: writer < 0 ? null : seen.transactionOf[writer]!, contradiction })
  }
  return { type: 'sources', key: seen.readKey[open]!, read: readAt(seen, nodeOfRead(seen, open), open), cases }
}

/** Returns a predicate for committed nodes. An optional transaction counts only if chosen as a read's writer. */
function committedPredicate({ seen, sources }: ProofContext): (node: number) => boolean {
  const chosen = new Set(sources.values())
  return (node) => seen.isOptional[node] === 0 || chosen.has(node)
}

function nodeOfRead({ readStart }: Observations, read: number): number {
  return readStart.findIndex((_, node) => readStart[node + 1]! > read)
}

type Pair = ReturnType<typeof openPairs>[number]
const nameOf = ({ key, first, second }: Pair) => `${key} ${first} ${second}`

function withOrders(
  context: ProofContext,
  known: readonly Edge[],
  decided: ReadonlySet<string>,
): Contradiction | undefined {
  const { seen, rule } = context
  let edges = known
  const settled = new Set(decided)
  const isPresent = committedPredicate(context)
  const pairs = openPairs(seen).filter(({ first, second }) => isPresent(first) && isPresent(second))
  for (let progress = true; progress;) {
    progress = false
    for (const pair of pairs) {
      if (settled.has(nameOf(pair))) continue
      if (context.left.steps-- <= 0 || context.shouldStop()) return undefined
      const before = findCycle([...edges, ...edgesForOrder(context, pair, true, undefined)], seen.count, rule)
      const after = findCycle([...edges, ...edgesForOrder(context, pair, false, undefined)], seen.count, rule)
      if (before !== undefined && after !== undefined) return refuteBothOrders(context, edges, pair, before, after)
      if (before === undefined && after === undefined) continue
      settled.add(nameOf(pair))
      edges = [...edges, ...edgesForOrder(context, pair, before === undefined, cycleOf((before ?? after)!))]
      progress = true
    }
  }
  return split(context, edges, settled, pairs)
}

/**
 * Handles a pair whose orders both close a cycle. The simpler cycle forces the opposite order; equally complex cycles
 * become two cases.
 */
function refuteBothOrders(
  context: ProofContext,
  edges: readonly Edge[],
  pair: Pair,
  before: readonly Edge[],
  after: readonly Edge[],
): Contradiction {
  const { seen, rule } = context
  const simpler = Math.sign(weight(before) - weight(after))
  if (simpler === 0) return casesOf(seen, pair, cycleOf(before), cycleOf(after))
  const forced = edgesForOrder(context, pair, simpler > 0, cycleOf(simpler > 0 ? after : before))
  const cycle = findCycle([...edges, ...forced], seen.count, rule)
  return cycle === undefined ? casesOf(seen, pair, cycleOf(before), cycleOf(after)) : cycleOf(cycle)
}

/** Estimates explanation length. Forced edges cost more because each needs its own proof. */
function weight(cycle: readonly Edge[]): number {
  return cycle.length + 10 * cycle.filter((edge) => 'proof' in edge && edge.proof.type === 'forced').length
}

function split(
  context: ProofContext,
  edges: readonly Edge[],
  settled: ReadonlySet<string>,
  pairs: readonly Pair[],
): Contradiction | undefined {
  const { seen, rule } = context
  const pair = pairs.find((candidate) => !settled.has(nameOf(candidate)))
  if (pair === undefined) return undefined
  const now = new Set([...settled, nameOf(pair)])
  const refuteOrder = (isBefore: boolean): Contradiction | undefined => {
    const assumed = [...edges, ...edgesForOrder(context, pair, isBefore, undefined)]
    const cycle = findCycle(assumed, seen.count, rule)
    return cycle === undefined ? withOrders(context, assumed, now) : cycleOf(cycle)
  }
  const ifBefore = refuteOrder(true)
  const ifAfter = ifBefore && refuteOrder(false)
  return ifAfter && casesOf(seen, pair, ifBefore, ifAfter)
}

const cycleOf = (edges: readonly Edge[]): Contradiction => ({ type: 'cycle', edges })

/** Returns the edges of one order of two writes: forced by `because` if present, otherwise assumed as a case. */
function edgesForOrder(
  { seen, sources }: ProofContext,
  { key, first, second }: Pair,
  isBefore: boolean,
  because: Contradiction | undefined,
): Edge[] {
  const [from, to] = isBefore ? [first, second] : [second, first]
  const proof =
    because === undefined ? ({ type: 'case' } as const) : ({ type: 'forced', contradiction: because } as const)
  const [write, overwrite] = [finalWrite(seen, from, key), finalWrite(seen, to, key)]
  return [
    { type: 'ww', from, to, key, write, overwrite, proof },
    ...antiDependencies(seen, key, from, to, proof, sources),
  ]
}

function casesOf(seen: Observations, { key, first, second }: Pair, ifBefore: Contradiction, ifAfter: Contradiction) {
  const [one, other] = [finalWrite(seen, first, key), finalWrite(seen, second, key)]
  return { type: 'cases', key, first: one, second: other, ifBefore, ifAfter } as const
}
