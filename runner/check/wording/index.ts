/** Phrases and commands that the text report, the pages and JSON share. */
export { beyondBoundsCommand, beyondBoundsText } from './beyond-bounds-text.js'
export { commandForTarget, guidedCommand } from './commands.js'
export { budgetsText, limitsText, listText } from './faults-text.js'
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
