/**
 * Gaining, exercising and losing leadership. Source: thesis, sections 4.2.2, 4.2.3, 6.2 and 9.6; `MsgCheckQuorum` in
 * etcd-io/raft.
 */
import { Set } from 'immutable'
import { becomeLeader, requestVote, startElection, startPreVote, vote } from '../raft/core/election.js'
import { type Entry, lastIndex } from '../raft/core/log.js'
import type { Appended, From, Vote } from '../raft/core/messages.js'
import { isForThisLeader, replicate, replicateTo, trackProgress } from '../raft/core/replication.js'
import { needsSnapshot } from '../raft/core/snapshots.js'
import { becomeFollower } from '../raft/core/state.js'
import { sequence } from '../shared/sequence.js'
import {
  type Context,
  coreOf,
  membershipAt,
  next,
  type Peer,
  type Roster,
  type Step,
  type VoteRequest,
  votesIn,
} from './state.js'
import { countAppend } from './storage.js'

/** A removed voter may be needed as leader until its removal is committed (section 4.2.2). */
export function isEligible(state: Peer, context: Context): boolean {
  const { membership, commitIndex, currentTerm } = state
  if (currentTerm >= context.config.terms) return false
  if (votesIn(membership, state, context)) return true
  return membership.index > commitIndex && votesIn(membershipAt(state, membership.index - 1), state, context)
}

export const mayCampaign = (state: Peer, context: Context): boolean =>
  (context.config.candidates?.includes(context.self) ?? true) && isEligible(state, context)

/** A server that may not campaign only forgets the leader, which frees its vote. */
export const onElectionTimeout = (state: Peer, context: Context): Step =>
  mayCampaign(state, context) ? campaign(state, context, context.config.preVote) : next(state.set('hearsLeader', false))

/** Starts a pre-vote or an election. The only voter wins it at once. */
export function campaign(state: Peer, context: Context, withPreVote: boolean): Step {
  const start = withPreVote ? startPreVote : startElection
  return sequence(start(state.set('hearsLeader', false), coreOf(context)), (candidate) => {
    const { role, membership, votes } = candidate
    if (role === 'leader' || !context.rules.isQuorum(membership, votes)) return next(candidate)
    return withPreVote ? campaign(candidate, context, false) : takeOver(candidate, context)
  })
}

/** With CheckQuorum, a server that has an active leader ignores the request and its term. */
export function onRequestVote(state: Peer, request: From<VoteRequest>, context: Context): Step {
  const hasLeader = state.role === 'leader' || state.hearsLeader
  const isIgnored = context.config.checkQuorum && hasLeader && !request.isTransfer && request.term > state.currentTerm
  return isIgnored ? next(state) : requestVote(state, request, coreOf(context))
}

export const onVote = (state: Peer, reply: From<Vote>, context: Context): Step =>
  vote(state, reply, coreOf(context), (winner) => takeOver(winner, context))

const takeOver = (winner: Peer, context: Context): Step =>
  sequence(becomeLeader(countAppend(winner, context), coreOf(context)), (leader) => replicate(leader, coreOf(context)))

export const propose = (leader: Peer, entry: Entry | Roster, context: Context): Step =>
  replicate(countAppend(leader.setIn(['log', leader.log.size], entry), context), coreOf(context))

export const heartbeat = (leader: Peer, context: Context): Step =>
  replicate(leader.set('announcedCommit', leader.commitIndex), coreOf(context))

/** Tracks a follower's progress and activity. Committing is left to the end of the event, as a sync can cause it too. */
export function onAppended(state: Peer, reply: From<Appended>, context: Context): Step {
  const { from } = reply
  const core = coreOf(context)
  return sequence(trackProgress(state, reply, core), (tracked) => {
    if (!isForThisLeader(tracked, reply)) return next(tracked)
    const leader = context.config.checkQuorum ? tracked.set('active', tracked.active.add(from)) : tracked
    const matchIndex = leader.matchIndex.get(from, 0)
    // A snapshot carries none of the entries after it.
    const hasInstalled = matchIndex !== state.matchIndex.get(from, 0) && needsSnapshot(state, from)
    return hasInstalled && matchIndex !== lastIndex(leader)
      ? next(leader, replicateTo(leader, from, core))
      : next(leader)
  })
}

export const stepDown = (leader: Peer, context: Context): Step =>
  becomeFollower(leader, leader.currentTerm, coreOf(context))

/** Steps down unless a quorum has replied since the last check. Otherwise sends the heartbeats for the next one. */
export const checkQuorum = (leader: Peer, context: Context): Step =>
  context.rules.isQuorum(leader.membership, leader.active.add(context.self))
    ? heartbeat(leader.set('active', Set()), context)
    : stepDown(leader, context)
