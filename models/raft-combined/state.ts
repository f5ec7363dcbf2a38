/** Server state, memberships, messages and the vocabulary. */
import { List, Map, Record, Set } from 'immutable'
import { type Context as ContextOf, type NodeId, type OpId, type Transition, vocabulary } from '../../kernel/index.js'
import { electionRules } from '../raft/core/election.js'
import { type Entry, lastIndex } from '../raft/core/log.js'
import type { AppendEntries, Appended, From, PreVote, PreVoted, RequestVote, Vote } from '../raft/core/messages.js'
import { replicationRules } from '../raft/core/replication.js'
import { type InstallSnapshot, needsSnapshot, replicaFields, snapshotOf } from '../raft/core/snapshots.js'
import type { Core } from '../raft/core/state.js'
import type { Config } from './configs.js'
import type { Request } from './operations.js'

/** A membership entry of the log, with more fields than the core's. The initial membership has index 0. */
export const Roster = Record({
  type: 'membership' as const,
  term: 0,
  index: 0,
  op: '' as OpId,
  /** The voters. */
  members: Set<NodeId>(),
  /** The previous voters during joint consensus; otherwise empty. */
  outgoing: Set<NodeId>(),
  /** They receive the log, but count towards no quorum. */
  learners: Set<NodeId>(),
  /** How often each server has rejoined, if at all. A name and this number together identify a member. */
  incarnations: Map<NodeId, number>(),
})
export type Roster = ReturnType<typeof Roster>

export const isRoster = (entry: Entry | undefined): entry is Entry & Roster => entry?.type === 'membership'
export const isJoint = ({ outgoing }: Roster): boolean => !outgoing.isEmpty()
export const isVoter = ({ members, outgoing }: Roster, id: NodeId): boolean => members.has(id) || outgoing.has(id)
export const isMember = (roster: Roster, id: NodeId): boolean => isVoter(roster, id) || roster.learners.has(id)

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
  ...replicaFields,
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

/** Adds fields to the messages of one type, or of all. */
export const withFields = ({ state, effects }: Step, fields: object, type?: Message['type']): Step =>
  next(
    state,
    ...effects.map((effect) =>
      effect.effect === 'send' && effect.message.type === (type ?? effect.message.type)
        ? { ...effect, message: { ...effect.message, ...fields } }
        : effect,
    ),
  )

/** The latest membership up to `index`, which must not precede the snapshot. */
export const membershipAt = ({ log, compacted, snapshotMembership }: Peer, index: number): Roster =>
  log
    .toArray()
    .slice(0, index - compacted.index)
    .findLast(isRoster) ?? snapshotMembership

export const latestMembership = (state: Peer): Roster => membershipAt(state, lastIndex(state))

/** Whether the membership has this incarnation of the server as a voter. */
export const votesIn = (roster: Roster, { incarnation }: Peer, { self }: Context): boolean =>
  isVoter(roster, self) && roster.incarnations.get(self, 0) === incarnation

/** Whether followers refuse to help depose an active leader. */
export const protectsLeader = ({ preVote, checkQuorum }: Config): boolean => preVote || checkQuorum

const coreRules = { ...electionRules, ...replicationRules }

export const coreOf = ({ self, nodes, config, rules }: Context): Core<Peer> => ({
  self,
  rules: coreRules,
  noOp: true,
  protectsLeader: protectsLeader(config),
  // A server with a later term may be unable to spread it by campaigning, so it answers stale requests, as in etcd.
  refusals: protectsLeader(config),
  peers: ({ membership }) => nodes.server.filter((id) => id !== self && isMember(membership, id)),
  isVoter: ({ membership }, id) => isVoter(membership, id),
  isQuorum: ({ membership }, servers) => rules.isQuorum(membership, servers),
  // A server that lost its term can lead it again with a shorter log, and receive acknowledgements of the longer one.
  stored: (leader) =>
    leader.matchIndex
      .map((index) => Math.min(index, lastIndex(leader)))
      .set(self, lastIndex(leader) - leader.unsyncedEntries),
  replicateTo: (leader, follower) =>
    needsSnapshot(leader, follower)
      ? send(follower, { ...snapshotOf(leader), membership: leader.snapshotMembership })
      : undefined,
})
