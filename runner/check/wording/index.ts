/** Phrases and commands that the text report, the pages and JSON share. */

export { assumptionPhrases } from './assumptions.js'
export { guidedCommand } from './commands.js'
export { costlyStepsTexts } from './costly-steps.js'
export { errorBudgetOf } from './error-budget.js'
export { budgetsText, countOfBudget, limitsText, reachedWithText } from './faults-text.js'
export { livenessGaps, livenessPassText } from './liveness-text.js'
export { effortStep, livenessStep, type NextStep, proofStep, searchHints } from './next-steps.js'
export { progressGapTexts } from './progress-gaps.js'
export { clockSteps, otherStreamsText, programProofNotes } from './real-code-text.js'
export { provedScopesOf, provedScopesText, scopeCommand } from './scopes.js'
export {
  constraintQualifier,
  passText,
  proofRelianceText,
  searchedText,
  unprovedPasses,
} from './searched-text.js'
export { commandForTarget } from './target-commands.js'
export { type CheckedSetting, findUnchecked, type Unchecked } from './unchecked.js'
export { coveredBudgets, unexercisedWarnings } from './unexercised.js'
export { warningLines, warningsJson } from './warnings.js'
export {
  failedWorldText,
  raisedBoundsText,
  skippedWorlds,
  undecidedInWorldsTexts,
  unknownWorldTexts,
  worldCommand,
  worldFlags,
  worldLimitLines,
  worldsText,
} from './worlds-text.js'
