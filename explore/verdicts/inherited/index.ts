/**
 * Compares a changed model, that is, a variant or an edited copy, with its base. The main question is whether a
 * violation by the changed model is an anomaly that the base has too; `compare.ts` states that rule.
 */

export type { InheritedExpectation } from '../../judging/results.js'
export { acceptsConfig } from './accepts-config.js'
export { BaseModel, runsRealCode } from './base-model.js'
export { type BaseComparison, type ComparedProperty, compareWithBase } from './compare.js'
export { type ContinuedOutcome, judgeContinuations } from './continuation.js'
export { isRefutedBySearch, isViolatedByBase } from './gained.js'
export { renamesOf } from './renames.js'
export { missesOriginalBug } from './uncaught-bug.js'
