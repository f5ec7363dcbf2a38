/** Server state and messages, and transaction execution on a snapshot. */
import { List, Map, Record, Set } from 'immutable'
import { type Context as ContextOf, type NodeId, type OpId, vocabulary } from '../../kernel/index.js'
import type { Access, TransactionRequest } from '../shared/list-append.js'
import type { Config } from './configs.js'

/** A row is a list, and a write appends to it, so that a read shows which writes it has seen. */
type Rows = Map<string, List<number>>

/** A commit record, with the new versions of the rows that the transaction wrote. */
export const Commit = Record({ op: '' as OpId, rows: Map() as Rows })
export type Commit = ReturnType<typeof Commit>

export interface CommitVisibility {
  role: 'primary' | 'standby'
  /** Positions in the WAL (LSN) count records from 1. */
  message: { type: 'wal'; commit: Commit } | { type: 'report'; lsn: number }
  timer: 'replay' | { type: 'becomeVisible'; lsn: number }
  operation: TransactionRequest
  config: Config
  rules: {
    /** The next pending record that a standby replays. */
    nextToReplay: (hidden: Set<number>) => number
  }
}

export const { role, next, send, setTimer, complete, fail, protocol, variant } = vocabulary<CommitVisibility>()
export type Context = ContextOf<CommitVisibility>

/** A transaction's steps as returned to its client, with read values filled in. */
type Result = List<List<string | number | List<number>>>

const database = {
  wal: List<Commit>(),
  /** Commits in the WAL that snapshots do not see: still in the primary's ProcArray, or not replayed by a standby. */
  hidden: Set<number>(),
}
export const Standby = Record(database)
export type Standby = ReturnType<typeof Standby>
export const Primary = Record({ ...database, results: Map<number, Result>(), reports: Map<NodeId, number>() })
export type Primary = ReturnType<typeof Primary>

export function execute(
  { wal, hidden }: Primary | Standby,
  steps: readonly Access[],
): { result: Result; written: Rows } {
  const snapshot = wal.reduce((all, { rows }, i) => (hidden.has(i + 1) ? all : all.merge(rows)), Map() as Rows)
  let written: Rows = Map()
  let result: Result = List()
  for (const [f, key, value] of steps) {
    const row = written.get(key) ?? snapshot.get(key, List<number>())
    if (f === 'append') written = written.set(key, row.push(value))
    result = result.push(List([f, key, f === 'append' ? value : row]))
  }
  return { result, written }
}

export const respond = (op: OpId, result: Result) => complete(op, result.toJS() as (string | number | number[])[][])
