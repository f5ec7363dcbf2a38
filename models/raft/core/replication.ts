/** Replicating and committing the log. Source: Raft, sections 5.3 (with fast backtracking) and 5.4.2. */
import { Set } from 'immutable'
import type { NodeId, Transition } from '../../../kernel/index.js'
import { sequence } from '../../shared/sequence.js'
import { entriesFrom, firstOfTerm, lastIndex, lastOfTerm, offsetOf, termAt } from './log.js'
import type { AppendEntries, Appended, Failure, From } from './messages.js'
import {
  becomeFollower,
  type Core,
  type Effect,
  next,
  observeTerm,
  type RaftState,
  type ReplicationRules,
  send,
} from './state.js'

export const replicationRules: ReplicationRules = {
  // Truncates only on a conflict, because the message may be stale.
  reconciled: (log, kept, entries) => {
    const firstNew = entries.findIndex(({ term }, i) => log.get(kept + i)?.term !== term)
    return firstNew < 0 ? log : log.take(kept + firstNew).concat(entries.slice(firstNew))
  },
  followerCommit: (commitIndex, leaderCommit, lastNewIndex) =>
    Math.max(commitIndex, Math.min(leaderCommit, lastNewIndex)),
  matchIndexAfter: Math.max,
  // Replication on a quorum alone does not protect an entry from an earlier term (figure 8).
  maybeCommitted: (entryTerm, currentTerm) => entryTerm === currentTerm,
}

/** All entries from the follower's nextIndex on. For an up-to-date follower this is a heartbeat. */
export function appendEntriesFor(leader: RaftState, follower: NodeId): AppendEntries {
  const prevLogIndex = leader.nextIndex.get(follower, 1) - 1
  return {
    type: 'appendEntries',
    term: leader.currentTerm,
    prevLogIndex,
    prevLogTerm: termAt(leader, prevLogIndex),
    entries: entriesFrom(leader, prevLogIndex + 1),
    leaderCommit: leader.commitIndex,
  }
}

export const replicateTo = <S extends RaftState>(leader: S, follower: NodeId, core: Core<S>): Effect =>
  core.replicateTo?.(leader, follower) ?? send(follower, appendEntriesFor(leader, follower))

export const replicate = <S extends RaftState>(leader: S, core: Core<S>): Transition<S> =>
  next(leader, ...core.peers(leader).map((follower) => replicateTo(leader, follower, core)))

/** Handles AppendEntries (figure 2, AppendEntries RPC, "Receiver implementation"). */
export function appendEntries<S extends RaftState>(
  state: S,
  message: From<AppendEntries>,
  core: Core<S>,
): Transition<S> {
  const { from, term } = message
  if (term < state.currentTerm)
    return core.refusals
      ? next(state, send(from, { type: 'appended', term: state.currentTerm, success: false }))
      : next(state)
  // A candidate steps down on hearing from the leader of its term.
  return sequence(becomeFollower(state.set('hearsLeader', core.protectsLeader ?? false), term, core), (follower) =>
    follow(follower, withoutCompacted(message, follower), core),
  )
}

/** Entries that the follower has compacted were committed, so they match the leader's log. */
function withoutCompacted(message: From<AppendEntries>, follower: RaftState): From<AppendEntries> {
  const offset = offsetOf(follower)
  if (offset <= message.prevLogIndex) return message
  const entries = message.entries.slice(offset - message.prevLogIndex)
  return { ...message, prevLogIndex: offset, prevLogTerm: termAt(follower, offset), entries }
}

