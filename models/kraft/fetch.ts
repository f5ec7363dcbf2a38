/** Pull-based replication: a follower's fetch both asks for records and acknowledges those before its offset. */
import { entriesFrom, type Log, lastTerm, termAt } from '../raft/core/log.js'
import { advanceCommitIndex } from '../raft/core/replication.js'
import { sequence } from '../shared/sequence.js'
import {
  type Context,
  coreOf,
  HeldFetch,
  type Incoming,
  next,
  type Position,
  type Step,
  send,
  type Voter,
} from './state.js'

export function sendFetch(state: Voter): Step {
  const { leaderId, currentTerm: epoch, log, commitIndex: highWatermark } = state
  if (leaderId === null) return next(state)
  return next(
    state,
    send(leaderId, { type: 'fetch', epoch, offset: log.size, lastEpoch: lastTerm(state), highWatermark }),
  )
}

/** The end of the records of this epoch and earlier ones. */
const endOffsetFor = (log: Log, epoch: number): number => log.findLastIndex(({ term }) => term <= epoch) + 1

export function handleFetch(state: Voter, request: Incoming<'fetch'>, context: Context): Step {
  const { from, epoch, offset, lastEpoch, highWatermark } = request
  if (state.role !== 'leader' || epoch !== state.currentTerm) return next(state)
  const matches = context.rules.checksLastEpoch ? termAt(state, offset) === lastEpoch : offset <= state.log.size
  if (!matches) {
    const endOffset = endOffsetFor(state.log, lastEpoch)
    const divergingEpoch = termAt(state, endOffset)
    return next(state, send(from, { type: 'diverging', epoch, offset, lastEpoch, divergingEpoch, endOffset }))
  }
  // The leader flushes before it counts itself towards a majority.
  const leader = state.merge({
    unflushed: 0,
    matchIndex: state.matchIndex.set(from, Math.max(offset, state.matchIndex.get(from, 0))),
    held: state.held.set(from, HeldFetch({ offset, highWatermark, lastEpoch })),
  })
  return sequence(advanceCommitIndex(leader, coreOf(context)), answerHeldFetches)
}

/** A new leader announces no high watermark until a record of its own epoch is committed. */
export function answerHeldFetches(state: Voter): Step {
  const { currentTerm: epoch, log, commitIndex } = state
  const highWatermark = termAt(state, commitIndex) === epoch ? commitIndex : 0
  const due = state.held.filter((held) => held.offset < log.size || held.highWatermark < highWatermark)
  return next(
    state.set('held', state.held.deleteAll(due.keys())),
    ...[...due].map(([to, { offset, lastEpoch }]) =>
      send(to, { type: 'records', epoch, offset, lastEpoch, entries: entriesFrom(state, offset + 1), highWatermark }),
    ),
  )
}

const isAwaited = ({ leaderId, currentTerm, log }: Voter, { epoch, offset, lastEpoch }: Position): boolean =>
  leaderId !== null && epoch === currentTerm && offset === log.size && lastEpoch === lastTerm({ log })

export function records(state: Voter, response: Incoming<'records'>, context: Context): Step {
  if (!isAwaited(state, response)) return next(state)
  const highWatermark = Math.max(state.commitIndex, response.highWatermark)
  const follower = state.set('log', state.log.concat(response.entries))
  return sequence(coreOf(context).commit(follower, highWatermark), sendFetch)
}

export function diverging(state: Voter, response: Incoming<'diverging'>): Step {
  if (!isAwaited(state, response)) return next(state)
  const end = Math.min(response.endOffset, endOffsetFor(state.log, response.divergingEpoch))
  return sendFetch(state.set('log', state.log.take(end)))
}
