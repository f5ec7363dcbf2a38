/** The command `explain`, which ranks the lines of a model by how likely they are to cause a counterexample. */
export type { ExplainOutput } from './explain.js'
export { EXPLAIN_OPTIONS } from './options.js'
export { runExplain } from './run.js'
