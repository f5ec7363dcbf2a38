/** Decides whether a changed model's violation of a property is an anomaly that its base has too. */

export type { InheritedExpectation } from '../../judging/results.js'
export { acceptsConfig } from './accepts-config.js'
export { BaseModel, runsRealCode } from './base-model.js'
export { type BaseComparison, type ComparedProperty, compareWithBase } from './compare.js'
export { type ContinuedOutcome, judgeContinuations } from './continuation.js'
export { isViolatedByBase } from './gained.js'
export { renamesOf } from './renames.js'
export { missesOriginalBug } from './uncaught-bug.js'
