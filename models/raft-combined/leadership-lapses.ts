/** Describes the steps that disrupt a leader, or in which a leader or its successor neglects a duty. */
import { type Map, Set } from 'immutable'
import type { NodeId } from '../../kernel/index.js'
import { objectionToPreVote } from '../raft/observers.js'
import type { Config } from './configs.js'
import { isOutage, type Observation, padded } from './observers.js'
import type { Peer } from './state.js'

type Protection = Pick<Config, 'preVote' | 'checkQuorum'>
/** For each leader, the servers that have replied since its last quorum check. */
type Replies = Map<NodeId, Set<NodeId>>

const logEndOf = ({ compacted, log }: Peer): number => compacted.index + log.size

const containsQuorum = (servers: Set<NodeId>, { membership }: Peer): boolean =>
  [membership.members, membership.outgoing].every(
    (voters) => voters.isEmpty() || voters.count((id) => servers.has(id)) > voters.size / 2,
  )

const isGrant = ({ message }: Observation['sent'][number]): boolean => message.type === 'preVoted' && message.granted

/** A member to which the leader sent neither entries, a heartbeat nor a snapshot in this step. */
const findUncontacted = ({ after, sent }: Observation): NodeId | undefined =>
  after.matchIndex.findKey((_, id) => !sent.some(({ to, message }) => to === id && message.type !== 'timeoutNow'))

export function findDisruption({ preVote, checkQuorum }: Protection, observation: Observation): string | undefined {
  const { node, event, before, after, sent } = observation
  const { message } = event
  const hasNewTerm = after.currentTerm > before.currentTerm
  const hadLeader = before.role === 'leader' || before.hearsLeader
  if (checkQuorum && message?.type === 'requestVote' && !message.isTransfer && hasNewTerm && hadLeader)
    return `${node} adopted term ${message.term} from candidate ${message.from}, although it had an active leader.`
  const { members, outgoing } = before.membership
  if (preVote && event.timer === 'election' && hasNewTerm && members.union(outgoing).some((id) => id !== node))
    return `${node} started term ${after.currentTerm} without a pre-vote.`
  const isPromoted = message?.type === 'preVoted' && hasNewTerm && after.role !== 'follower'
  if (isPromoted && !(message.granted && containsQuorum(before.votes.add(message.from), before)))
    return `${node} started term ${after.currentTerm} without the pre-votes of a quorum.`
  const isFromLeader = message?.type === 'appendEntries' || message?.type === 'installSnapshot'
  const isAccepted = isFromLeader && message.term === after.currentTerm && sent.length > 0
  if ((preVote || checkQuorum) && isAccepted && !after.hearsLeader)
    return `${node} has just heard from the leader, ${message.from}, but would vote to replace it.`
  if (message?.type !== 'preVote') return undefined
  const objection = sent.some(isGrant) ? objectionToPreVote(padded(before), message) : undefined
  return objection && `${node} granted a pre-vote to ${message.from}, although ${objection}.`
}

export function findStalledPreVote({ node, event, before, after, sent }: Observation): string | undefined {
  const { message, timer } = event
  const { members, outgoing, incarnations } = before.membership
  const voters = members.union(outgoing)
  if (timer === 'election' && after.role === 'pre-candidate') {
    const unasked = voters.find((id) => id !== node && !sent.some(({ to }) => to === id))
    return unasked && `${node} began a pre-vote, and did not ask ${unasked}.`
  }
  if (message?.type === 'preVote')
    return sent.some(isGrant) || objectionToPreVote(padded(before), message) !== undefined
      ? undefined
      : `${node} had no reason to refuse ${message.from} a pre-vote, and did not grant it.`
  if (message?.type !== 'preVoted' || before.role !== 'pre-candidate') return undefined
  const { from, granted, nextTerm, incarnation = 0, requester = 0 } = message
  const isCurrent = incarnation === incarnations.get(from, 0) && requester === before.incarnation
  if (!granted || !isCurrent || !voters.has(from) || nextTerm !== before.currentTerm + 1) return undefined
  if (!containsQuorum(before.votes.add(from), before))
    return after.votes.has(from) ? undefined : `${node} did not count the pre-vote of ${from}.`
  return after.role === 'candidate' ? undefined : `${node} won a pre-vote, and did not become a candidate.`
}

/** While a leader is protected, a server with a later term cannot spread it by campaigning, and would be left out. */
export function findIgnoredTerm({ preVote, checkQuorum }: Protection, observation: Observation): string | undefined {
  const { node, event, before, after, sent } = observation
  const { message } = event
  if (message === undefined || message.type === 'timeoutNow' || !(preVote || checkQuorum)) return undefined
  const { type, from } = message
  const term = message.type === 'preVote' ? message.nextTerm - 1 : message.term
  if (type === 'vote' || type === 'preVoted' || type === 'appended') {
    const { members, outgoing, learners, incarnations } = before.membership
    const isCurrent =
      members.union(outgoing, learners).has(from) &&
      (message.incarnation ?? 0) === incarnations.get(from, 0) &&
      (message.requester ?? 0) === before.incarnation
    return isCurrent && term > before.currentTerm && (after.currentTerm !== term || after.role !== 'follower')
      ? `${node} learned of term ${term} from ${from}, and did not become a follower in it.`
      : undefined
  }
  const isTold = sent.some((reply) => 'term' in reply.message && reply.message.term === before.currentTerm)
  return term < before.currentTerm && !isTold
    ? `${node} did not tell ${from}, whose request is from term ${term}, that term ${before.currentTerm} has begun.`
    : undefined
}

