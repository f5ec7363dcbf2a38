/** Elections among the voters. Source: thesis, sections 3.10 (TimeoutNow), 4.2.2, 4.2.3 and 9.6 (pre-vote). */
import { electionTimeout, requestVote } from '../raft/election.js'
import { becomeLeader } from '../raft/leadership.js'
import type { From } from '../raft/messages.js'
import { asServer, withFields } from './adapters.js'
import { isVoter } from './roster.js'
import {
  type Context,
  membershipAt,
  next,
  type Peer,
  type Step,
  type TimeoutNow,
  type VoteRequest,
  votesIn,
} from './state.js'
import { countAppend } from './storage.js'

/** A removed voter may be needed as leader until its removal is committed (section 4.2.2). */
function isEligible(state: Peer, context: Context): boolean {
  const { membership, commitIndex, currentTerm } = state
  if (currentTerm >= context.config.terms) return false
  if (votesIn(membership, state, context)) return true
  return membership.index > commitIndex && votesIn(membershipAt(state, membership.index - 1), state, context)
}

export const mayCampaign = (state: Peer, context: Context): boolean =>
  (context.config.candidates?.includes(context.self) ?? true) && isEligible(state, context)

/** Starts a pre-vote or an election. Learners are not asked. */
function campaign(state: Peer, context: Context, preVote: boolean): Step {
  const step = asServer(state.set('hearsLeader', false), context, electionTimeout, preVote)
  const effects = step.effects.filter((effect) => effect.effect !== 'send' || isVoter(state.membership, effect.to))
  return next(step.state, ...effects)
}

/** A server that may not campaign only forgets the leader, which frees its vote. */
export const onElectionTimeout = (state: Peer, context: Context): Step =>
  mayCampaign(state, context) ? campaign(state, context, context.config.preVote) : next(state.set('hearsLeader', false))

/** The target of a leadership transfer campaigns at once, without a pre-vote. */
export function onTimeoutNow(state: Peer, { term }: TimeoutNow, context: Context): Step {
  if (term !== state.currentTerm || state.role !== 'follower' || !isEligible(state, context)) return next(state)
  const step = campaign(state, context, false)
  return next(step.state, ...step.effects.map(withFields('requestVote', { isTransfer: true })))
}

/** With CheckQuorum, a server that has an active leader ignores the request and its term. */
export function onRequestVote(state: Peer, request: From<VoteRequest>, context: Context): Step {
  const hasLeader = state.role === 'leader' || state.hearsLeader
  if (context.config.checkQuorum && hasLeader && !request.isTransfer && request.term > state.currentTerm)
    return next(state)
  return asServer(state, context, (server, raft) => requestVote(server, request, raft))
}

/** Ends a pre-vote or an election that has a quorum. */
export function tally(state: Peer, context: Context): Step {
  const { role, membership, votes } = state
  if (role === 'follower' || role === 'leader' || !context.rules.isQuorum(membership, votes)) return next(state)
  return role === 'pre-candidate'
    ? campaign(state, context, false)
    : asServer(countAppend(state, context), context, becomeLeader)
}
