/** Exports for other folders. They are not part of the public `index.ts`. */
export {
  ACTION_PREFIX,
  type ActionMessage,
  hasInitialState,
  MACHINE_KIND,
  MACHINE_NODE,
  machineOf,
  protocolOf,
  runningMachineFor,
  START,
  scheduleOfSteps,
  unwrapActionError,
} from './as-protocol.js'
export type { PackedField, Variable } from './fields.js'
export { type AnswerWithReads, impurityError } from './machine-system.js'
export { NO_OUTCOME } from './outcomes.js'
export { readFieldCode } from './variables-view.js'
