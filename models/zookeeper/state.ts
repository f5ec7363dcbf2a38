/** The messages of Zab, and the state of a server. */
import { List, Map, Record, Set } from 'immutable'
import {
  type Context as ContextOf,
  type NodeId,
  type OpId,
  type Received,
  type Transition,
  vocabulary,
} from '../../kernel/index.js'
import type { RegisterOperation } from '../shared/replicated-register.js'
import type { Config } from './configs.js'

/** Its zxid is the epoch and its position in the history. `value` is `null` for the write that precedes a read. */
export const Transaction = Record({ epoch: 0, op: '' as OpId, value: null as number | null })
export type Transaction = ReturnType<typeof Transaction>

/** A server's report in the discovery phase. */
export const Report = Record({ currentEpoch: 0, history: List<Transaction>() })
export type Report = ReturnType<typeof Report>

/** `count` is a number of transactions from the start of the history. */
type Message = { epoch: number } & (
  | { type: 'newEpoch' }
  | { type: 'ackEpoch'; report: Report }
  | { type: 'newLeader'; history: List<Transaction> }
  | { type: 'propose'; transaction: Transaction; count: number }
  | { type: 'ack'; count: number }
  | { type: 'commit'; count: number }
  | { type: 'request'; op: OpId; value: number | null }
  | { type: 'sync'; op: OpId }
  | { type: 'synced'; op: OpId }
)

export interface Zookeeper {
  role: 'server'
  message: Message
  timer: 'election'
  operation: RegisterOperation
  config: Config
  rules: {
    /** Whether a prospective leader prefers the history of report `a` to that of `b`. */
    isMoreRecent: (a: Report, b: Report) => boolean
  }
}

export const { role, next, send, setTimer, complete, fail, protocol } = vocabulary<Zookeeper>()
export type Context = ContextOf<Zookeeper>
export type Incoming<Type extends Message['type']> = Received<Zookeeper, Type>

export const Server = Record({
  /** Clients are served only in `broadcast`. */
  phase: 'election' as 'election' | 'discovery' | 'synchronization' | 'broadcast',
  role: 'follower' as 'follower' | 'leader',
  leader: null as NodeId | null,
  /** The last NEWEPOCH that it acknowledged. */
  acceptedEpoch: 0,
  /** The last NEWLEADER that it acknowledged. */
  currentEpoch: 0,
  history: List<Transaction>(),
  committed: 0,
  /** Operations of this server's clients that await a response. */
  waiting: Set<OpId>(),
  /** At a leader in discovery: the reports so far. */
  reports: Map<NodeId, Report>(),
  /** At a leader: the followers that were sent NEWLEADER, with the count that each has acknowledged since. */
  learners: Map<NodeId, number | null>(),
})
export type Server = ReturnType<typeof Server>
export type Step = Transition<Server>
