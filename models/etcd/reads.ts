/** etcd's two read modes. A linearizable read gets a read index from the leader, and waits until it is applied locally. */
import { Set } from 'immutable'
import type { NodeId, OpId } from '../../kernel/index.js'
import { termAt } from '../raft/core/log.js'
import { registerAt } from '../raft/register.js'
import { isQuorum } from '../shared/replicated-register.js'
import { sequence } from '../shared/sequence.js'
import { type Context, complete, fail, type Incoming, type Member, next, Round, type Step, send } from './state.js'

const localValue = ({ log, commitIndex }: Member): number | null => registerAt(log, commitIndex, () => false)

export function read(state: Member, op: OpId, context: Context): Step {
  if (context.config.reads === 'serializable') return next(state, complete(op, localValue(state)))
  if (state.lead === null) return next(state, fail(op, 'no leader'))
  const reading = state.setIn(['reading', op], null)
  return state.role === 'leader'
    ? requestIndex(reading, op, context.self, context)
    : next(reading, send(state.lead, { type: 'readIndex', op }))
}

export const requestIndex = (state: Member, op: OpId, origin: NodeId, context: Context): Step =>
  state.role === 'leader' ? startRounds(state.setIn(['rounds', op], Round({ origin })), context) : next(state)

/** Records the commit index for each postponed request, and asks the followers to confirm the leadership. */
export function startRounds(state: Member, { self, nodes, rules }: Context): Step {
  const { commitIndex, currentTerm: term } = state
  if (rules.awaitsOwnTerm && termAt(state, commitIndex) !== term) return next(state)
  const postponed = state.rounds.filter(({ index }) => index === null)
  const started = postponed.map((round) => round.merge({ index: commitIndex, acks: Set([self]) }))
  const followers = nodes.server.filter((id) => id !== self)
  return next(
    state.set('rounds', state.rounds.merge(started)),
    ...[...started.keys()].flatMap((op) => followers.map((to) => send(to, { type: 'heartbeat', term, op }))),
  )
}

export function heartbeatResponse(state: Member, message: Incoming<'heartbeatResponse'>, context: Context): Step {
  const { from, term, op } = message
  const round = state.rounds.get(op)
  if (term !== state.currentTerm || round === undefined || round.index === null) return next(state)
  const acks = round.acks.add(from)
  if (!isQuorum(acks.size, context.config)) return next(state.setIn(['rounds', op, 'acks'], acks))
  const confirmed = next(state.set('rounds', state.rounds.delete(op)))
  const { origin, index } = round
  return sequence(confirmed, (leader) =>
    origin === context.self
      ? learnIndex(leader, op, index, context)
      : next(leader, send(origin, { type: 'readIndexResponse', op, index })),
  )
}

export const learnIndex = (state: Member, op: OpId, index: number, context: Context): Step =>
  state.reading.has(op) ? answerAppliedReads(state.setIn(['reading', op], index), context) : next(state)

export function answerAppliedReads(state: Member, { rules }: Context): Step {
  const isReady = (index: number | null) => index !== null && (index <= state.commitIndex || !rules.awaitsApply)
  const ready = [...state.reading.filter(isReady).keys()]
  return next(
    state.set('reading', state.reading.deleteAll(ready)),
    ...ready.map((op) => complete(op, localValue(state))),
  )
}
