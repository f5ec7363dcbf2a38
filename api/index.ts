/**
 * `faultline/api`: the commands as typed async functions. Each returns what `--json` prints, prints nothing, and writes
 * files only on request.
 */

export type { LogFormat, LogLine, LogStart, MachineLogLine } from '../properties/kinds/logs/index.js'
export { type ConformOptions, conform } from '../real-code/api/index.js'
export type { ConformOutput } from '../real-code/logs/index.js'
export {
  type AuditOptions,
  audit,
  type ClaimsOptions,
  checkClaims as claims,
  compareSystems as systems,
  type RecordAndCheckOptions,
  recordAndCheck,
  type SystemsOptions,
} from '../real-systems/api/index.js'
export type { AuditOutput } from '../real-systems/audit/command/index.js'
export type { ClaimsOutput } from '../real-systems/claims/command/index.js'
export type { SystemsOutput } from '../real-systems/claims/command/matrix/index.js'
export {
  type Adapter,
  type AdapterOperation,
  defineAdapter,
  type OperationOutcome,
  type RecordOutput,
  type RowTransaction,
} from '../real-systems/recording/index.js'
export type { CheckOutput } from '../runner/check/index.js'
export type { ExhaustOutput } from '../runner/exhaust/index.js'
export type { HistoryOutput } from '../runner/history/index.js'
export type { MutateOutput } from '../runner/mutate/index.js'
export type { RunProgress } from '../runner/options/index.js'
export { UsageError } from '../runner/platform/index.js'
export type { ReplayOutput, ShrinkOutput } from '../runner/replay/index.js'
export { type MergeOptions, merge } from '../sharding/api/index.js'
export type { ShardOutput } from '../sharding/shards/index.js'
export type { Trace } from '../traces/index.js'
export { type CheckOptions, check } from './check.js'
export { type ExhaustOptions, exhaust } from './exhaust.js'
export { checkHistories as history, type HistoryOptions } from './history.js'
export { type MutateOptions, mutate } from './mutate.js'
export { drawTrace, type ReplayOptions, replay, type ShrinkTraceOptions as ShrinkOptions, shrink } from './traces.js'
