/** Zab's broadcast phase, and the client operations that use it. */
import type { OpId } from '../../kernel/index.js'
import { isQuorum } from '../shared/replicated-register.js'
import {
  type Context,
  complete,
  fail,
  type Incoming,
  next,
  type Server,
  type Step,
  send,
  Transaction,
} from './state.js'

const NOT_SERVING = 'not connected to a quorum'

const valueAt = ({ history }: Server, count: number): number | null =>
  history.take(count).findLast(({ value }) => value !== null)?.value ?? null

/** Whether the server has the history of this epoch, and has not left the epoch since. */
const isSynchronized = ({ phase, acceptedEpoch }: Server, epoch: number): boolean =>
  epoch === acceptedEpoch && (phase === 'synchronization' || phase === 'broadcast')

const isActiveLeader = ({ phase, role, acceptedEpoch }: Server, epoch: number): boolean =>
  role === 'leader' && phase === 'broadcast' && epoch === acceptedEpoch

/** A write goes through the leader. The client's own server responds once it has applied the transaction. */
export function submit(state: Server, op: OpId, value: number | null): Step {
  if (state.phase !== 'broadcast') return next(state, fail(op, NOT_SERVING))
  const waiting = state.set('waiting', state.waiting.add(op))
  return state.role === 'leader'
    ? broadcast(waiting, op, value)
    : next(waiting, send(state.leader!, { type: 'request', epoch: state.acceptedEpoch, op, value }))
}

export const request = (state: Server, { epoch, op, value }: Incoming<'request'>): Step =>
  isActiveLeader(state, epoch) ? broadcast(state, op, value) : next(state)

function broadcast(state: Server, op: OpId, value: number | null): Step {
  const epoch = state.acceptedEpoch
  const transaction = Transaction({ epoch, op, value })
  const history = state.history.push(transaction)
  return next(
    state.set('history', history),
    ...[...state.learners.keys()].map((to) => send(to, { type: 'propose', epoch, transaction, count: history.size })),
  )
}

export function propose(state: Server, { from, epoch, transaction, count }: Incoming<'propose'>): Step {
  if (!isSynchronized(state, epoch) || count !== state.history.size + 1) return next(state)
  return next(state.set('history', state.history.push(transaction)), send(from, { type: 'ack', epoch, count }))
}

/** Acknowledges NEWLEADER or a proposal. The first quorum activates the leader, and commits its initial history. */
export function ack(state: Server, { from, epoch, count }: Incoming<'ack'>, { config }: Context): Step {
  if (state.role !== 'leader' || !isSynchronized(state, epoch)) return next(state)
  const informed = state.setIn(['learners', from], count)
  const counts = [state.history.size, ...informed.learners.values()].filter((each) => each !== null)
  const stored = counts.sort((a, b) => b - a).find((_, i) => isQuorum(i + 1, config))
  if (stored === undefined) return next(informed)
  const hasAdvanced = state.phase === 'synchronization' || stored > state.committed
  const lateJoiner = state.learners.get(from) === null ? [from] : []
  const recipients = hasAdvanced ? [...informed.learners.keys()] : lateJoiner
  const { state: leader, effects } = deliver(informed, stored)
  return next(leader, ...effects, ...recipients.map((to) => send(to, { type: 'commit', epoch, count: stored })))
}

export const commit = (state: Server, { epoch, count }: Incoming<'commit'>): Step =>
  isSynchronized(state, epoch) ? deliver(state, count) : next(state)

function deliver(state: Server, count: number): Step {
  const answers = [...state.history.take(count).entries()].filter(([, { op }]) => state.waiting.has(op))
  const waiting = state.waiting.subtract(answers.map(([, { op }]) => op))
  return next(
    state.merge({ phase: 'broadcast', committed: count, waiting }),
    ...answers.map(([i, { op }]) => complete(op, valueAt(state, i + 1))),
  )
}

/** A leader answers its own `sync` at once: it does not ask a quorum whether it still leads. */
export function read(state: Server, op: OpId, { config: { reads } }: Context): Step {
  if (reads === 'after-write') return submit(state, op, null)
  if (state.phase !== 'broadcast') return next(state, fail(op, NOT_SERVING))
  if (reads === 'local' || state.role === 'leader') return next(state, complete(op, valueAt(state, state.committed)))
  return next(
    state.set('waiting', state.waiting.add(op)),
    send(state.leader!, { type: 'sync', epoch: state.acceptedEpoch, op }),
  )
}

/** The channel is FIFO, so the reply follows every commit that the leader has sent. */
export const sync = (state: Server, { from, epoch, op }: Incoming<'sync'>): Step =>
  isActiveLeader(state, epoch) ? next(state, send(from, { type: 'synced', epoch, op })) : next(state)

export function synced(state: Server, { epoch, op }: Incoming<'synced'>): Step {
  if (!state.waiting.has(op)) return next(state)
  const response = isSynchronized(state, epoch) ? complete(op, valueAt(state, state.committed)) : fail(op, NOT_SERVING)
  return next(state.set('waiting', state.waiting.delete(op)), response)
}
