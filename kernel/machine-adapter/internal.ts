/** Exports for other folders. They are not part of the public `index.ts`. */
export { type ActionListener, actionCalls, type Repeat } from '../machine/action-listener.js'
export type { DrawnOutcome } from '../machine/action-results.js'
export { type ActionInstance, actionInstancesOf, translationOf, wrapActions } from '../machine/actions.js'
export type { Start } from '../machine/domains.js'
export type { ErasedStep } from '../machine/erased-machine.js'
export { OutsideDomain } from '../machine/fields.js'
export { type AnswerWithReads, ImpureCall, impurityError } from '../machine/guarded-calls.js'
export { exampleInitialStates, initialStateTest, mappedState } from '../machine/mapped-states.js'
export { NO_OUTCOME } from '../machine/outcomes.js'
export type { PackedField, Variable } from '../machine/packed-field.js'
export { randomPicker, type StoredChoice, storedChoiceOf, storedChoicesIn, valuePicker } from '../machine/pickers.js'
export { RawMachine } from '../machine/raw-machine.js'
export { readFieldCode, VariablesView } from '../machine/variables-view.js'
export {
  ACTION_PREFIX,
  actionLabelOf,
  hasInitialState,
  MACHINE_KIND,
  machineOf,
  packedStateOf,
  protocolOf,
  runningMachineFor,
  scheduleOfSteps,
  unwrapActionError,
} from './as-protocol.js'
export { CopiedActions } from './copied-actions.js'
export { canChange, hasOutcome, sampleOutcomes } from './drawn-actions.js'
export { findExit } from './exits.js'
export { type ActionMessage, MACHINE_NODE, START } from './running-machine.js'
export { hasSelfLoop, type SelfLoops, selfLoopChoice, selfLoopsOf } from './self-loops.js'
