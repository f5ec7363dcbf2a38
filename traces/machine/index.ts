/** Traces of plain machines: their file format, rendering and replay. */

export { actionWords } from './action-words.js'
export {
  actionLabelOf,
  choicesLeadingTo,
  describeOutcome,
  machineStatesOf,
  machineTraceOf,
  originForRun,
  runOfMachineTrace,
  storedChoicesOf,
  traceOfMachine,
  withoutStartStep,
} from './convert.js'
export {
  formatMachineTrace,
  isMachineTrace,
  MACHINE_TRACE_FORMAT,
  MACHINE_TRACE_VERSION,
  type MachineTraceFile,
  parseMachineTrace,
} from './machine-trace.js'
export { describeMachineLasso, originPhrases, renderMachineTrace } from './render.js'
export { replayMachine } from './replay.js'
export { stateChanges, stepRows, variableChanges } from './state-changes.js'
