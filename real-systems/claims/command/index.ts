/** `claims`: its plan, its checks and its result. */
export { claimsJson } from './json.js'
export { CLAIMS_OPTIONS, type ClaimsFlags, SYSTEMS_OPTIONS } from './options.js'
export { createClaimsPool } from './pool.js'
export type { ClaimsOutput } from './result.js'
export { runClaims } from './run.js'
export {
  checkLabel,
  claimParagraphs,
  countByVerdict,
  exampleNote,
  originText,
  overallClaimsVerdict,
  overallText,
  resultText,
  traceHeading,
  verdictText,
} from './sentences.js'
export { type CheckedEvidence, type ClaimVerdict, chaptersOf, type JudgedClaim, VERDICTS } from './verdict.js'
