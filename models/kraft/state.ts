/** A KRaft voter. It reuses Raft's fields: `currentTerm` is the epoch, and `commitIndex` the high watermark. */
import { Map, Record } from 'immutable'
import {
  type Context as ContextOf,
  type NodeId,
  type Received,
  type Transition,
  vocabulary,
} from '../../kernel/index.js'
import type { Entry } from '../raft/core/log.js'
import type { RequestVote, Vote } from '../raft/core/messages.js'
import { serverFields } from '../raft/core/state.js'
import { registerCluster } from '../raft/register.js'
import type { RegisterConfig, RegisterOperation } from '../shared/replicated-register.js'

/** The end of a follower's log. A response repeats it, in place of a correlation id. */
export type Position = { epoch: number; offset: number; lastEpoch: number }

type Message =
  | RequestVote
  | Vote
  | { type: 'beginQuorumEpoch'; epoch: number }
  | ({ type: 'fetch'; highWatermark: number } & Position)
  | ({ type: 'records'; entries: readonly Entry[]; highWatermark: number } & Position)
  | ({ type: 'diverging'; divergingEpoch: number; endOffset: number } & Position)

export interface Kraft {
  role: 'server'
  message: Message
  timer: 'election'
  operation: RegisterOperation
  config: RegisterConfig
  rules: {
    /** Whether the leader compares the epoch of a follower's last record with its own log. */
    checksLastEpoch: boolean
  }
}

export const { role, next, send, complete, fail, protocol } = vocabulary<Kraft>()
export type Context = ContextOf<Kraft>
export type Incoming<Type extends Message['type']> = Received<Kraft, Type>

/** A fetch that the leader holds until it has something new. */
export const HeldFetch = Record({ offset: 0, lastEpoch: 0, highWatermark: 0 })

export const Voter = Record({
  ...serverFields,
  /** The leader that it follows in the current epoch. */
  leaderId: null as NodeId | null,
  held: Map<NodeId, ReturnType<typeof HeldFetch>>(),
  /** The number of records at the end of a leader's log that are not on disk yet. */
  unflushed: 0,
})
export type Voter = ReturnType<typeof Voter>
export type Step = Transition<Voter>

/** Where a new leader of Raft would push its log, this one announces its epoch. */
export const coreOf = ({ self, nodes }: Context) => ({
  ...registerCluster<Voter>(self, nodes.server),
  replicateTo: ({ currentTerm }: Voter, follower: NodeId) =>
    send(follower, { type: 'beginQuorumEpoch', epoch: currentTerm }),
})
