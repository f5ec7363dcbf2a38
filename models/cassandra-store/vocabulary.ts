/** Messages, states and rules of the Cassandra store. */
import { Map, Record, Set } from 'immutable'
import { type Context as ContextOf, type NodeId, type OpId, vocabulary } from '../../kernel/index.js'
import type { Config, Request } from './configs.js'

/** A replica's copy of the single column: a value, a tombstone, or nothing. */
export const Cell = Record({
  kind: 'nothing' as 'nothing' | 'value' | 'tombstone',
  value: null as number | null,
  /** The write's timestamp, from the client or the coordinator. */
  timestamp: -1,
})
export type Cell = ReturnType<typeof Cell>

/** Last-write-wins: the higher timestamp, then the tombstone, then the larger value. */
export function wins(a: Cell, b: Cell): boolean {
  if (a.timestamp !== b.timestamp) return a.timestamp > b.timestamp
  if (a.kind !== b.kind) return a.kind === 'tombstone'
  return (a.value ?? 0) > (b.value ?? 0)
}

/** `sentAt` is the sender's clock reading. A response echoes that of its request. */
export type Message =
  | { type: 'get'; op: OpId; sentAt: number }
  | { type: 'got'; op: OpId; cell: Cell; sentAt: number }
  | { type: 'mutate' | 'repair'; op: OpId; cell: Cell; sentAt: number }
  | { type: 'mutated' | 'repaired'; op: OpId }
  | { type: 'write-error'; op: OpId }
  | { type: 'hint'; cell: Cell }
  | { type: 'hint-stored'; cell: Cell }
  | { type: 'compare' | 'compared'; cell: Cell; sentAt: number }

export interface CassandraStore {
  role: 'replica'
  message: Message
  timer: 'write-timeout' | 'hints' | 'anti-entropy' | 'compaction' | 'overload'
  operation: Request
  config: Config
  rules: {
    wins: (a: Cell, b: Cell) => boolean
    /** Minimum tombstone lifetime, in ticks. */
    grace: (config: Config) => number
    /** Whether messages delayed for the whole grace period are dropped. */
    dropsLate: boolean
    /** What a coordinator does when a replica reports an error: wait for the others, count it as a copy, or fail the write. */
    afterWriteError: 'wait' | 'count' | 'fail'
    /** Whether a restart applies this failed write from the commit log. The tombstone that covered it may be gone by then. */
    replays: (cell: Cell, context: Context) => boolean
  }
}

export const { role, next, send, setTimer, sync, complete, fail, choose, protocol, variant } =
  vocabulary<CassandraStore>()
export type Context = ContextOf<CassandraStore>

/** An operation at its coordinator. A write stays until every replica has acknowledged it or has a hint. */
export const Task = Record({
  phase: 'reading' as 'reading' | 'repairing' | 'writing',
  cell: Cell(),
  got: Map<NodeId, Cell>(),
  /** Replicas that have not acknowledged yet. */
  missing: Set<NodeId>(),
  isAnswered: false,
})
export type Task = ReturnType<typeof Task>

export const Replica = Record({
  role: 'replica' as const,
  cell: Cell(),
  /** Hints for replicas that did not acknowledge a write in time. */
  hints: Map<NodeId, Cell>(),
  /** The last timestamp assigned. The next one is higher, regardless of the clock. */
  lastTimestamp: -1,
  tasks: Map<OpId, Task>(),
  /** Replicas known to hold the same cell. */
  agreed: Set<NodeId>(),
  /** Time of the last addition to `agreed`. */
  agreedAt: 0,
  /** The latest failed write that is in the commit log, but not in `cell`. */
  unapplied: null as Cell | null,
  /** Where the next write from a coordinator fails, if it does. */
  failsNext: null as 'before-log' | 'after-log' | null,
  /** The number of errors reported so far. */
  errors: 0,
})
export type Replica = ReturnType<typeof Replica>

export const others = ({ nodes, self }: Context): readonly NodeId[] => nodes.replica.filter((id) => id !== self)
