/** An etcd member: a Raft server that also remembers the leader and its reads in progress. */
import { Map, Record, Set } from 'immutable'
import {
  type Context as ContextOf,
  type NodeId,
  type OpId,
  type Received,
  type Transition,
  vocabulary,
} from '../../kernel/index.js'
import type { AppendEntries, Appended, RequestVote, Vote } from '../raft/core/messages.js'
import { serverFields } from '../raft/core/state.js'
import type { RegisterOperation } from '../shared/replicated-register.js'
import type { Config } from './configs.js'

type Message =
  | RequestVote
  | Vote
  | AppendEntries
  | Appended
  | { type: 'propose'; op: OpId; value: number }
  | { type: 'readIndex'; op: OpId }
  | { type: 'heartbeat'; term: number; op: OpId }
  | { type: 'heartbeatResponse'; term: number; op: OpId }
  | { type: 'readIndexResponse'; op: OpId; index: number }

export interface Etcd {
  role: 'server'
  message: Message
  timer: 'election'
  operation: RegisterOperation
  config: Config
  rules: {
    /** Whether a leader postpones ReadIndex requests until it has committed an entry of its own term. */
    awaitsOwnTerm: boolean
    /** Whether a member postpones a read until it has applied the read index. */
    awaitsApply: boolean
  }
}

export const { role, next, send, complete, fail, protocol } = vocabulary<Etcd>()
export type Context = ContextOf<Etcd>
export type Incoming<Type extends Message['type']> = Received<Etcd, Type>

/** A ReadIndex request at the leader. `index` is `null` while it is postponed. */
export const Round = Record({ origin: '' as NodeId, index: null as number | null, acks: Set<NodeId>() })

export const Member = Record({
  ...serverFields,
  /** The leader of the current term, if known. */
  lead: null as NodeId | null,
  rounds: Map<OpId, ReturnType<typeof Round>>(),
  /** Linearizable reads of this member's clients, each with its read index once that is known. */
  reading: Map<OpId, number | null>(),
})
export type Member = ReturnType<typeof Member>
export type Step = Transition<Member>
