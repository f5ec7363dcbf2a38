/**
 * The state of a Raft server, and the interface through which a model selects and extends the core.
 * Source: Raft, figure 2 ("State" and "Rules for Servers: All Servers") and figure 4.
 */
import { List, Map, Record, Set } from 'immutable'
import { type Field, type NodeId, type OpId, type Transition, vocabulary } from '../../../kernel/index.js'
import { sequence } from '../../shared/sequence.js'
import { type Entry, emptyLog, type Log, NoOp, type OffsetLog, type Position } from './log.js'
import type { Message } from './messages.js'

export const { next, send, complete, fail } = vocabulary<{ role: 'server'; message: Message }>()
export type Effect = Transition<unknown>['effects'][number]

/** A read awaiting leadership confirmation (thesis, section 6.4). */
export const WaitingRead = Record({
  client: '' as NodeId,
  /** The index to apply before responding; `null` until the leader has committed an entry of its own term. */
  readIndex: null as number | null,
  confirmedBy: Set<NodeId>(),
})

/** A model with more state spreads these into its own record. */
export const serverFields = {
  role: 'follower' as 'follower' | 'pre-candidate' | 'candidate' | 'leader',

  // Persistent on all servers.
  currentTerm: 0,
  votedFor: null as NodeId | null,
  log: emptyLog,

  // Volatile on all servers.
  commitIndex: 0,
  /** If leaders are protected: whether the server has heard from one since its election timer last fired. */
  hearsLeader: false,
  /** Leases only: local time of the last leader contact; `null` initially, when no leader has existed. */
  heardAt: null as number | null,
  /** Leases only: local time when the election timer was last set; `null` initially, so it is due immediately. */
  timerSetAt: null as number | null,
  /** Logged commands awaiting a response, mapped to the clerk, or to this server for a direct client. */
  waiting: Map<OpId, NodeId>(),

  // Volatile on candidates.
  votes: Set<NodeId>(),

  // Volatile on leaders.
  nextIndex: Map<NodeId, number>(),
  matchIndex: Map<NodeId, number>(),
  reads: Map<OpId, ReturnType<typeof WaitingRead>>(),
  /** Leases only: start of each follower's lease, by the leader's clock. */
  boundSince: Map<NodeId, number>(),
}
type ServerFields = typeof serverFields

/** A record with at least these fields. An update keeps its other fields, and its type. */
export type StateWith<Fields> = Readonly<Fields> & Updatable<Fields>
interface Updatable<Fields> {
  set<Name extends keyof Fields>(name: Name, value: Fields[Name]): this
  merge(fields: Partial<Fields>): this
}
export type RaftState = StateWith<ServerFields> & OffsetLog

/** The safety-critical decisions of an election. Variants replace them to plant bugs. */
export interface ElectionRules<S> {
  /** Whether the server may still vote for this candidate in its current term (section 5.2). */
  hasVoteFor: (state: S, candidate: NodeId) => boolean
  /** Whether the candidate's log is at least as up to date as the voter's `log` (section 5.4.1). */
  isUpToDate: (log: Log, lastLogIndex: number, lastLogTerm: number, compacted?: Position) => boolean
  /** The matchIndex that a new leader with this log assigns to every follower. */
  initialMatchIndex: (log: Log) => number
}

/** The safety-critical decisions of replication. */
export interface ReplicationRules {
  /** A follower's log after it accepts `entries` behind its first `kept` ones (figure 2, receiver steps 3 and 4). */
  reconciled: (log: Log, kept: number, entries: readonly Entry[]) => Log
  /** A follower's commitIndex after an AppendEntries (figure 2, receiver step 5). */
  followerCommit: (commitIndex: number, leaderCommit: number, lastNewIndex: number) => number
  /** A follower's matchIndex after it acknowledged entries up to `acknowledged`. */
  matchIndexAfter: (known: number, acknowledged: number) => number
  /** Whether a leader may commit an entry of this term by counting its replicas (section 5.4.2). */
  maybeCommitted: (entryTerm: number, currentTerm: number) => boolean
}

