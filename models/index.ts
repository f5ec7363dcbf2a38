/** Definitions that several models share with their suites. */
export type { LossCause } from './causes.js'
export { mayStayCutOff, mayStaySplit, permanentCrashes } from './faults.js'
export type { LockConfig } from './fenced-counter.js'
export { FIRST_LEADER, homeServer, type RegisterConfig, readAt, writeAt } from './replicated-register.js'
export { idsOf } from './requests.js'
export type { ResponseCheck } from './responses.js'
