/**
 * Membership: quorums, changes at the leader, and what followers make of them. Source: thesis, chapter 4 (4.2.1 for
 * learners, 4.3 for joint consensus) and section 5.1; Ongaro's correction on raft-dev (2015).
 */
import { is, Map, Set } from 'immutable'
import type { NodeId } from '../../kernel/index.js'
import { lastIndex, termAt } from '../raft/core/log.js'
import type { AppendEntries, From } from '../raft/core/messages.js'
import { appendEntries } from '../raft/core/replication.js'
import { installSnapshot, save } from '../raft/core/snapshots.js'
import { sequence } from '../shared/sequence.js'
import { propose, stepDown } from './leadership.js'
import {
  type Command,
  type Context,
  coreOf,
  fail,
  isJoint,
  isMember,
  latestMembership,
  membershipAt,
  next,
  type Peer,
  type Roster,
  type Snapshot,
  type Step,
} from './state.js'

/** Joint consensus needs separate majorities of the old and the new voters. */
export function isQuorum({ members, outgoing }: Roster, servers: Set<NodeId>): boolean {
  const isMajorityOf = (voters: Set<NodeId>) => 2 * voters.intersect(servers).size > voters.size
  return isMajorityOf(members) && (outgoing.isEmpty() || isMajorityOf(outgoing))
}

/** A membership takes effect when it is appended, and is reverted if it is overwritten. */
export const onAppendEntries = (state: Peer, message: From<AppendEntries>, context: Context): Step =>
  sequence(appendEntries(state, message, coreOf(context)), (follower) => {
    const latest = latestMembership(follower)
    return next(is(latest, latestMembership(state)) ? follower : follower.set('membership', latest))
  })

/** A snapshot that replaces the log also replaces the membership. */
export const onSnapshot = (state: Peer, snapshot: From<Snapshot>, context: Context): Step =>
  sequence(installSnapshot(state, snapshot, coreOf(context)), (follower) => {
    if (follower.compacted.equals(state.compacted)) return next(follower)
    const membership = context.rules.membershipAfterSnapshot(state, snapshot)
    return next(follower.merge({ membership, snapshotMembership: snapshot.membership }))
  })

/** Discards the applied entries. The snapshot keeps the membership as of the last one. */
export const takeSnapshot = (state: Peer, { config }: Context): Step =>
  save(state.set('snapshotMembership', membershipAt(state, state.lastApplied)), config.snapshotCount)

/** One change at a time, and only after a commit in this term, which rules out a rival change in another log. */
export const mayChangeMembership = (leader: Peer): boolean =>
  leader.membership.index <= leader.commitIndex && termAt(leader, leader.commitIndex) === leader.currentTerm

/** A learner becomes a voter only once it has every committed entry, so that it does not hold up commits. */
export function isReadyFor({ f, servers }: Command, leader: Peer, { rules }: Context): boolean {
  const { membership, matchIndex, commitIndex } = leader
  const promoted = f === 'add' || f === 'reconfigure' ? servers.intersect(membership.learners) : Set<NodeId>()
  return (
    rules.mayChangeMembership(leader) &&
    !isJoint(membership) &&
    promoted.every((id) => matchIndex.get(id, 0) >= commitIndex)
  )
}

/** The membership that a command asks for, or the reason for refusing it. */
function requestedMembership(roster: Roster, { f, servers }: Command): Roster | string {
  const { members, learners, incarnations } = roster
  if (f === 'add') return roster.merge({ members: members.union(servers), learners: learners.subtract(servers) })
  if (f === 'reconfigure') return roster.merge({ members: servers, learners: learners.subtract(servers) })
  if (f === 'remove') return roster.merge({ members: members.subtract(servers), learners: learners.subtract(servers) })
  if (servers.some((id) => isMember(roster, id))) return 'already a member'
  const rejoined = f === 'rejoin' ? servers.toMap().map((id) => incarnations.get(id, 0) + 1) : Map<NodeId, number>()
  return roster.merge({ learners: learners.union(servers), incarnations: incarnations.merge(rejoined) })
}

export function startChange(leader: Peer, command: Command, context: Context): Step {
  const { op } = command
  const { members } = leader.membership
  const roster = requestedMembership(leader.membership, command)
  if (typeof roster === 'string') return next(leader, fail(op, roster))
  if (roster.members.isEmpty()) return next(leader, fail(op, 'a voter must remain'))
  const needsJoint = context.config.changes === 'joint' && !roster.members.equals(members)
  return proposeMembership(leader, roster.merge({ op, outgoing: needsJoint ? members : Set() }), context)
}

/** Leaves a joint membership once it is committed, and steps down once its own removal is. */
export function continueChange(state: Peer, context: Context): Step {
  const { membership } = state
  const isSettled = !isJoint(membership) && membership.members.has(context.self)
  if (state.role !== 'leader' || isSettled || !context.rules.mayChangeMembership(state)) return next(state)
  return isJoint(membership)
    ? proposeMembership(state, membership.set('outgoing', Set()), context)
    : stepDown(state, context)
}

/** Whichever leader appends the final membership of a change responds to it. */
function proposeMembership(leader: Peer, roster: Roster, context: Context): Step {
  const index = lastIndex(leader) + 1
  const membership = roster.merge({ term: leader.currentTerm, index })
  const peers = coreOf(context).peers(leader.set('membership', membership))
  const forEachPeer = (known: Map<NodeId, number>, ofNew: number) => Map(peers.map((id) => [id, known.get(id, ofNew)]))
  const updated = leader.merge({
    membership,
    nextIndex: forEachPeer(leader.nextIndex, index),
    matchIndex: forEachPeer(leader.matchIndex, 0),
    active: leader.active.intersect(peers),
    unanswered: isJoint(membership) ? leader.unanswered : leader.unanswered.add(membership.op),
  })
  return propose(updated, membership, context)
}
