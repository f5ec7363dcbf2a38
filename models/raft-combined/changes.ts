/** Membership changes at the leader. Source: thesis, chapter 4; Ongaro's correction on raft-dev (2015). */
import { Map, Set } from 'immutable'
import type { NodeId } from '../../kernel/index.js'
import { termAt } from '../raft/log.js'
import { paddedLog } from '../raft-snapshots/state.js'
import { replicaOf } from './adapters.js'
import { propose, stepDown } from './leadership.js'
import { isJoint, isMember, type Roster } from './roster.js'
import { type Command, type Context, fail, lastIndexOf, next, type Peer, type Step } from './state.js'

/** One change at a time, and only after a commit in this term, which rules out a rival change in another log. */
export const mayChangeMembership = (leader: Peer): boolean =>
  leader.membership.index <= leader.commitIndex &&
  termAt(paddedLog(replicaOf(leader)), leader.commitIndex) === leader.currentTerm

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
  const index = lastIndexOf(leader) + 1
  const membership = roster.merge({ term: leader.currentTerm, index })
  const peers = context.nodes.server.filter((id) => id !== context.self && isMember(membership, id))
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
