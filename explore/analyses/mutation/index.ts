/** Mutation testing of a suite: semantic mutants of a protocol or a machine, and the comparison of their outcomes with the original's. */
export { CallRecorder } from './call-recorder.js'
export {
  applyMutant,
  describeChange,
  distinctMutants,
  type Mutant,
  type Mutator,
  mutantId,
  mutatorOf,
  withModelReplaced,
} from './mutant.js'
export { type Neighbour, neighboursOf } from './neighbours.js'
export {
  compareOutcomes,
  type FieldDifference,
  findOutcomes,
  type OutcomeComparison,
  type QuiescentOutcome,
} from './outcomes.js'
