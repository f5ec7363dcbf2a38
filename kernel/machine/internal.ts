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
export type { Start } from './domains.js'
export { OutsideDomain, type PackedField, type Variable } from './fields.js'
export type { ErasedAction } from './machine.js'
export { type AnswerWithReads, impurityError } from './machine-system.js'
export { exampleInitialStates, initialStateTest, mappedState } from './mapped-states.js'
export { NO_OUTCOME } from './outcomes.js'
export { selfLoopChoice, selfLoopsOf } from './self-loops.js'
export { readFieldCode, VariablesView } from './variables-view.js'
