/**
 * MySQL's semisynchronous replication: the source waits until a replica has received a transaction, or times out.
 *
 * Source: MySQL 8.4 Reference Manual, section 19.4.10 "Semisynchronous Replication": the wait points AFTER_SYNC and
 * AFTER_COMMIT, the timeout, and when semisynchronous replication comes back; `sync_binlog` and
 * `innodb_flush_log_at_trx_commit`; `Binlog_tc_log::prepare` and `trx_commit_complete_for_mysql` in its source code.
 * Faithful: a replica acknowledges its relay log, applied or not; after a timeout the source stops waiting until the
 * replica has caught up; crash recovery commits the binary log's transactions that are prepared in the redo log;
 * unsynced and unflushed data may be lost.
 * For omissions and differences from the source, see `faultline list semi-synchronous --verbose`.
 * Assumes: the failover manager stops the old source first, and rebuilds it as a replica, discarding unreplicated
 * transactions; reliable FIFO links; a crash is a power loss, and relay logs are durable; a source that lost part of
 * its binary log does not resume replication, because the replica may be ahead of it.
 */
import { List, Record } from 'immutable'
import { type Context as ContextOf, type NodeId, type OpId, type Transition, vocabulary } from '../../kernel/index.js'
import { withOneClientLess } from '../shared/simpler.js'
import { type Config, configs, conflict, fields, type Request } from './configs.js'
import { acknowledged } from './observers.js'

/** A transaction in the binary log. */
export const Event = Record({ value: 0, op: '' as OpId })
export type Event = ReturnType<typeof Event>

type Message =
  | { type: 'dump'; position: number }
  /** The source's binary log events after `position`. */
  | { type: 'events'; position: number; events: readonly Event[] }
  | { type: 'ack'; position: number }
  // Between servers and the failover manager.
  | { type: 'stop' }
  | { type: 'stopped' }
  | { type: 'promote' }
  | { type: 'promoted' }
  | { type: 'rebuildFrom'; source: NodeId }

export interface SemiSynchronous {
  role: 'server' | 'manager'
  message: Message
  timer: 'semiSyncTimeout' | 'apply' | 'sourceGone'
  operation: Request
  config: Config
  rules: {
    /** Number of relay log events that a replica has applied when it is promoted. */
    appliedAtPromotion: (state: Server) => number
  }
}

const { role, next, choose, send, setTimer, cancelTimer, complete, fail, protocol } = vocabulary<SemiSynchronous>()
type Context = ContextOf<SemiSynchronous>

const Waiting = Record({ op: '' as OpId, position: 0 })
const Server = Record({
  role: 'replica' as 'source' | 'replica' | 'stopped',
  /** The binary log of a source, the relay log of a replica. */
  log: List<Event>(),
  /** Number of log events committed in the storage engine, and so visible to clients. */
  committed: 0,
  source: null as NodeId | null,
  // Volatile source state.
  replica: null as NodeId | null,
  isSemiSync: true,
  waiting: null as ReturnType<typeof Waiting> | null,
})
export type Server = ReturnType<typeof Server>
type Step = Transition<Server>

const visibleValue = ({ log, committed }: Server): number | null => log.take(committed).last()?.value ?? null

/** Commits in the storage engine and responds to the client. */
function finish(state: Server): Step {
  const { op, position } = state.waiting!
  const done = state.merge({ waiting: null, committed: position })
  return next(done, complete(op, state.log.get(position - 1)!.value), cancelTimer('semiSyncTimeout'))
}

function write(state: Server, op: OpId, value: number, { config }: Context): Step {
  if (state.role !== 'source') return next(state, fail(op, 'the server is read only'))
  if (state.waiting) return next(state, fail(op, 'the row is locked'))
  const position = state.log.size + 1
  const logged = state.merge({
    log: state.log.push(Event({ value, op })),
    waiting: Waiting({ op, position }),
    committed: config.waitPoint === 'AFTER_COMMIT' ? position : state.committed,
  })
  const events = [Event({ value, op })]
  const sent = state.replica === null ? [] : [send(state.replica, { type: 'events', position: position - 1, events })]
  if (state.isSemiSync && config.semiSync !== false)
    return next(logged, ...sent, ...(config.timesOut ? [setTimer('semiSyncTimeout')] : []))
  const done = finish(logged)
  return next(done.state, ...sent, ...done.effects)
}

const connect = (state: Server): Step =>
  state.source === null ? next(state) : next(state, send(state.source, { type: 'dump', position: state.log.size }))

