/** Lower-level names, for the leaves that repeat or divide the work of a command. */

export type { ShardFindings } from './options.js'
export { BATCH_RUNS } from './phases/runs.js'
export { shardFindingsOf } from './phases/shards.js'
export { planDigest } from './plan-digest.js'
export type { PlannedTarget } from './planned-targets.js'
export { plannedTargets } from './planned-targets.js'
export { countsTowardsVerdict } from './report-context.js'
export type { SamplingPlan } from './sampling-plan.js'
export { recheckBudgetOf } from './sampling-plan.js'
export { rerunSaved } from './saved-failures/rerun.js'
export { TargetCheck } from './target-check.js'
