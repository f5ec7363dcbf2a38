/** Traces: their file format, replay, shrinking and rendering. */
export { commandLine } from './command.js'
export { parseTrace, TraceFileError } from './file/index.js'
export { recordDraft, recordTrace, StepRecorder, type TraceContext, type UnshrunkScenario, wholeOf } from './record.js'
export { eventName, ReplayMismatch, replayTrace, systemOf } from './replay.js'
export {
  type FailingSystem,
  type OperationFreedom,
  type ScenarioChanges,
  shrinkRun,
  shrinkWithSetting,
} from './shrink/index.js'
export type { Trace, TraceOrigin, TraceStep } from './trace.js'
export { formatTrace, parseTraceOfAny, renderTrace } from './written.js'
