/**
 * The tasks: sources, which emit orders and barriers, and a multi-input operator, which counts orders, aligns barriers
 * and writes to the table. Source: Carbone et al. (2015), algorithm 1; Flink's two-phase commit sink.
 */
import { List, Map, Set } from 'immutable'
import type { NodeId } from '../../kernel/index.js'
import { sequence } from '../shared/sequence.js'
import { cityOf, type Order } from './configs.js'
import {
  type Context,
  choose,
  next,
  type Operator,
  type Received,
  Snapshot,
  Source,
  send,
  setTimer,
  Operator as Tasks,
} from './state.js'

const partitionOf = ({ self, nodes, config }: Context) => config.partitions[nodes.source.indexOf(self)]!

/** Without checkpoints, a source's own settings decide where it restarts: at the start, or after its last read. */
function start(state: Source, { attempt, offset }: Received<'start'>, { config }: Context) {
  if (attempt <= state.attempt) return next(state)
  const from = (first: number) => next(Source({ attempt, offset: first }), setTimer('read'))
  return config.checkpoints === 'off' && state.offset > 0
    ? choose({ 'from the beginning': from(0), 'behind what it has read': from(state.offset) })
    : from(offset)
}

export const source = {
  start,
  // The barrier marks the snapshot's offset in the stream: after the orders read so far, before the rest.
  checkpoint: (state: Source, { from, attempt, checkpoint }: Received<'checkpoint'>, { nodes }: Context) =>
    attempt === state.attempt
      ? next(
          state,
          send(nodes.operator[0]!, { type: 'barrier', attempt, checkpoint }),
          send(from, { type: 'offset', attempt, checkpoint, offset: state.offset }),
        )
      : next(state),
}

export function read(state: Source, context: Context) {
  const order = partitionOf(context)[state.offset]
  if (state.attempt === 0 || order === undefined) return next(state)
  const { attempt, offset } = state
  return next(
    state.set('offset', offset + 1),
    send(context.nodes.operator[0]!, { type: 'order', attempt, order }),
    setTimer('read'),
  )
}

type Step = ReturnType<typeof next<Operator>>

/** Counts an order and writes the result to the table. */
function count(state: Operator, order: Order, { nodes, config }: Context): Step {
  const city = cityOf(order)
  const counts = state.counts.set(city, state.counts.get(city, 0) + 1)
  const counted = state.set('counts', counts)
  const table = nodes.table[0]!
  if (config.sink === 'upsert')
    return next(counted, send(table, { type: 'upsert', city, count: counts.get(city)!, order }))
  if (config.sink === 'unflushed') return next(counted, setTimer({ type: 'flush', order }))
  const transaction = config.sink === 'transaction' ? state.transaction : null
  return next(counted, send(table, { type: 'increment', city, order, transaction }))
}

/** Flushes a buffered write. The buffer is modelled as a timer, so a crash loses it. */
export const flush = (state: Operator, { order }: { order: Order }, { nodes }: Context): Step =>
  next(state, send(nodes.table[0]!, { type: 'increment', city: cityOf(order), order, transaction: null }))

/** Takes the snapshot once all barriers have arrived, then processes the buffered orders. */
function align(state: Operator, context: Context): Step {
  const { checkpoint, attempt, counts, heldBack } = state
  const isTransactional = context.config.sink === 'transaction'
  const pending = isTransactional ? state.pending.set(checkpoint, state.transaction) : state.pending
  const snapshot = Snapshot({ counts, pending: List(pending.sortBy((_, number) => number).values()) })
  const aligned = state.merge({
    aligned: Set<NodeId>(),
    heldBack: List<Order>(),
    pending,
    transaction: isTransactional ? `${attempt}/${checkpoint}` : '',
  })
  const acknowledgement: Step = isTransactional
    ? next(
        aligned.setIn(['prepared', checkpoint], snapshot),
        ...(context.config.errors
          ? [send(context.nodes.table[0]!, { type: 'flush-transaction', transaction: state.transaction })]
          : []),
        send(context.nodes.table[0]!, { type: 'precommit', transaction: state.transaction }),
        ...(context.rules.commitsWhen === 'barrier arrived'
          ? [send(context.nodes.table[0]!, { type: 'commit', transaction: state.transaction })]
          : []),
      )
    : acknowledgeCheckpoint(aligned, checkpoint, snapshot, context)
  return sequence(
    acknowledgement,
    ...heldBack.toArray().map((order) => (then: Operator) => count(then, order, context)),
  )
}

