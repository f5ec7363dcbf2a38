/** Leadership transfer. Source: thesis, section 3.10; `MsgTransferLeader` in etcd-io/raft. */
import { sequence } from '../sequence.js'
import { type Command, type Context, complete, fail, lastIndexOf, next, type Peer, type Step, send } from './state.js'

/** The response says only that the transfer has begun. Until it ends, the leader appends nothing. */
export function startTransfer(leader: Peer, { op, servers }: Command, { self }: Context): Step {
  const target = servers.first(self)
  if (target === self) return next(leader, complete(op))
  if (!leader.membership.members.has(target)) return next(leader, fail(op, 'not a voter'))
  const isCaughtUp = leader.matchIndex.get(target) === lastIndexOf(leader)
  return sequence(next(leader.set('transferee', target), complete(op)), isCaughtUp ? handOver : next)
}

/** Tells the target, which has the leader's whole log, to campaign. */
export const handOver = (leader: Peer): Step =>
  leader.transferee === null
    ? next(leader)
    : next(leader, send(leader.transferee, { type: 'timeoutNow', term: leader.currentTerm }))

export const abortTransfer = (leader: Peer): Step => next(leader.set('transferee', null))
