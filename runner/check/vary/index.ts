/**
 * `check --vary`: checks a protocol in generated scenarios, that is, with configurations, workloads and fault budgets
 * that its author did not list. `explore/vary/` generates and checks each one; this folder is the command
 * around that.
 */
export { scenarioCommand, scenarioFlags, varyJson } from './json.js'
export type { VaryPlan } from './plan.js'
export { varyPlan } from './plan.js'
export { runVary, type VaryContext, type VaryRun } from './run.js'
export type { VaryOutcome } from './scenarios.js'
export { varyScenarios } from './scenarios.js'
export { scenarioCountsText, scenarioFailureText, scenarioWarningLines } from './text.js'
