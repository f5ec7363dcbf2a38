/** Two-phase commit as transaction managers run it, and its variants with planted bugs. */
export { announce, type CoordinatorState, LogRecord } from './coordinator.js'
export { xaCommit } from './model.js'
export type { ParticipantState } from './participant.js'
export * as xaVariants from './variants.js'
export { type Call, mayFail, type XaCommit } from './vocabulary.js'
