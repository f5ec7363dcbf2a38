/**
 * `faultline/api`: the commands as typed async functions. Each returns what `--json` prints, prints nothing, and writes
 * files only on request.
 */
export type { ConformOutput } from '../programs/logs/index.js'
export type { LogFormat, LogLine, LogStart, MachineLogLine } from '../properties/kinds/logs/index.js'
export type { CheckOutput } from '../runner/check/index.js'
export type { ClaimsOutput } from '../runner/claims/index.js'
export type { SystemsOutput } from '../runner/claims/matrix/index.js'
export type { ReplayOutput, ShrinkOutput } from '../runner/counterexamples/index.js'
export type { ExhaustOutput } from '../runner/exhaust/index.js'
export type { HistoryOutput } from '../runner/history/index.js'
export type { MutateOutput } from '../runner/mutate/index.js'
export type { RunProgress } from '../runner/options/index.js'
export { UsageError } from '../runner/platform/index.js'
export type { ShardOutput } from '../runner/sharding/shards/index.js'
export type { AuditOutput } from '../systems/audit/command/index.js'
export {
  type Adapter,
  type AdapterOperation,
  defineAdapter,
  type OperationOutcome,
  type RecordOutput,
  type RowTransaction,
} from '../systems/recording/index.js'
export type { Trace } from '../traces/index.js'
export { type AuditOptions, audit } from './audit.js'
export { type CheckOptions, check } from './check.js'
export { type ClaimsOptions, checkClaims as claims, compareSystems as systems, type SystemsOptions } from './claims.js'
export { type ConformOptions, conform } from './conform.js'
export { type ExhaustOptions, exhaust } from './exhaust.js'
export { checkHistories as history, type HistoryOptions } from './history.js'
export { type MergeOptions, merge } from './merge.js'
export { type MutateOptions, mutate } from './mutate.js'
export { type RecordAndCheckOptions, recordAndCheck } from './record.js'
export { drawTrace, type ReplayOptions, replay, type ShrinkTraceOptions as ShrinkOptions, shrink } from './traces.js'