/** What the core's handlers need to know about a model. They set no timers, and apply no entries. */
export interface Core<S> {
  readonly self: NodeId
  readonly rules: ElectionRules<S> & ReplicationRules
  /** The other servers that receive the log. */
  readonly peers: (state: S) => readonly NodeId[]
  /** Whether these servers can elect a leader or commit an entry. */
  readonly isQuorum: (state: S, servers: Set<NodeId>) => boolean
  /** Whether a new leader appends a no-op entry (section 8). */
  readonly noOp: boolean
  /** Whether a request from an earlier term gets a reply with the current term. */
  readonly refusals?: boolean
  /** Whether a follower remembers that it has heard from a leader, in order to refuse candidates. */
  readonly protectsLeader?: boolean
  /** Whether a peer is asked for its vote. Default: all are. */
  readonly isVoter?: (state: S, peer: NodeId) => boolean
  /** The last index that each server, including the leader, is known to have on disk. Default: matchIndex and the log. */
  readonly stored?: (leader: S) => Map<NodeId, number>
  /** Moves commitIndex, and may apply the entries. Default: only the former. */
  readonly commit?: (state: S, commitIndex: number) => Transition<S>
  /** What the leader sends to a follower, if that is not a plain AppendEntries. */
  readonly replicateTo?: (leader: S, follower: NodeId) => Effect | undefined
  /** Runs when a server has stepped down, campaigned or won. */
  readonly onRole?: (state: S) => Transition<S>
}

export const enterRole = <S>(state: S, { onRole = next }: Core<S>): Transition<S> => onRole(state)

/** Adopts a higher term and steps down to follower (figure 2, all servers), and then handles the message. */
export const observeTerm = <S extends RaftState>(
  state: S,
  term: number,
  core: Core<S>,
  handle: (current: S) => Transition<S> = next,
): Transition<S> => (term > state.currentTerm ? sequence(becomeFollower(state, term, core), handle) : handle(state))

/** Steps down. Logged commands stay pending, as they may still commit. */
export function becomeFollower<S extends RaftState>(state: S, term: number, core: Core<S>): Transition<S> {
  if (state.role === 'follower' && term === state.currentTerm) return next(state)
  const votedFor = term > state.currentTerm ? null : state.votedFor
  const volatile = { votes: Set<NodeId>(), nextIndex: Map<NodeId, number>(), matchIndex: Map<NodeId, number>() }
  return enterRole(state.merge({ role: 'follower', currentTerm: term, votedFor, ...volatile }), core)
}

export interface Start {
  /** Whether runs start after the first election, which removes a common prefix from all counterexamples. */
  elected: boolean
}

export const electedField: Field<boolean> = {
  about: 'whether runs start with server1 as leader of term 1, its no-op on every member and no message in flight',
  values: [false, true],
}

export const FIRST_LEADER = 'server1'
export const FIRST_ENTRY = NoOp({ term: 1 })

/** The initial fields. With `elected`, those after server1 times out and all messages are delivered. */
export function initialFields(self: NodeId, members: readonly NodeId[], { elected }: Start): Partial<ServerFields> {
  if (!elected || !members.includes(self)) return {}
  const follower = { currentTerm: 1, votedFor: FIRST_LEADER, log: List([FIRST_ENTRY]) }
  if (self !== FIRST_LEADER) return follower
  const forEachPeer = (index: number) => Map(members.slice(1).map((peer) => [peer, index]))
  return { ...follower, role: 'leader', commitIndex: 1, nextIndex: forEachPeer(2), matchIndex: forEachPeer(1) }
}

/** A crash resets other fields to the initial state, where server1 may lead, so `role` is kept until the restart. */
export const DURABLE = ['currentTerm', 'votedFor', 'log', 'role'] as const
