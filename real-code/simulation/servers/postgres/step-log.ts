/** Per-step records of the PostgreSQL driver, and the state that a replay restores from them. */
import type { StatementResult } from '../../../../kernel/index.js'
import type { ServerActivity, ServerOutput } from '../driver.js'
import type { Pause } from './conversation.js'
import type { PostgresSession } from './session.js'

/** The state of the driver that is not in its sessions. A replay takes it from the recording. */
export interface DriverProgress {
  /** Whether the schema or a statement so far reads the clock. Until then, the order of BEGINs is irrelevant. */
  isTimed: boolean
  /** Whether each step adds to the clock, because a statement so far may read it as it passes. */
  isTimedByStep: boolean
  /** Whether a statement so far may have read transaction ids. */
  usesXids: boolean
  /** The milliseconds that transactions have added to the clock. */
  offsetMs: number
  schemaChanges: string
  /** Identifies the inputs up to the last change of the schema, which a fingerprint does not read. */
  schemaOrigin: string
  /** A digest of the rows and sequences; empty while a transaction is open. */
  contents: string
  /** Whether a lock kept a query of `watch` from showing the last commit. */
  isWatchStale: boolean
}

/** What a replay would otherwise have to ask the server. */
export interface StepMemo {
  readonly progress: DriverProgress
  readonly clockMs: number
  readonly isDivisible: boolean
  readonly pause: Pause | undefined
  readonly blocks: boolean
  /** The sessions that were found to hold no advisory lock. */
  readonly unlocked: readonly string[]
  /** Whether a checkpoint may stand for the state after the step. */
  readonly isRestorable: boolean
}

/** Collects what one step does. `recorded` is present in a replay. */
export class PostgresStepLog {
  readonly outputs: ServerOutput[] = []
  readonly activity: ServerActivity[] = []
  readonly digests: Record<number, string> = {}
  readonly assumptions = new Set<string>()
  readonly results: StatementResult[] = []
  session: PostgresSession | undefined
  clockMs = 0
  isDivisible = true
  isLocal = false
  /** Whether a session that was outside a transaction ran. */
  begins = false
  /** Whether the step gave its session a time that `pg_stat_activity` shows. */
  setsSessionTime = false
  /** False if it ran only statements inside a transaction block, and none that ends it. */
  mayCommit = true

  constructor(readonly recorded?: StepMemo) {}
}