function acknowledgeCheckpoint(
  state: Operator,
  checkpoint: number,
  snapshot: Snapshot,
  { nodes, rules, config }: Context,
): Step {
  const { attempt } = state
  const isLocal = rules.snapshotsGoTo === 'local disk' || config.checkpoints === 'local'
  return next(
    isLocal ? state.setIn(['localDisk', checkpoint], snapshot) : state,
    send(nodes.coordinator[0]!, { type: 'snapshot', attempt, checkpoint, snapshot: isLocal ? null : snapshot }),
  )
}

/** Restores the operator from a checkpoint, and recommits the checkpoint's pending transactions. */
function restore(
  state: Operator,
  { from, attempt, checkpoint, snapshot }: Received<'restore'>,
  { nodes, rules, config }: Context,
): Step {
  const found = snapshot ?? state.localDisk.get(checkpoint, Snapshot())
  return next(
    Tasks({
      attempt,
      counts: found.counts,
      transaction: config.sink === 'transaction' ? `${attempt}/0` : '',
      localDisk: state.localDisk,
    }),
    ...rules
      .recovered(found.pending)
      .toArray()
      .map((transaction) => send(nodes.table[0]!, { type: 'commit', transaction })),
    send(from, { type: 'restored', attempt }),
  )
}

/** Registers a restarted task with the coordinator. */
export const register = <S>(state: S, { nodes }: Context) =>
  next(state, send(nodes.coordinator[0]!, { type: 'register' }))

/** Replaces a failed operator, either promptly or after the transaction timeout. */
export function recover(state: Operator, context: Context) {
  const prompt = register(state, context)
  if (!context.config.longOutage) return prompt
  const expire = send(context.nodes.table[0]!, { type: 'expire' })
  return choose({ soon: prompt, 'later than transaction.timeout.ms': next(state, expire, ...prompt.effects) })
}

export const operator = {
  restore: (state: Operator, message: Received<'restore'>, context: Context) =>
    message.attempt > state.attempt ? restore(state, message, context) : next(state),
  order: (state: Operator, { from, attempt, order }: Received<'order'>, context: Context) => {
    if (attempt !== state.attempt) return next(state)
    const isHeldBack = context.config.mode !== 'at-least-once' && context.rules.behindBarrier === 'hold back'
    return isHeldBack && state.aligned.has(from)
      ? next(state.set('heldBack', state.heldBack.push(order)))
      : count(state, order, context)
  },
  barrier: (state: Operator, { from, attempt, checkpoint }: Received<'barrier'>, context: Context) => {
    if (attempt !== state.attempt) return next(state)
    const marked = state.merge({ checkpoint, aligned: state.aligned.add(from) })
    return marked.aligned.size === context.nodes.source.length ? align(marked, context) : next(marked)
  },
  // The link is FIFO, so the error arrives before `precommitted`. A task that fails keeps its machine, and so its disk.
  'flush-failed': (state: Operator, { transaction }: Received<'flush-failed'>, context: Context) =>
    state.pending.includes(transaction) && context.rules.afterFailedPrecommit !== 'acknowledge the checkpoint'
      ? register(Tasks({ localDisk: state.localDisk }), context)
      : next(state),
  precommitted: (state: Operator, { transaction }: Received<'precommitted'>, context: Context) => {
    const checkpoint = state.pending.findKey((known) => known === transaction)
    const snapshot = checkpoint === undefined ? undefined : state.prepared.get(checkpoint)
    if (checkpoint === undefined || snapshot === undefined) return next(state)
    return acknowledgeCheckpoint(state.deleteIn(['prepared', checkpoint]), checkpoint, snapshot, context)
  },
  completed: (state: Operator, { attempt, checkpoint }: Received<'completed'>, { nodes }: Context) => {
    if (attempt !== state.attempt) return next(state)
    const done = state.pending.filter((_, number) => number <= checkpoint)
    const commits = [...done.sortBy((_, number) => number).values()]
    return next(
      state.set('pending', Map(state.pending.filter((_, number) => number > checkpoint))),
      ...commits.map((transaction) => send(nodes.table[0]!, { type: 'commit', transaction })),
    )
  },
}
