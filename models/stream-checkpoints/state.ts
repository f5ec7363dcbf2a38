/** Messages and state of coordinator, tasks and table, and the typed vocabulary for their handlers. */
import { List, Map, Record, Set } from 'immutable'
import { type Context as ContextOf, type NodeId, type Received as ReceivedOf, vocabulary } from '../../kernel/index.js'
import type { Config, Order } from './configs.js'

/** The operator's state in a checkpoint. */
export const Snapshot = Record({
  /** Order counts by city. */
  counts: Map<string, number>(),
  /** Transactions that cover these counts and are not known to be committed. */
  pending: List<string>(),
})
export type Snapshot = ReturnType<typeof Snapshot>

/** `attempt` numbers the job's executions. Receivers ignore messages from other attempts. */
export type Message =
  // Coordinator and tasks.
  | { type: 'restore'; attempt: number; checkpoint: number; snapshot: Snapshot | null }
  | { type: 'restored'; attempt: number }
  | { type: 'start'; attempt: number; offset: number }
  | { type: 'checkpoint'; attempt: number; checkpoint: number }
  | { type: 'offset'; attempt: number; checkpoint: number; offset: number }
  /** A `null` snapshot is stored on the operator's local disk. */
  | { type: 'snapshot'; attempt: number; checkpoint: number; snapshot: Snapshot | null }
  | { type: 'completed'; attempt: number; checkpoint: number }
  /** A task has started with empty state. */
  | { type: 'register' }
  // Sources and operator.
  | { type: 'order'; attempt: number; order: Order }
  | { type: 'barrier'; attempt: number; checkpoint: number }
  // Operator and table. Without a transaction, an increment takes effect immediately.
  | { type: 'increment'; city: string; order: Order; transaction: string | null }
  | { type: 'upsert'; city: string; count: number; order: Order }
  /** The part of a pre-commit that can fail. Sent only with `errors`, and answered only if it fails. */
  | { type: 'flush-transaction'; transaction: string }
  | { type: 'flush-failed'; transaction: string }
  | { type: 'precommit'; transaction: string }
  | { type: 'precommitted'; transaction: string }
  | { type: 'commit'; transaction: string }
  /** Not a real message: models the timeout that aborts open transactions. */
  | { type: 'expire' }

/** The decisions that exactly-once state and output depend on. Variants override them to plant bugs. */
export interface Rules {
  /** The handling of orders that follow a barrier while another input's barrier is outstanding. */
  behindBarrier: 'hold back' | 'count'
  snapshotsGoTo: 'durable storage' | 'local disk'
  commitsWhen: 'checkpoint completed' | 'barrier arrived'
  /** The operator's reaction to an error of a pre-commit. Default: it fails, which restarts the job. */
  afterFailedPrecommit?: 'fail the task' | 'acknowledge the checkpoint'
  /** The transactions that the operator commits when it restores a snapshot. */
  recovered: (pending: List<string>) => List<string>
  /** Selects the restore point from the last complete checkpoint and the one in progress. */
  restoreFrom: (complete: Checkpoint, pending: Checkpoint | null) => Checkpoint
}

export interface StreamCheckpoints {
  role: 'coordinator' | 'source' | 'operator' | 'table'
  message: Message
  timer: 'checkpoint' | 'read' | { type: 'flush'; order: Order }
  config: Config
  rules: Rules
}

export const { role, next, choose, send, setTimer, protocol } = vocabulary<StreamCheckpoints>()
export type Context = ContextOf<StreamCheckpoints>
export type Received<T extends Message['type']> = ReceivedOf<StreamCheckpoints, T>

/** The tasks' acknowledgements for one checkpoint. */
export const Checkpoint = Record({
  number: 0,
  offsets: Map<NodeId, number>(),
  snapshot: Snapshot() as Snapshot | null,
  hasSnapshot: false,
})
export type Checkpoint = ReturnType<typeof Checkpoint>

export type CheckpointMiss = 'the checkpoint has expired' | 'the notification is lost'

const coordinatorFields = {
  role: 'coordinator' as const,
  attempt: 1,
  /** The operator is restored, and the sources run. */
  isRunning: false,
  lastNumber: 0,
  underWay: null as Checkpoint | null,
  /** The last checkpoint that all tasks acknowledged; initially the empty one. */
  complete: Checkpoint(),
}

/** `misses` lists those so far, which count against the budget. It is optional for the same reason as the table's `errors`. */
export const Coordinator = Record<typeof coordinatorFields & { misses?: List<CheckpointMiss> }>({
  ...coordinatorFields,
  misses: List(),
})
export type Coordinator = ReturnType<typeof Coordinator>

export const Source = Record({ role: 'source' as const, attempt: 0, offset: 0 })
export type Source = ReturnType<typeof Source>

export const Operator = Record({
  role: 'operator' as const,
  attempt: 0,
  counts: Map<string, number>(),
  /** The checkpoint being aligned. `aligned` holds the inputs whose barrier has arrived. */
  checkpoint: 0,
  aligned: Set<NodeId>(),
  heldBack: List<Order>(),
  /** The open transaction. `pending` holds earlier uncommitted ones, by checkpoint. */
  transaction: '',
  pending: Map<number, string>(),
  /** Snapshots to acknowledge once the table has pre-committed their transaction. */
  prepared: Map<number, Snapshot>(),
  /** Snapshots, with local checkpoint storage. Lost with the machine in a crash. */
  localDisk: Map<number, Snapshot>(),
})
export type Operator = ReturnType<typeof Operator>

export type FlushError = 'error before the flush' | 'error after the flush'

export const Table = Record({
  role: 'table' as const,
  /** The counts visible to readers. */
  counts: Map<string, number>(),
  /** The orders in each uncommitted transaction. */
  open: Map<string, List<Order>>(),
  committed: Set<string>(),
  /** The errors reported so far, which count against the budget. */
  errors: List<FlushError>(),
})
export type Table = ReturnType<typeof Table>
