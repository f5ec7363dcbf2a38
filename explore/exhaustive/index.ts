/** Explicit-state model checking: visits every reachable state of a bounded configuration, without hash collisions. */

export { type Disk, IMAGE_VERSION, type SearchWorkers } from '../engine/engine.js'
export { limitEngineMemory, OutOfSpace } from '../engine/memory.js'
export { CannotRejudge, ModelMismatch } from '../engine/query-log.js'
export type { ValueCount } from '../engine/value-counts.js'
export { AutomaticSearch, symbolicBudgetFor } from './automatic.js'
export { recordedCountsOf, reductionsFor } from './declared.js'
export type { Checkpoint, Checkpoints, SearchLimits } from './explicit/breadth-first.js'
export {
  coveredSteps,
  describeLimit,
  describeLimitHit,
  type ExhaustVerdict,
  exhaustVerdictOf,
  type LivenessCut,
  livenessCutOf,
  nameEndingViolation,
} from './explicit/conclude.js'
export type { SearchOrder } from './explicit/depth-first.js'
export { type ComponentGrowth, isGrowing } from './explicit/growth.js'
export type { Reductions } from './explicit/reduction/index.js'
export type { SearchReport } from './explicit/search-report.js'
export { searchOf, symbolicSearchOf } from './sound-search.js'
