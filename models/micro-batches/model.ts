/**
 * A streaming query copies a Kafka partition into a Delta table in micro-batches, and its driver crashes.
 *
 * Source: Apache Spark, MicroBatchExecution; Delta Lake, DeltaSink and its idempotent writes.
 * Faithful: a batch's end offset is written to the offset log before the batch runs, and to the commit log after the
 * sink has it; a restart reruns an uncommitted batch with the same id and offsets; the table commits rows and `txn`
 * (application id, batch id) atomically, and skips a batch id that is not higher; a new checkpoint means a new query id
 * and batch 0.
 * For omissions and differences from the source, see `faultline list micro-batches --verbose`.
 * Assumes: the query first starts on an empty topic. Checkpoint files are written atomically; they are the driver's
 * durable fields. The topic announces new records, where Spark would poll for them.
 */
import { List, Map, Range, Record } from 'immutable'
import { vocabulary } from '../../kernel/index.js'
import { withOneLess } from '../shared/simpler.js'
import { type Config, configs, fields } from './configs.js'

/** `run` identifies the connection, so a restarted driver ignores responses meant for its predecessor. */
type Message =
  | { type: 'connect'; run: number }
  | { type: 'end-offset'; run: number; end: number }
  | { type: 'write'; run: number; batch: number; records: List<number>; appId?: string }
  | { type: 'written'; run: number }

export interface MicroBatches {
  role: 'topic' | 'driver' | 'table'
  message: Message
  timer: 'produce' | 'trigger'
  config: Config
  /** The state that a restarted driver restores from its checkpoint. */
  rules: { restored: (checkpoint: Driver) => Driver }
}

const { role, next, send, setTimer, protocol } = vocabulary<MicroBatches>()

const Topic = Record({ end: 0, run: 1 })

const topic = role({
  reliable: true,
  init: () => next(Topic(), setTimer('produce')),
  timeout: {
    produce: (state, { config }) => {
      const end = state.end + 1
      return next(
        state.set('end', end),
        send('driver', { type: 'end-offset', run: state.run, end }),
        ...(end < config.records ? [setTimer('produce')] : []),
      )
    },
  },
  receive: {
    connect: (state, { from, run }) =>
      next(state.set('run', run), send(from, { type: 'end-offset', run, end: state.end })),
  },
})

const Driver = Record({
  run: 1,
  queryId: 'query1',
  /** Where batch 0 starts; null until `startingOffsets` is resolved. */
  start: 0 as number | null,
  /** The end offset of each planned batch. */
  offsetLog: List<number>(),
  /** The ids of the finished batches. */
  commitLog: List<number>(),
  available: 0,
  isWriting: false,
})
type Driver = ReturnType<typeof Driver>

/** The offset below which the query will never read again. */
export const progressOf = ({ start, offsetLog, commitLog }: Driver): number =>
  commitLog.isEmpty() ? (start ?? 0) : offsetLog.get(commitLog.last()!)!

const schedule = (state: Driver) =>
  next(state, ...(!state.isWriting && state.available > progressOf(state) ? [setTimer('trigger')] : []))

const driver = role({
  durable: ['run', 'queryId', 'start', 'offsetLog', 'commitLog'],
  init: () => Driver(),
  recover: (state, { config, rules }) => {
    const run = state.run + 1
    const found =
      config.checkpoint === 'durable' ? rules.restored(state) : Driver({ queryId: `query${run}`, start: null })
    return next(found.set('run', run), send('topic', { type: 'connect', run }))
  },
  timeout: {
    trigger: (state, { config: { sink } }) => {
      const batch = state.commitLog.size
      const end = state.offsetLog.get(batch, state.available)
      const records = Range(progressOf(state), end).toList()
      const txn = sink === 'delta' ? { appId: state.queryId } : sink === 'foreach-txn' ? { appId: 'orders' } : {}
      return next(
        state.merge({ offsetLog: state.offsetLog.set(batch, end), isWriting: true }),
        send('table', { type: 'write', run: state.run, batch, records, ...txn }),
      )
    },
  },
  receive: {
    'end-offset': (state, { run, end }, { config }) =>
      run === state.run
        ? schedule(
            state.merge({ available: end, start: state.start ?? (config.startingOffsets === 'latest' ? end : 0) }),
          )
        : next(state),
    written: (state, { run }) =>
      run === state.run && state.isWriting
        ? schedule(state.merge({ commitLog: state.commitLog.push(state.commitLog.size), isWriting: false }))
        : next(state),
  },
})

/** Rows are named by their offset. `txn` has the last batch id of each application. */
const Table = Record({ rows: List<number>(), txn: Map<string, number>(), skippedBatches: 0 })

const table = role({
  reliable: true,
  init: () => Table(),
  receive: {
    write: (state, { from, run, batch, records, appId }, { config }) => {
      const written = send(from, { type: 'written', run })
      if (appId !== undefined && state.txn.get(appId, -1) >= batch)
        return next(state.set('skippedBatches', state.skippedBatches + 1), written)
      const added = config.sink === 'foreach-merge' ? records.filter((record) => !state.rows.includes(record)) : records
      return next(
        state.merge({
          rows: state.rows.concat(added),
          txn: appId === undefined ? state.txn : state.txn.set(appId, batch),
        }),
        written,
      )
    },
  },
})

export const microBatches = protocol({
  name: 'micro-batches',
  source: 'Apache Spark, MicroBatchExecution; Delta Lake, DeltaSink',
  roles: { topic, driver, table },
  rules: { restored: (checkpoint) => checkpoint },
  cluster: () => ({ topic: 1, driver: 1, table: 1 }),
  configs,
  fields,
  workload: () => [],
  network: { order: 'fifo' },
  faults: ({ crashes }) => ({ crash: crashes, restart: crashes }),
  simpler: { configs: withOneLess({ records: 1 }), listedOnly: true },
})
