/** Phrases and commands that the text report, the pages and JSON share. */
export { commandForTarget, guidedCommand } from './commands.js'
export { budgetsText, faultKindsText, limitsText, listText } from './faults-text.js'
export { furtherLivenessSearch, livenessPassText } from './liveness-text.js'
export {
  constraintQualifier,
  furtherProof,
  passText,
  proofRelianceText,
  searchedText,
  unprovedPasses,
} from './searched-text.js'
export { findUnchecked, type Unchecked } from './unchecked.js'
export { coveredBudgets, unexercisedWarnings } from './unexercised.js'
export { warningLines, warningsJson } from './warnings.js'
