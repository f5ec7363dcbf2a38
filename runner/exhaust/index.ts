/**
 * The command `exhaust`, which searches every reachable state of one configuration. Start at `run.ts`: `plan.ts` turns
 * the flags into a plan, `phases.ts` executes it, and `json.ts` reports the outcome.
 */

export { isProvedBySearch, searchAssumptions, searchProofLimits } from './evidence.js'
export { type ExhaustContext, exhaustJson, memoHitRate, symbolicSearchHint } from './json.js'
export { EXHAUST_MODES } from './modes.js'
export { EXHAUST_OPTIONS, type ExhaustFlags } from './options.js'
export type { ExhaustOutcome } from './outcome.js'
export { exhaustTarget } from './phases.js'
export type { SearchPlan } from './plan.js'
export { searchPlan } from './plan.js'
export { compareWithRecord, derivationText, recordedLines } from './recorded-counts.js'
export type { ExhaustOutput } from './result.js'
export { runExhaust } from './run.js'
export { runProjectExhaust, type SuiteSearch } from './run-project.js'
