/** Definitions that several models share with their suites. */
export type { LossCause } from './shared/causes.js'
export { mayStayCutOff, mayStaySplit, permanentCrashes } from './shared/faults.js'
export type { LockConfig } from './shared/fenced-counter.js'
export { FIRST_LEADER, homeServer, type RegisterConfig, readAt, writeAt } from './shared/replicated-register.js'
export { idsOf } from './shared/requests.js'
export type { ResponseCheck } from './shared/responses.js'
