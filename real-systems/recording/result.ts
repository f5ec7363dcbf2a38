/** The result type of `record`. */
import type { HistoryOutput } from '../../runner/history/index.js'
import type { WorkloadName } from './adapter.js'

export interface RecordProgress {
  readonly ok: number
  /** Operations that certainly had no effect, such as aborted transactions. */
  readonly failed: number
  /** Operations that may or may not have taken effect. */
  readonly indeterminate: number
  /** The running time of the workload, without setup, final reads and checking. */
  readonly seconds: number
}

export interface RecordingSummary extends RecordProgress {
  /** The name of the database or adapter. */
  readonly system: string
  readonly workload: WorkloadName
  readonly seed: number
  readonly clients: number
  /** The schema, table or key prefix that the run wrote under. */
  readonly namespace: string
  /** The history. Absent if the run was interrupted before its first operation. */
  readonly file?: string
  /** How often each selected fault was injected. */
  readonly faults: Readonly<Record<string, number>>
  /** False if teardown failed. A warning then says how to remove the namespace. */
  readonly cleanedUp: boolean
  /** Why the run is incomplete, such as `interrupted`. The verdict is then not `valid`. */
  readonly stopped?: string
  /** Present if the run started a local cluster. */
  readonly cluster?: ClusterSummary
}

export interface ClusterSummary {
  /** The version that the server reports. */
  readonly version: string
  /** Such as `a primary and 2 standbys`. */
  readonly layout: string
  /** The settings that decide what is safe, and those that were passed. */
  readonly settings: Readonly<Record<string, string>>
  /** The faults that were seen to take effect, in order. */
  readonly injected: readonly InjectedFault[]
}

export interface InjectedFault {
  /** `kill`, `pause` or `partition`. */
  readonly fault: string
  readonly node: string
  /** The node's role when the fault began, such as `primary`; `node` if no leader was known. */
  readonly role: string
}

/** The result of `recordAndCheck`, and the output of `faultline record --json`. */
export interface RecordOutput extends HistoryOutput {
  readonly recording: RecordingSummary
}
