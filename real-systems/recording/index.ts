/** `record`: runs a workload against a database and writes its history. */
export {
  type Adapter,
  type AdapterOperation,
  defineAdapter,
  type OperationOutcome,
  type RecorderOperation,
  type RowTransaction,
  type WorkloadName,
} from './adapter.js'
export { RECORD_OPTIONS, type RecordFlags } from './options.js'
export { planRecording } from './plan.js'
export { type RecorderHooks, type RecordingStart, recordToFile } from './recorder.js'
export type { ClusterSummary, RecordingSummary, RecordOutput, RecordProgress } from './result.js'
export { checkRecording, recordRunJson, resolveAdapter, runLocalRecording, runRecording } from './run.js'
export { generateOperations } from './workloads.js'
