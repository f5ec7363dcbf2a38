/**
 * Anomaly classification: G1c, G-single, lost update, write skew and others.
 *
 * Anomalies are cycles in the graph of certain dependencies, classified by edge kinds. Source: Kingsbury & Alvaro,
 * "Elle" (2020), after Adya (1999). Register version order comes only from user assumptions. Near-linear if cycles are
 * short or few. Start with `anomalies.ts`, then `dependency-graph.ts` and `cycles.ts`.
 */
export { type Anomalies, type AnomalyOptions, anomaliesOf, findAnomalies } from './anomalies.js'
export { explainAnomaly } from './explain.js'
export { explainEdge } from './explain-edge.js'
export { explainFlaw } from './flaw-words.js'
export { hasIndependentWrites } from './long-fork.js'
export { anomalyNames } from './names.js'
export { type TransactionNaming, TransactionPhrases } from './phrases.js'
export type { KeyAssumptions } from './versions.js'
