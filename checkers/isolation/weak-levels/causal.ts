/**
 * Causal consistency: every write of a key in a reader's causal past must precede the version that it read.
 *
 * Only reads that may have missed a write (`suspectsOf`) are examined, and only the causally latest missed writes
 * produce edges. Causality is independent of the topological order, so later rounds add little work.
 */
import { clocksCost, forceByClocks } from './clocks.js'
import type { InferenceContext } from './context.js'
import { flowCost, VisibilityFlow } from './flow.js'
import type { ForcedEdges } from './forced.js'
import { type Precedence, precedenceOf } from './precedence.js'
import { flowSourcesOf } from './sources.js'
import { type Suspects, suspectsOf } from './suspects.js'
import type { TopologicalOrder } from './topological-order.js'

export class Causal {
  readonly #previousRanks: Int32Array[] = []

  constructor(private readonly context: InferenceContext) {}

  force(forced: ForcedEdges, sequence: TopologicalOrder): void {
    const { context } = this
    const suspects = suspectsOf(context, sequence, this.#previousRanks)
    this.#previousRanks.push(sequence.rank)
    if (suspects.length === 0) return
    const sources = flowSourcesOf(suspects, sequence)
    const visible = visibilityFor(context, suspects, sequence)
    const isClocks =
      context.bySession && clocksCost(context, visible, suspects) < flowCost(context, visible, suspects, sources)
    const algorithm = context.algorithm ?? (isClocks ? 'clocks' : 'flow')
    if (algorithm === 'clocks' && context.bySession) forceByClocks(context, visible, forced, sequence, suspects)
    else new VisibilityFlow(context, visible, forced, sequence, suspects, sources.lengthOf).follow(sources)
  }
}

/**
 * Returns the edges of direct visibility: wr, and session order if enforced. A path from a missed writer to a suspect
 * reader stays between the two in the topological order, so the writers of a list's older elements need no edge.
 */
function visibilityFor(context: InferenceContext, suspects: Suspects, { rank }: TopologicalOrder): Precedence {
  const { observations, bySession } = context
  if (observations.chain.length === 0) return context.base
  // For each rank: the lowest rank of a writer that a reader of this rank, or a later one, may have missed.
  const earliest = new Int32Array(rank.length).fill(rank.length)
  for (let suspect = 0; suspect < suspects.length; suspect += 1) {
    const at = rank[suspects.reader[suspect]!]!
    earliest[at] = Math.min(earliest[at]!, rank[suspects.writers[suspects.low[suspect]!]!]!)
  }
  for (let at = rank.length - 2; at >= 0; at -= 1) earliest[at] = Math.min(earliest[at]!, earliest[at + 1]!)
  const isTooEarly = (writer: number, reader: number): boolean => rank[writer]! < earliest[rank[reader]!]!
  return precedenceOf(observations, { sessions: bySession, reads: true, lists: false, isTooEarly })
}
