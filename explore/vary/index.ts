/** Generated scenarios: fast-check varies the configuration, the workload and the fault budgets of a suite. */

export { isChangedAnswer } from '../judging/held-answers.js'
export {
  hasFailed,
  isUnexpected,
  ScenarioChecker,
  type ScenarioRequest,
  type ScenarioResult,
  type ShrunkScenario,
} from './check.js'
export { diffConfig } from './config-patches.js'
export { constantsBeyondRuns, designConstantsOf, type MeasuredRuns } from './design-constants.js'
export { isDeepEqual } from './json-values.js'
export type { ShrunkWorld, WorldFailure } from './shrink-world.js'
export { type ScenarioPins, ScenarioSpace } from './space.js'
export { type ScenarioSummary, summariseScenarios, type VariedProperty } from './tally.js'
export { type GeneratedWorkload, generatedWorkloadsIn, judgeWorkload } from './workload-rules.js'
export { isWorkloadField } from './workloads.js'
export { joinExtents, NO_WORLDS, type WorldExtent } from './world-extent.js'
export type { ClearedSuspicions } from './world-progress.js'
export {
  failsToo,
  type SharedFailure,
  WorldChecker,
  type WorldRequest,
  type WorldResult,
} from './worlds.js'
