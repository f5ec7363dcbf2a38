/** Server state, messages and the vocabulary. The state extends that of `raft-snapshots`, which extends Raft's. */
import { List, Record, Set } from 'immutable'
import { type Context as ContextOf, type NodeId, type OpId, type Transition, vocabulary } from '../../kernel/index.js'
import type { AppendEntries, Appended, From, PreVote, PreVoted, RequestVote, Vote } from '../raft/messages.js'
import { type InstallSnapshot, Replica } from '../raft-snapshots/state.js'
import type { Config, Request } from './configs.js'
import { isRoster, isVoter, Roster } from './roster.js'

/** `isTransfer`: the leader asked for this election, so voters must not protect it (thesis, section 4.2.3). */
export type VoteRequest = RequestVote & { isTransfer?: true }
export type Snapshot = InstallSnapshot & { membership: Roster }
export type TimeoutNow = { type: 'timeoutNow'; term: number }
/** The incarnations of the sender and, in a reply, of the requester. Each is omitted if it is 0. */
type Identities = { incarnation?: number; requester?: number }
export type Reply = (Vote | PreVoted | Appended) & Identities
export type Message = Reply | ((VoteRequest | PreVote | AppendEntries | Snapshot | TimeoutNow) & Identities)

export interface RaftCombined {
  role: 'server'
  message: Message
  timer: 'election' | 'heartbeat' | 'checkQuorum' | 'abortTransfer' | 'snapshot' | 'sync'
  operation: Request
  config: Config
  rules: {
    /** Whether these servers can elect a leader or commit an entry. */
    isQuorum: (roster: Roster, servers: Set<NodeId>) => boolean
    /** Whether the leader may start a membership change. */
    mayChangeMembership: (leader: Peer) => boolean
    /** The membership of a follower that replaces its log with a snapshot. `follower` is its state before that. */
    membershipAfterSnapshot: (follower: Peer, snapshot: Snapshot) => Roster
    /** Whether a reply is from a current member, and not from an earlier incarnation of one. */
    isFromMember: (state: Peer, reply: From<Reply>) => boolean
  }
}

export const { role, next, send, setTimer, cancelTimer, sync, complete, fail, abandon, protocol, variant } =
  vocabulary<RaftCombined>()
export type Context = ContextOf<RaftCombined>

/** A client's request that waits for this server to be able to start it. */
export const Command = Record({
  op: '' as OpId,
  f: 'read' as Exclude<Request['f'], 'reset'>,
  value: 0,
  /** The servers that the request names. */
  servers: Set<NodeId>(),
})
export type Command = ReturnType<typeof Command>

export const Peer = Record({
  ...Replica().toObject(),
  // On disk.
  /** The membership as of the last compacted entry. */
  snapshotMembership: Roster(),
  /** How often this server was reset. */
  incarnation: 0,
  // In memory.
  /** The membership in effect: a cache of the latest one in the log or the snapshot. */
  membership: Roster(),
  /** Models clients that retry until this server is the leader. */
  requested: List<Command>(),
  /** Whether a durable field has changed since the last sync. */
  isDirty: false,
  // On leaders.
  /** The number of entries at the end of the log that the leader is still writing to its disk. */
  unsyncedEntries: 0,
  /** The commit index in the last round of heartbeats. */
  announcedCommit: 0,
  /** CheckQuorum only: the members that have replied since the last check. */
  active: Set<NodeId>(),
  /** The target of the leadership transfer in progress. */
  transferee: null as NodeId | null,
})
export type Peer = ReturnType<typeof Peer>
export type Step = Transition<Peer>
export type Effect = Step['effects'][number]

export const lastIndexOf = ({ compacted, log }: Peer): number => compacted.index + log.size

/** The latest membership up to `index`, which must not precede the snapshot. */
export const membershipAt = ({ log, compacted, snapshotMembership }: Peer, index: number): Roster =>
  log
    .toArray()
    .slice(0, index - compacted.index)
    .findLast(isRoster) ?? snapshotMembership

export const latestMembership = (state: Peer): Roster => membershipAt(state, lastIndexOf(state))

/** Whether the membership has this incarnation of the server as a voter. */
export const votesIn = (roster: Roster, { incarnation }: Peer, { self }: Context): boolean =>
  isVoter(roster, self) && roster.incarnations.get(self, 0) === incarnation