const server = role({
  init: ({ self, nodes }: Context) =>
    self === nodes.server[0]
      ? Server({ role: 'source', replica: nodes.server[1]! })
      : Server({ role: 'replica', source: nodes.server[0]! }),
  durable: ['role', 'log', 'committed', 'source'],
  invoke: {
    read: (state, { id }) =>
      state.role === 'source'
        ? next(state, complete(id, visibleValue(state)))
        : next(state, fail(id, 'the server takes no queries')),
    write: (state, { id, value }, context) => write(state, id, value, context),
  },
  receive: {
    dump: (state, { from, position }) =>
      state.role === 'source'
        ? next(
            state.set('replica', from),
            send(from, { type: 'events', position, events: state.log.slice(position).toArray() }),
          )
        : next(state),
    events: (state, { from, position, events }) => {
      if (state.role !== 'replica' || state.source !== from || position > state.log.size) return next(state)
      const log = state.log.concat(events.slice(state.log.size - position))
      return next(state.set('log', log), send(from, { type: 'ack', position: log.size }), setTimer('apply'))
    },
    ack: (state, { from, position }) => {
      if (state.role !== 'source' || state.replica !== from) return next(state)
      // Resume semisynchronous replication once the replica has caught up.
      const current = position >= state.log.size ? state.set('isSemiSync', true) : state
      return current.waiting && position >= current.waiting.position ? finish(current) : next(current)
    },
    stop: (state, { from }) =>
      next(
        state.merge({ role: 'stopped', waiting: null }),
        cancelTimer('semiSyncTimeout'),
        send(from, { type: 'stopped' }),
      ),
    promote: (state, { from }, { rules }) => {
      const committed = rules.appliedAtPromotion(state)
      return next(state.merge({ role: 'source', source: null, committed }), send(from, { type: 'promoted' }))
    },
    rebuildFrom: (state, { source }) =>
      connect(state.merge({ role: 'replica', source, replica: null, log: state.log.clear(), committed: 0 })),
  },
  timeout: {
    // Fall back to asynchronous replication: this and later transactions commit without an acknowledgement.
    semiSyncTimeout: (state) => (state.waiting ? finish(state.set('isSemiSync', false)) : next(state)),
    apply: (state) => (state.role === 'replica' ? next(state.set('committed', state.log.size)) : next(state)),
  },
  recover: (state, { self, nodes, config }) => {
    const recovered = state.merge({ waiting: null, isSemiSync: true })
    if (state.role === 'replica')
      return next(connect(recovered).state, ...connect(recovered).effects, setTimer('apply'))
    const replica = nodes.server.find((id) => id !== self)!
    const { syncBinlog = 1, flushLog = 1 } = config
    const { log } = state
    const whole = next(recovered.merge({ replica, committed: log.size }))
    if (syncBinlog === 1 && flushLog === 1) return whole
    const partly = (kept: number) =>
      recovered.merge(syncBinlog === 1 ? { replica, committed: kept } : { log: log.take(kept), committed: kept })
    const truncations = log.map((_, kept) => [`disk has ${kept} of ${log.size}`, next(partly(kept))] as const)
    return choose({ 'disk has all': whole, ...Object.fromEntries(truncations) })
  },
})

const Manager = Record({
  role: 'manager' as const,
  phase: 'watching' as 'watching' | 'stopping' | 'promoting' | 'done',
})

/** Suspects the source, correctly or not; stops it, promotes the replica, and rebuilds the old source. */
const manager = role({
  reliable: true,
  init: () => next(Manager(), setTimer('sourceGone')),
  timeout: {
    sourceGone: (state, { nodes }) =>
      state.phase === 'watching'
        ? next(state.set('phase', 'stopping'), send(nodes.server[0]!, { type: 'stop' }))
        : next(state),
  },
  receive: {
    stopped: (state, _, { nodes }) =>
      next(state.set('phase', 'promoting'), send(nodes.server[1]!, { type: 'promote' })),
    promoted: (state, { from }, { nodes }) =>
      next(state.set('phase', 'done'), send(nodes.server[0]!, { type: 'rebuildFrom', source: from })),
  },
})

export const semiSynchronous = protocol({
  name: 'semi-synchronous',
  source: 'MySQL 8.4 Reference Manual, section 19.4.10 "Semisynchronous Replication"',
  roles: { server, manager },
  rules: {
    appliedAtPromotion: ({ log }) => log.size,
  },
  cluster: ({ failover = true }) => ({ server: 2, manager: failover ? 1 : 0 }),
  configs,
  fields,
  conflict,
  workload: ({ clients }) => clients,
  // A real replica reconnects when its source restarts, and asks for the binary log from its own position. The model
  // leaves that out, so what the source had sent must arrive.
  faults: ({ faults }) => ({ unsent: 0, ...faults }),
  bounds: ({ giveUp }) => ({ giveUp }),
  network: { order: 'fifo' },
  simpler: { configs: withOneClientLess, listedOnly: true },
  observers: { acknowledged },
})
