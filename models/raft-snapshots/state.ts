/** Server state with a database and a compacted log. Source: Raft, section 7. */
import { List, Record, Repeat, Set } from 'immutable'
import { type Context as ContextOf, type OpId, type Transition, vocabulary } from '../../kernel/index.js'
import type { Request } from '../raft/configs.js'
import { type Log, NoOp } from '../raft/log.js'
import type { AppendEntries, Appended, RequestVote, Vote } from '../raft/messages.js'
import { Server } from '../raft/state.js'
import type { Config } from './configs.js'

export type InstallSnapshot = {
  type: 'installSnapshot'
  term: number
  lastIncludedIndex: number
  lastIncludedTerm: number
  values: List<number>
}

export interface RaftSnapshots {
  role: 'server'
  message: RequestVote | Vote | AppendEntries | Appended | InstallSnapshot
  timer: 'election' | 'apply' | 'saveDatabase'
  operation: Request
  config: Config
  rules: {
    /** The log that a voter compares with a candidate's. */
    comparedLog: (state: Replica) => Log
    /** Whether a follower already has every entry that the snapshot covers, and so keeps its log. */
    hasAllOf: (state: Replica, snapshot: InstallSnapshot) => boolean
  }
}

export const { role, next, send, setTimer, cancelTimer, complete, fail, protocol, variant } =
  vocabulary<RaftSnapshots>()
export type Context = ContextOf<RaftSnapshots>

/** Every value that the register has held, like etcd's revisions, and the index recorded as applied. */
export const Database = Record({ values: List<number>(), consistentIndex: 0 })
export const Position = Record({ index: 0, term: 0 })

export const Replica = Record({
  ...Server().toObject(),
  // On disk.
  /** The last discarded entry. `log` holds the entries after it. */
  compacted: Position(),
  /** The last saved database, which also serves as the snapshot. */
  saved: Database(),
  // In memory.
  database: Database(),
  lastApplied: 0,
  /** Operations of this server's clients, which complete when they are applied. */
  unanswered: Set<OpId>(),
})
export type Replica = ReturnType<typeof Replica>
export type Step = Transition<Replica>

/** The log with placeholders for discarded entries, so that every entry is at its absolute index. */
export const paddedLog = ({ compacted, log }: Replica): Log =>
  Repeat(NoOp({ term: compacted.term }), compacted.index)
    .toList()
    .concat(log)
