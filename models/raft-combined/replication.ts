/** Replicating, committing, applying and compacting the log. Source: thesis, sections 3.5, 3.6, 4.1 and 5.1. */
import { is, Set } from 'immutable'
import { appended } from '../raft/leadership.js'
import type { AppendEntries, Appended, From } from '../raft/messages.js'
import { appendEntries, replicateTo } from '../raft/replication.js'
import { next as raftNext } from '../raft/state.js'
import { apply, saveDatabase } from '../raft-snapshots/database.js'
import { append, installSnapshot } from '../raft-snapshots/snapshots.js'
import { sequence } from '../sequence.js'
import { asReplica, asServer, protectsLeader } from './adapters.js'
import { isRoster } from './roster.js'
import {
  type Context,
  complete,
  lastIndexOf,
  latestMembership,
  membershipAt,
  next,
  type Peer,
  type Snapshot,
  type Step,
} from './state.js'
import { handOver } from './transfer.js'

const hearLeader = (state: Peer, { config }: Context): Peer => state.set('hearsLeader', protectsLeader(config))

/** A membership takes effect when it is appended, and is reverted if it is overwritten. */
export function onAppendEntries(state: Peer, message: From<AppendEntries>, context: Context): Step {
  if (message.term < state.currentTerm)
    return asServer(state, context, (server, raft) => appendEntries(server, message, raft))
  return sequence(
    asReplica(state, context, (replica, snapshots) => append(replica, message, snapshots)),
    (follower) => {
      const latest = latestMembership(follower)
      const updated = is(latest, latestMembership(state)) ? follower : follower.set('membership', latest)
      return next(hearLeader(updated, context))
    },
  )
}

/** A snapshot that replaces the log also replaces the membership. */
export function onSnapshot(state: Peer, snapshot: From<Snapshot>, context: Context): Step {
  const { from, term } = snapshot
  if (term < state.currentTerm) {
    const empty = { prevLogIndex: 0, prevLogTerm: 0, entries: [], leaderCommit: 0 }
    return onAppendEntries(state, { type: 'appendEntries', from, term, ...empty }, context)
  }
  return sequence(
    asReplica(state, context, (replica, snapshots) => installSnapshot(replica, snapshot, snapshots)),
    (follower) => {
      if (follower.compacted.equals(state.compacted)) return next(hearLeader(follower, context))
      const membership = context.rules.membershipAfterSnapshot(state, snapshot)
      return next(hearLeader(follower, context).merge({ membership, snapshotMembership: snapshot.membership }))
    },
  )
}

export function onAppended(state: Peer, reply: From<Appended>, context: Context): Step {
  const { from, term } = reply
  const step = asServer(state, context, (server, raft) => appended(server, reply, raft))
  if (step.state.role !== 'leader' || term !== state.currentTerm) return step
  return sequence(
    step,
    (leader) => next(context.config.checkQuorum ? leader.set('active', leader.active.add(from)) : leader),
    (leader) => {
      const matchIndex = leader.matchIndex.get(from, 0)
      if (matchIndex === state.matchIndex.get(from, 0)) return next(leader)
      if (matchIndex === lastIndexOf(leader)) return from === leader.transferee ? handOver(leader) : next(leader)
      // A snapshot carries none of the entries after it.
      if (state.nextIndex.get(from, 1) > state.compacted.index) return next(leader)
      return asServer(leader, context, (server, raft) => raftNext(server, replicateTo(from, server, raft)))
    },
  )
}

/** Commits the last entry of the leader's own term that a quorum has on disk. */
export function advanceCommit(state: Peer, { self, rules }: Context): Step {
  if (state.role !== 'leader') return next(state)
  const { log, compacted, currentTerm, membership } = state
  const stored = state.matchIndex.set(self, lastIndexOf(state) - state.unsyncedEntries)
  for (let index = lastIndexOf(state); index > state.commitIndex; index--) {
    const holders = Set(stored.filter((last) => last >= index).keys())
    const isOwn = log.get(index - compacted.index - 1)?.term === currentTerm
    if (isOwn && rules.isQuorum(membership, holders)) return next(state.set('commitIndex', index))
  }
  return next(state)
}

/** Applies the next committed entry. A membership change has no result, so it is answered here. */
export function applyNext(state: Peer, context: Context): Step {
  if (state.lastApplied >= state.commitIndex) return next(state)
  const entry = state.log.get(state.lastApplied - state.compacted.index)
  const answered =
    isRoster(entry) && state.unanswered.has(entry.op)
      ? next(state.set('unanswered', state.unanswered.delete(entry.op)), complete(entry.op))
      : next(state)
  return sequence(answered, (server) => asReplica(server, context, apply))
}

/** Discards the applied entries. The snapshot keeps the membership as of the last one. */
export const takeSnapshot = (state: Peer, context: Context): Step =>
  asReplica(state.set('snapshotMembership', membershipAt(state, state.lastApplied)), context, saveDatabase)
