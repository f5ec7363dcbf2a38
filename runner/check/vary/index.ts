/** `check --vary`: checks generated scenarios. */
export { scenarioCommand, scenarioFlags, varyJson } from './json.js'
export { varyPlan } from './plan.js'
export { runVary, type VaryContext, type VaryRun } from './run.js'
export type { VaryOutcome } from './scenarios.js'
export { scenarioCountsText, scenarioFailureText, scenarioWarningLines } from './text.js'
