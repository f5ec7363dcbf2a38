/** Verified advice: rechecks the remedies that a violated property declares. */
export { advise, uncheckedAdvice } from './advisor.js'
export { DEFAULT_RECHECK, QUICK_RECHECK, type RecheckBudget } from './effort.js'
export { type FailingScenario, Rechecker } from './recheck.js'
export type { RemedyAdvice } from './result.js'
export { withoutRunNumber } from './text.js'
