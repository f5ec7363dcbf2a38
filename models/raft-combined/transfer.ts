/** Leadership transfer. Source: thesis, section 3.10; `MsgTransferLeader` in etcd-io/raft. */
import type { NodeId } from '../../kernel/index.js'
import { lastIndex } from '../raft/core/log.js'
import { sequence } from '../shared/sequence.js'
import { campaign, isEligible } from './leadership.js'
import {
  type Command,
  type Context,
  complete,
  fail,
  next,
  type Peer,
  type Step,
  send,
  type TimeoutNow,
  withFields,
} from './state.js'

/** The response says only that the transfer has begun. Until it ends, the leader appends nothing. */
export function startTransfer(leader: Peer, { op, servers }: Command, { self }: Context): Step {
  const target = servers.first(self)
  if (target === self) return next(leader, complete(op))
  if (!leader.membership.members.has(target)) return next(leader, fail(op, 'not a voter'))
  return sequence(next(leader.set('transferee', target), complete(op)), (started) => handOver(started, target))
}

/** Tells a follower to campaign if it is the target of the transfer, and has the leader's whole log. */
export const handOver = (leader: Peer, follower: NodeId): Step =>
  follower === leader.transferee && leader.matchIndex.get(follower) === lastIndex(leader)
    ? next(leader, send(follower, { type: 'timeoutNow', term: leader.currentTerm }))
    : next(leader)

/** The target campaigns at once, without a pre-vote. */
export function onTimeoutNow(state: Peer, { term }: TimeoutNow, context: Context): Step {
  if (term !== state.currentTerm || state.role !== 'follower' || !isEligible(state, context)) return next(state)
  return withFields(campaign(state, context, false), { isTransfer: true }, 'requestVote')
}

export const abortTransfer = (leader: Peer): Step => next(leader.set('transferee', null))
