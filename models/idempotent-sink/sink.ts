/** The sink: a database that applies each write at most once, and acknowledges every delivery. */
import { List, Map, Record } from 'immutable'
import { type NodeId, vocabulary } from '../../kernel/index.js'
import type { IdempotentSink } from './messages.js'

const { role, next, send, complete } = vocabulary<IdempotentSink>()

type Tables = {
  role: 'sink'
  /** A table with a row per order. */
  orders: List<string>
  /** The daily order count, and the next offset to count. */
  dailyCount: number
  dailyOffset: number
  /** The daily report: its order count and the run that wrote it. */
  orderCount: number
  writtenByRun: number
  /** Only with `expiries`: the unexpired idempotency keys, each with the offset of its record. */
  inbox?: Map<string, number>
  /** Only with `expiries`: records below this offset were applied, and their keys have expired. */
  expiredBelow?: number
}

const tables: Tables = { role: 'sink', orders: List(), dailyCount: 0, dailyOffset: 0, orderCount: 0, writtenByRun: 0 }
const Sink = Record(tables)
const SinkWithInbox = Record<Tables>({ ...tables, inbox: Map(), expiredBelow: 0 })
export type Sink = ReturnType<typeof Sink>

/** What readers of the sink see. A change to its bookkeeping, such as keys or a cache, is not an effect. */
export const outputOf = ({ orders, dailyCount, orderCount, writtenByRun }: Sink): List<unknown> =>
  List([orders, dailyCount, orderCount, writtenByRun])

interface Write {
  readonly from: NodeId
  readonly order: string
  readonly offset: number
}

const acknowledge = ({ from, offset }: Write) => send(from, { type: 'written', offset })

/** Stores the key in the same transaction as the effect. `applied` is the state after the effect. */
function applyOnce(state: Sink, write: Write, applied: Sink) {
  const isDuplicate = state.inbox!.has(write.order) || write.offset < state.expiredBelow!
  if (isDuplicate) return next(state, acknowledge(write))
  return next(applied.setIn(['inbox', write.order], write.offset), acknowledge(write))
}

export const sink = role<Sink>({
  reliable: true,
  init: ({ config }) => (config.expiries ? SinkWithInbox() : Sink()),
  receive: {
    insert: (state, write, { config }) => {
      const inserted = state.set('orders', state.orders.push(write.order))
      if (config.expiries) return applyOnce(state, write, inserted)
      // INSERT … ON CONFLICT (order_id) DO NOTHING
      return next(state.orders.includes(write.order) ? state : inserted, acknowledge(write))
    },
    count: (state, write, { config }) => {
      const counted = state.set('dailyCount', state.dailyCount + 1)
      if (config.expiries) return applyOnce(state, write, counted)
      // UPDATE … SET order_count = order_count + 1, next_offset = … WHERE next_offset = …
      const isNext = write.offset === state.dailyOffset
      return next(isNext ? counted.set('dailyOffset', write.offset + 1) : state, acknowledge(write))
    },
    // INSERT … ON CONFLICT (date) DO UPDATE … WHERE run < EXCLUDED.run
    upsert: (state, { from, run, orderCount }) =>
      next(
        state.writtenByRun < run ? state.merge({ orderCount, writtenByRun: run }) : state,
        send(from, { type: 'upserted', run }),
      ),
  },
  invoke: {
    expire: (state, { id }) => {
      const newest = state.inbox!.max()
      // The consumer writes in offset order, so every record up to the newest key has been applied.
      return next(newest === undefined ? state : state.merge({ inbox: Map(), expiredBelow: newest + 1 }), complete(id))
    },
  },
})
