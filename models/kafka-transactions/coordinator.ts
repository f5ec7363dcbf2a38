/** The transaction coordinator. It identifies a transaction only by producer epoch. Source: KIP-98, KIP-890. */
import type { Transition } from '../../kernel/index.js'
import { sequence } from '../shared/sequence.js'
import { bumpsEpoch, mayBeLate, type Outcome } from './configs.js'
import {
  Call,
  type Context,
  Coordinator,
  cancelTimer,
  next,
  type Received,
  type Refusal,
  role,
  send,
  setTimer,
} from './state.js'

type Step = Transition<Coordinator>

const refuse = (state: Coordinator, { from, id }: Call, error: Refusal): Step =>
  next(state, send(from, { type: 'error', error, id }))

function serve(state: Coordinator, call: Call, context: Context): Step {
  const { asks, from, partition, epoch, id } = call
  // Kafka responds with CONCURRENT_TRANSACTIONS, and the sender retries until the markers are written.
  if (state.phase === 'prepare') return next(state.set('waiting', state.waiting.push(call)))
  if (asks === 'commit' || asks === 'abort') return end(state, call, asks, context)
  if (!context.rules.isCurrent(epoch, state.epoch)) return refuse(state, call, 'PRODUCER_FENCED')
  if (asks === 'verify' && !state.partitions.has(partition)) return refuse(state, call, 'INVALID_TXN_STATE')
  const ongoing = state.merge({ phase: 'ongoing', outcome: null, partitions: state.partitions.add(partition) })
  return next(ongoing, send(from, { type: 'ok', id }))
}

function end(state: Coordinator, call: Call, outcome: Outcome, context: Context): Step {
  const bump = bumpsEpoch(context.config) ? 1 : 0
  const ended = (epoch: number) => send(call.from, { type: 'ended', epoch, id: call.id })
  const isRetry = state.phase === 'complete' && call.epoch + bump === state.epoch
  if (isRetry)
    return state.outcome === outcome ? next(state, ended(state.epoch)) : refuse(state, call, 'INVALID_TXN_STATE')
  if (!context.rules.isCurrent(call.epoch, state.epoch)) return refuse(state, call, 'PRODUCER_FENCED')
  // In version 2 a producer cannot know whether its write began a transaction, so an abort is always allowed.
  const mayEnd = state.phase === 'ongoing' || (bump > 0 && outcome === 'abort')
  if (!mayEnd) return refuse(state, call, 'INVALID_TXN_STATE')
  const decided = state.merge({ outcome, epoch: state.epoch + bump })
  if (state.partitions.isEmpty()) return next(decided.set('phase', 'complete'), ended(decided.epoch))
  const { state: prepared, effects } = writeMarkers(decided.set('phase', 'prepare'), context)
  return next(prepared, ended(decided.epoch), ...effects)
}

function writeMarkers(state: Coordinator, { nodes, config }: Context): Step {
  const marker = { type: 'marker', outcome: state.outcome!, epoch: state.epoch, id: state.id + 1 } as const
  return next(
    state.set('id', marker.id),
    ...nodes.partition.filter((to) => state.partitions.has(to)).map((to) => send(to, marker)),
    ...(mayBeLate(config, 'marker') ? [setTimer('request')] : []),
  )
}

function markerWritten(state: Coordinator, { from, id }: Received<'ok'>, context: Context): Step {
  if (id !== state.id || state.phase !== 'prepare') return next(state)
  const partitions = state.partitions.delete(from)
  if (!context.rules.isComplete(partitions)) return next(state.set('partitions', partitions))
  const complete = state.set('phase', 'complete').delete('partitions').delete('waiting')
  return state.waiting.reduce(
    (step: Step, call) => sequence(step, (after) => serve(after, call, context)),
    next(complete, cancelTimer('request')),
  )
}

export const coordinator = role({
  reliable: true,
  init: () => Coordinator(),
  receive: {
    addPartition: (state, message, context) => serve(state, Call({ ...message, asks: 'addPartition' }), context),
    verify: (state, message, context) => serve(state, Call({ ...message, asks: 'verify' }), context),
    endTxn: (state, message, context) => serve(state, Call({ ...message, asks: message.outcome }), context),
    ok: markerWritten,
  },
  timeout: { request: writeMarkers },
  obsolete: (state, { type, id }) => type === 'ok' && id < state.id,
})
