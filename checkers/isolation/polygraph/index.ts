/**
 * What is known of the order of transactions, and what follows from it?
 *
 * A polygraph is a graph with edges that are known, and pairs of writes of which either may come first. An order that
 * would close a cycle is none, so that the other one is known as well. Sources: Papadimitriou, "The serializability of
 * concurrent database updates" (1979); Tan et al., "Cobra" (2020); Huang et al., "PolySI" (2023). Assumes a level that
 * is a condition on paths (`layout.ts`). O(edges × chains) a round, and few rounds. Read next: `polygraph.ts`, then
 * `prune.ts`.
 */
export { polygraphOf } from './build.js'
export { adjacencyOf, CLOSES, EdgeList, ORDERS, SHOWS } from './edge-list.js'
export { Inferences } from './inferences.js'
export { layouts, singleSteps } from './layout.js'
export type { OpenRead, Polygraph } from './polygraph.js'
export { Pruner } from './prune.js'
export { Reachability } from './reach.js'
export { Reasons } from './reasons.js'
