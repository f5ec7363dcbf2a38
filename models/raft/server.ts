/** Selects the core's options from a configuration, and adds timers and leases to its handlers. */
import { Map } from 'immutable'
import type { OpId } from '../../kernel/index.js'
import { sequence } from '../shared/sequence.js'
import * as election from './core/election.js'
import type { AppendEntries, From, PreVoted, RequestVote } from './core/messages.js'
import * as replication from './core/replication.js'
import type { Core } from './core/state.js'
import { hearLeader, isBound, isEarly, restartTimer, timestamp } from './lease.js'
import { registerCluster } from './register.js'
import {
  type Context,
  cancelTimer,
  fail,
  isAlone,
  isMajority,
  next,
  type Server,
  type Step,
  send,
  setTimer,
} from './state.js'

/** `confirms` are the reads that each AppendEntries asks the follower to confirm. */
export function coreOf(context: Context, confirms: readonly OpId[] = []): Core<Server> {
  const { self, nodes, rules, config } = context
  return {
    ...registerCluster(self, nodes.server, rules),
    noOp: config.noOp,
    refusals: config.refusals,
    protectsLeader: config.preVote,
    replicateTo: (leader, follower) =>
      send(follower, {
        ...replication.appendEntriesFor(leader, follower),
        ...(confirms.length > 0 && { confirms }),
        ...timestamp(context),
      }),
    onRole: (state) => onRole(state, context),
  }
}

/** Sets the timers of the new role. A deposed leader fails its pending reads, which have had no effect. */
function onRole(state: Server, { self, config }: Context): Step {
  if (state.role === 'leader')
    return next(state, cancelTimer('election'), ...(config.heartbeats ? [setTimer('heartbeat')] : []))
  if (state.role !== 'follower') return next(state, setTimer('election'))
  const failures = [...state.reads].flatMap(([op, { client }]) =>
    client === self ? [fail(op, 'no longer the leader')] : [],
  )
  const follower = state.merge({ reads: Map(), boundSince: Map() })
  return next(follower, ...failures, cancelTimer('heartbeat'), setTimer('election'))
}

/** With leases, the election timeout starts anew when a server votes, for itself or another (figure 2). */
function restartAfterVoting(before: Server, { state, effects }: Step, context: Context): Step {
  const hasCampaigned = state.currentTerm > before.currentTerm && state.role !== 'follower'
  const hasGranted = effects.some((each) => 'message' in each && 'granted' in each.message && each.message.granted)
  return next(hasCampaigned || hasGranted ? restartTimer(state, context) : state, ...effects)
}

/** Handles an election timeout: a follower becomes a candidate, and a candidate starts a new election. */
export function electionTimeout(state: Server, context: Context): Step {
  if (isEarly(state, context)) return next(state, setTimer('election'))
  // Under a variant's rule, its own vote may be a majority.
  if (!isAlone(context) && isMajority(1, context))
    return sequence(election.startElection(state, coreOf(context)), (winner) => election.lead(winner, coreOf(context)))
  const campaign = context.config.preVote ? election.startPreVote : election.startElection
  return restartAfterVoting(state, campaign(state, coreOf(context)), context)
}

/** With leases, a server that recently heard from a leader ignores the request and its term (thesis, section 4.2.3). */
export const requestVote = (state: Server, request: From<RequestVote>, context: Context): Step =>
  isBound(state, context)
    ? next(state)
    : restartAfterVoting(state, election.requestVote(state, request, coreOf(context)), context)

/** Counts a pre-vote. A pre-candidate with a majority starts the election. */
export const preVoted = (state: Server, reply: From<PreVoted>, context: Context): Step =>
  restartAfterVoting(state, election.preVoted(state, reply, coreOf(context)), context)

/** Handles AppendEntries. With leases, one from the current leader binds the follower. */
export const appendEntries = (state: Server, message: From<AppendEntries>, context: Context): Step =>
  replication.appendEntries(
    message.term < state.currentTerm ? state : hearLeader(state, context),
    message,
    coreOf(context),
  )
