/** The one conclusion from which the exit code and all headlines derive. */

export { type Assumption, narrowsCheck } from './assumption.js'
export { assumptionsOf } from './assumptions.js'
export { effectNotes } from './change-effects.js'
export { isBadInput } from './error-exit-code.js'
export { expectedFlagNotes, isEarlyForWaiver, lemmaReport, summaryHeadline } from './headline.js'
export type { OnlyLemmas } from './lemma-result.js'
export { contractFirst, lemmaWaivers, waiverAdvice } from './lemmas.js'
export { areAsExpected, isHarmlessBug, outcomeIn, type PropertyOutcome, propertyStatus } from './outcome.js'
export { type ProofLimits, proofLimitsText } from './proof-limits.js'
export { skippedDeadlinesTexts } from './skipped-deadlines.js'
export {
  type RunSummary,
  type Status,
  statusVerdict,
  summarise,
  type TargetSummary,
} from './summary.js'
export type { PassEvidence, TargetResult } from './target-result.js'
export { constantText, unreachedConstantsTexts } from './unreached-constants.js'
