/** Leader election. Source: Raft, sections 5.2 and 5.4.1; thesis, section 9.6, for the pre-vote. */
import { Map, Set } from 'immutable'
import type { Transition } from '../../../kernel/index.js'
import { sequence } from '../../shared/sequence.js'
import { compactedOf, lastIndex, lastTerm, NoOp } from './log.js'
import type { From, PreVote, PreVoted, RequestVote, Vote } from './messages.js'
import { advanceCommitIndex, replicate } from './replication.js'
import { type Core, type ElectionRules, enterRole, next, observeTerm, type RaftState, send } from './state.js'

export const electionRules: ElectionRules<RaftState> = {
  hasVoteFor: ({ votedFor }, candidate) => votedFor === null || votedFor === candidate,
  // The log with the later last term is more up to date; with equal last terms, the longer one.
  isUpToDate: (log, lastLogIndex, lastLogTerm, compacted) => {
    const own = { log, ...(compacted && { compacted }) }
    return lastLogTerm === lastTerm(own) ? lastLogIndex >= lastIndex(own) : lastLogTerm > lastTerm(own)
  },
  initialMatchIndex: () => 0,
}

/** The candidate's last log index and term, for the voters' up-to-date check. */
const logEnd = (state: RaftState) => ({ lastLogIndex: lastIndex(state), lastLogTerm: lastTerm(state) })

const mayVoteFor = <S extends RaftState>(state: S, request: RequestVote | PreVote, { rules }: Core<S>): boolean =>
  rules.isUpToDate(state.log, request.lastLogIndex, request.lastLogTerm, compactedOf(state))

function askVoters<S extends RaftState>(state: S, request: RequestVote | PreVote, core: Core<S>): Transition<S> {
  const voters = core.peers(state).filter((peer) => core.isVoter?.(state, peer) ?? true)
  return sequence(next(state, ...voters.map((to) => send(to, request))), (asking) => enterRole(asking, core))
}

/** Increments the term, votes for itself and sends RequestVote. A server without peers is its own majority. */
export function startElection<S extends RaftState>(state: S, core: Core<S>): Transition<S> {
  const currentTerm = state.currentTerm + 1
  const candidate = state.merge({ role: 'candidate', currentTerm, votedFor: core.self, votes: Set([core.self]) })
  if (core.peers(state).length === 0) return lead(candidate, core)
  return askVoters(candidate, { type: 'requestVote', term: currentTerm, ...logEnd(state) }, core)
}

/** Grants at most one vote per term, first come, first served, and never to a candidate with a less up-to-date log. */
export function requestVote<S extends RaftState>(state: S, request: From<RequestVote>, core: Core<S>): Transition<S> {
  const { from, term } = request
  return observeTerm(state, term, core, (current) => {
    const { currentTerm } = current
    const granted = term === currentTerm && core.rules.hasVoteFor(current, from) && mayVoteFor(current, request, core)
    // Send a rejection only if the candidate's term is stale.
    if (!granted && (term === currentTerm || !core.refusals)) return next(current)
    const voter = granted ? current.set('votedFor', from) : current
    return next(voter, send(from, { type: 'vote', term: currentTerm, granted }))
  })
}

/** Counts a vote. A candidate with a quorum continues with `onElected`. */
export const vote = <S extends RaftState>(
  state: S,
  { from, term, granted }: From<Vote>,
  core: Core<S>,
  onElected: (winner: S, core: Core<S>) => Transition<S> = lead,
): Transition<S> =>
  observeTerm(state, term, core, (current) => {
    if (!granted || current.role !== 'candidate' || term !== current.currentTerm) return next(current)
    const votes = current.votes.add(from)
    return core.isQuorum(current, votes) ? onElected(current, core) : next(current.set('votes', votes))
  })

/** Appends the no-op, and sets each follower's nextIndex optimistically, to just past the log as it was. */
export function becomeLeader<S extends RaftState>(state: S, core: Core<S>): Transition<S> {
  const log = core.noOp ? state.log.push(NoOp({ term: state.currentTerm })) : state.log
  const forEachPeer = (index: number) => Map(core.peers(state).map((peer) => [peer, index]))
  const nextIndex = forEachPeer(lastIndex(state) + 1)
  const matchIndex = forEachPeer(core.rules.initialMatchIndex(log))
  return enterRole(state.merge({ role: 'leader', votes: Set(), log, nextIndex, matchIndex }), core)
}

/** Becomes leader, commits what needs no other server, and contacts the followers. */
export const lead = <S extends RaftState>(state: S, core: Core<S>): Transition<S> =>
  sequence(
    becomeLeader(state, core),
    (leader) => advanceCommitIndex(leader, core),
    (leader) => replicate(leader, core),
  )

/** Starts a pre-vote round, to avoid disrupting a leader with a term increase that cannot win an election. */
export function startPreVote<S extends RaftState>(state: S, core: Core<S>): Transition<S> {
  if (core.peers(state).length === 0) return startElection(state, core)
  const preCandidate = state.merge({ role: 'pre-candidate', hearsLeader: false, votes: Set([core.self]) })
  return askVoters(preCandidate, { type: 'preVote', nextTerm: state.currentTerm + 1, ...logEnd(state) }, core)
}

/** Handles a pre-vote request. A grant is non-binding, and requires that the voter has also lost the leader. */
export function preVote<S extends RaftState>(state: S, request: From<PreVote>, core: Core<S>): Transition<S> {
  const { from, nextTerm } = request
  const isNewTerm = nextTerm > state.currentTerm
  const granted = isNewTerm && state.role !== 'leader' && !state.hearsLeader && mayVoteFor(state, request, core)
  if (!granted && isNewTerm) return next(state)
  return next(state, send(from, { type: 'preVoted', term: state.currentTerm, nextTerm, granted }))
}

/** Counts a pre-vote. A pre-candidate with a quorum starts the election. */
export function preVoted<S extends RaftState>(state: S, reply: From<PreVoted>, core: Core<S>): Transition<S> {
  const { from, term, nextTerm, granted } = reply
  return observeTerm(state, term, core, (current) => {
    if (!granted || current.role !== 'pre-candidate' || nextTerm !== current.currentTerm + 1) return next(current)
    const votes = current.votes.add(from)
    return core.isQuorum(current, votes) ? startElection(current, core) : next(current.set('votes', votes))
  })
}