/** A vote that is carried into a new term is withheld from the candidates of that term. */
export function findCarriedVote({ node, event: { message }, before, after }: Observation): string | undefined {
  const { currentTerm, votedFor } = after
  if (message === undefined || currentTerm <= before.currentTerm || votedFor === null) return undefined
  const isCast =
    message.type === 'requestVote' ? votedFor === message.from : votedFor === node && after.role !== 'follower'
  return isCast ? undefined : `${node} entered term ${currentTerm}, and kept its earlier vote for ${votedFor}.`
}

export function findUnsentEntry(observation: Observation): string | undefined {
  const { node, before, after } = observation
  if (after.role !== 'leader' || isOutage(observation) || logEndOf(after) <= logEndOf(before)) return undefined
  const member = findUncontacted(observation)
  return member && `${node} appended entry ${logEndOf(after)}, and sent nothing to ${member}.`
}

export function repliesAfter(replied: Replies, observation: Observation): Replies {
  const { node, event, before, after } = observation
  if (after.role !== 'leader' || isOutage(observation) || event.timer === 'checkQuorum') return replied.delete(node)
  const { message } = event
  const isReply =
    message?.type === 'appended' &&
    message.term === after.currentTerm &&
    before.matchIndex.has(message.from) &&
    (message.incarnation ?? 0) === before.membership.incarnations.get(message.from, 0)
  const known = replied.get(node, Set<NodeId>())
  const current = (isReply ? known.add(message.from) : known).filter((id) => after.matchIndex.has(id))
  return current.isEmpty() ? replied.delete(node) : replied.set(node, current)
}

export function findWrongCheck(replied: Replies, observation: Observation): string | undefined {
  const { node, event, before, after } = observation
  if (event.timer !== 'checkQuorum' || before.role !== 'leader') return undefined
  const hasQuorum = containsQuorum(replied.get(node, Set<NodeId>()).add(node), before)
  if (after.role !== 'leader')
    return hasQuorum ? `${node} stepped down, although a quorum had replied since its last check.` : undefined
  if (!hasQuorum) return `${node} stayed leader, although no quorum had replied since its last check.`
  const member = findUncontacted(observation)
  return member && `${node} passed a check, and sent ${member} nothing to reply to before the next one.`
}

export function findWrongHandover({ node, before, after, sent }: Observation): string | undefined {
  const { transferee } = after
  const last = logEndOf(after)
  const target = sent.find(({ message }) => message.type === 'timeoutNow')?.to
  if (target !== undefined && !after.membership.members.has(target))
    return `${node} told ${target} to campaign, which is not a voter.`
  if (target !== undefined && after.matchIndex.get(target) !== last)
    return `${node} told ${target} to campaign before it had acknowledged entry ${last}.`
  if (transferee === null) return undefined
  if (after.role !== 'leader')
    return `${node} is no longer the leader, and has not ended its transfer to ${transferee}.`
  const isReady = (leader: Peer) => leader.transferee === transferee && leader.matchIndex.get(transferee) === last
  if (isReady(after) && !isReady(before) && target !== transferee)
    return `${node} did not tell ${transferee} to campaign, although it has acknowledged the whole log.`
  // An abort may be followed at once by waiting requests, including another transfer.
  return before.transferee === transferee && after.requested.size >= before.requested.size && last > logEndOf(before)
    ? `${node} appended entry ${last} while it was handing over to ${transferee}.`
    : undefined
}

/** `terms` is the last term in which a server may campaign. */
export function findWrongTakeover(terms: number, { node, event, before, after }: Observation): string | undefined {
  if (event.message?.type !== 'timeoutNow') return undefined
  const { term, from } = event.message
  const { currentTerm, role, membership, incarnation } = before
  const hasCampaigned = after.currentTerm > currentTerm && after.role !== 'follower'
  if (hasCampaigned && after.hearsLeader) return `${node} campaigns, and still protects the leader that it replaces.`
  if (term < currentTerm)
    return hasCampaigned ? `${node} campaigned on an order from term ${term}, which had ended.` : undefined
  const isVoter = membership.members.has(node) && membership.incarnations.get(node, 0) === incarnation
  return term === currentTerm && term < terms && role === 'follower' && isVoter && !hasCampaigned
    ? `${node} did not start an election when ${from} handed over to it.`
    : undefined
}