/** Runs the log consistency check, then appends and commits the current leader's entries. */
function follow<S extends RaftState>(state: S, message: From<AppendEntries>, core: Core<S>): Transition<S> {
  const { from, term, prevLogIndex, prevLogTerm, entries, leaderCommit, confirms, sentAt } = message
  const reply = {
    type: 'appended',
    term,
    ...(confirms && { confirms }),
    ...(sentAt !== undefined && { sentAt }),
  } as const
  const matches = prevLogIndex <= lastIndex(state) && termAt(state, prevLogIndex) === prevLogTerm
  if (!matches) return next(state, send(from, { ...reply, success: false, ...conflictHint(state, prevLogIndex) }))
  const matchIndex = prevLogIndex + entries.length
  const follower = state.set('log', core.rules.reconciled(state.log, prevLogIndex - offsetOf(state), entries))
  const commitIndex = core.rules.followerCommit(state.commitIndex, leaderCommit, matchIndex)
  return sequence(commit(follower, commitIndex, core), (committed) =>
    next(committed, send(from, { ...reply, success: true, matchIndex })),
  )
}

function conflictHint(state: RaftState, prevLogIndex: number): { conflictIndex: number; conflictTerm?: number } {
  if (lastIndex(state) < prevLogIndex) return { conflictIndex: lastIndex(state) + 1 }
  return { conflictTerm: termAt(state, prevLogIndex), conflictIndex: firstOfTerm(state, prevLogIndex) }
}

/** A response may be delayed, but a reported match stays valid for the whole term. */
export const isForThisLeader = ({ role, currentTerm }: RaftState, { term }: Appended): boolean =>
  role === 'leader' && term === currentTerm

/** Records what a follower has, or moves its nextIndex back to where the logs may match and retries. */
export function trackProgress<S extends RaftState>(state: S, reply: From<Appended>, core: Core<S>): Transition<S> {
  const { from } = reply
  if (!isForThisLeader(state, reply)) return observeTerm(state, reply.term, core)
  if (reply.success) {
    const matchIndex = core.rules.matchIndexAfter(state.matchIndex.get(from, 0), reply.matchIndex)
    const nextIndex = state.nextIndex.set(from, Math.max(state.nextIndex.get(from, 1), matchIndex + 1))
    return next(state.merge({ matchIndex: state.matchIndex.set(from, matchIndex), nextIndex }))
  }
  // No conflict hint: the follower rejected a stale-term request sent before this leader's election.
  if (reply.conflictIndex === undefined) return next(state)
  const leader = state.set('nextIndex', state.nextIndex.set(from, nextIndexAfter(state, from, reply)))
  return next(leader, replicateTo(leader, from, core))
}

/** The follower's nextIndex after a conflict. Always greater than its matchIndex. */
export function nextIndexAfter(
  leader: RaftState,
  follower: NodeId,
  { conflictIndex = 1, conflictTerm }: Failure,
): number {
  const shared = conflictTerm === undefined ? undefined : lastOfTerm(leader, conflictTerm)
  const proposed = shared === undefined ? conflictIndex : shared + 1
  return Math.max(leader.matchIndex.get(follower, 0) + 1, Math.min(proposed, lastIndex(leader) + 1))
}

/** Handles an AppendEntries response, and commits what it has put on a quorum. */
export const appended = <S extends RaftState>(state: S, reply: From<Appended>, core: Core<S>): Transition<S> =>
  sequence(trackProgress(state, reply, core), (leader) =>
    reply.success && isForThisLeader(leader, reply) ? advanceCommitIndex(leader, core) : next(leader),
  )

/** Commits the highest entry that a quorum has stored, if its term allows that. Earlier entries commit with it. */
export function advanceCommitIndex<S extends RaftState>(leader: S, core: Core<S>): Transition<S> {
  const stored = [...(core.stored?.(leader) ?? leader.matchIndex.set(core.self, lastIndex(leader)))]
  const holdersOf = (index: number) => Set(stored.flatMap(([server, last]) => (last >= index ? [server] : [])))
  const uncommitted = stored.map(([, last]) => last).filter((last) => last > leader.commitIndex)
  const index = uncommitted.sort((a, b) => b - a).find((last) => core.isQuorum(leader, holdersOf(last)))
  const mayCommit = index !== undefined && core.rules.maybeCommitted(termAt(leader, index), leader.currentTerm)
  return mayCommit ? commit(leader, index, core) : next(leader)
}

const commit = <S extends RaftState>(state: S, index: number, core: Core<S>): Transition<S> =>
  core.commit?.(state, index) ?? next(state.set('commitIndex', index))
