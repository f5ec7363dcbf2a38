/** Traces: their file format, replay, shrinking and rendering. */

export {
  type CodeCondition,
  type CodeLine,
  type CodeRange,
  codeLineText,
  conditionText,
  type DurableFields,
  type IgnoredMessage,
  type StepCode,
  type TraceCode,
  type TraceEdit,
} from './code.js'
export { commandLine } from './command.js'
export { entriesOf } from './entries.js'
export { describeModelError } from './error-steps.js'
export { parseTrace, TraceFileError } from './file/index.js'
export { freeTimerFiredBy } from './free-timers.js'
export { findTitle, isJudgedOnAnyRun, propertyTitle, type TraceProperty, traceProperty } from './property.js'
export {
  recordDraft,
  recordStart,
  recordSteps,
  recordTrace,
  StepRecorder,
  type TraceContext,
  type UnshrunkScenario,
  unshrunkScenarioOf,
} from './record.js'
export {
  eventName,
  lastTickOf,
  ReplayMismatch,
  replayTrace,
  sharedBoundOf,
  systemOf,
  systemOptionsOf,
} from './replay.js'
export { maskTrace, rememberSecretsInTrace } from './secrets.js'
export {
  type FailingSystem,
  type OperationFreedom,
  type ScenarioChanges,
  shrinkRun,
  withoutDetours,
} from './shrink/index.js'
export type { Trace, TraceOrigin, TraceStep } from './trace.js'
export { formatTrace, parseTraceOfAny, renderTrace, traceKind } from './trace-kind.js'
