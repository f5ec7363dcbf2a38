/** Multi-Paxos among the three replicas of a partition. A quorum is a replica and any one of its peers. */
import type { List } from 'immutable'
import type { OpId, Received } from '../../kernel/index.js'
import type { Write } from '../stores/index.js'
import { latestValue } from '../stores/registers.js'
import { type Context, cancelTimer, complete, type DynamoDb, fail, next, peersOf, type Replica, send } from './state.js'

export const NO_LEASE = 'no leader with a lease'

const canServe = ({ phase, ballot }: Replica, { rules, now }: Context): boolean =>
  phase === 'leading' && rules.holdsLease(ballot, now)

const propose = (state: Replica, log: List<Write>, context: Context) =>
  next(
    state.merge({ log, logBallot: state.ballot }),
    ...peersOf(context).map((to) => send(to, { type: 'accept', ballot: state.ballot, log })),
  )

export const readLocally = (state: Replica, op: OpId, key: string) =>
  next(state, complete(op, latestValue(state.log.take(state.applied), key)))

export const get = (state: Replica, { op, key }: { op: OpId; key: string }, context: Context) =>
  canServe(state, context) ? readLocally(state, op, key) : next(state, fail(op, NO_LEASE))

export const put = (state: Replica, { write }: { write: Write }, context: Context) =>
  canServe(state, context)
    ? propose(state.set('unacknowledged', state.unacknowledged.add(write.op)), state.log.push(write), context)
    : next(state, fail(write.op, NO_LEASE))

export function campaign(state: Replica, context: Context) {
  const ballot = context.nodes.replica.indexOf(context.self)
  if (ballot <= state.ballot) return next(state)
  return next(
    state.merge({ ballot, phase: 'preparing' }),
    ...peersOf(context).map((to) => send(to, { type: 'prepare', ballot })),
  )
}

const follow = (state: Replica, ballot: number): Replica =>
  state.merge({ ballot, phase: 'following' }).delete('unacknowledged')

export const prepare = (state: Replica, { from, ballot }: Received<DynamoDb, 'prepare'>, { nodes, self }: Context) =>
  ballot <= state.ballot
    ? next(state)
    : next(
        follow(state, ballot),
        send(from, { type: 'promise', ballot, logBallot: state.logBallot, log: state.log }),
        ...(nodes.replica.indexOf(self) < ballot ? [cancelTimer('election')] : []),
      )

export function promise(state: Replica, { ballot, logBallot, log }: Received<DynamoDb, 'promise'>, context: Context) {
  if (ballot !== state.ballot || state.phase !== 'preparing') return next(state)
  const isNewer = (logBallot - state.logBallot || log.size - state.log.size) > 0
  return propose(state.set('phase', 'recovering'), isNewer ? log : state.log, context)
}

/** The leader and this replica are a quorum, so the log is chosen and can be applied at once. */
export const accept = (state: Replica, { from, ballot, log }: Received<DynamoDb, 'accept'>) =>
  ballot < state.ballot
    ? next(state)
    : next(
        follow(state, ballot).merge({ log, logBallot: ballot, applied: log.size }),
        send(from, { type: 'accepted', ballot, length: log.size }),
      )

export function accepted(state: Replica, { ballot, length }: Received<DynamoDb, 'accepted'>) {
  if (ballot !== state.ballot) return next(state)
  const chosen = state.log
    .take(length)
    .map(({ op }) => op)
    .filter((op) => state.unacknowledged.has(op))
  return next(
    state.merge({
      phase: 'leading',
      applied: Math.max(state.applied, length),
      unacknowledged: state.unacknowledged.subtract(chosen),
    }),
    ...chosen.map((op) => complete(op)),
  )
}
