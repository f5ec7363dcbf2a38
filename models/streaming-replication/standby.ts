/**
 * A standby: writes the WAL that it receives, flushes it, applies it, and answers queries from what it has applied.
 * Source: PostgreSQL manual, "Log-Shipping Standby Servers", "Hot Standby" and `pg_rewind`.
 */
import type { NodeId, OpId } from '../../kernel/index.js'
import { sequence } from '../shared/sequence.js'
import type { Config } from './configs.js'
import {
  type Context,
  cancelTimer,
  endOf,
  type Message,
  next,
  type Place,
  Positions,
  refuse,
  reply,
  type Server,
  type Step,
  send,
  setTimer,
  sync,
  syncWal,
  visibleValue,
  WaitingRead,
  type Wal,
} from './state.js'

type From<T extends Message['type']> = Extract<Message, { type: T }> & { readonly from: NodeId }

/** Requests WAL from the primary, starting at the end of the local WAL. */
export const connect = (state: Server): Step =>
  state.upstream === null
    ? next(state)
    : next(state, send(state.upstream, { type: 'startReplication', timeline: state.timeline, lsn: state.wal.size }))

/** Truncates the WAL to the fork point, as pg_rewind does. */
export const rewound = (wal: Wal, fork: number): Wal => wal.take(fork)

/** The WAL receiver. Switches to the sender's timeline if that is later. */
export function wal(state: Server, message: From<'wal'>, context: Context): Step {
  const { from, timeline, switches, start, records } = message
  if (state.role !== 'standby' || state.upstream !== from) return next(state)
  if (timeline < state.timeline) return next(state)
  const own = timeline === state.timeline ? state.wal : context.rules.rewound(state.wal, start)
  if (start > own.size) return next(state) // a crash has since lost the WAL before `start`
  // Skip records already received over a previous connection.
  const added = records.slice(own.size - start)
  const received = state.merge({
    timeline,
    switches,
    wal: own.concat(added),
    flushed: Math.min(state.flushed, own.size),
    visible: Math.min(state.visible, own.size),
  })
  if (received.equals(state)) return next(state)
  const written = context.config.writesApart ? next(received, setTimer('flush')) : flush(received, context)
  return sequence(written, (now) => reportOf(now, 'remote_write', context))
}

export function flush(state: Server, context: Context): Step {
  if (state.role !== 'standby') return next(state)
  const flushed = state.set('flushed', state.wal.size)
  return sequence(next(flushed, ...syncWal(context.config.standbyFsync), setTimer('apply')), (now) =>
    reportOf(now, 'on', context),
  )
}

/** The startup process: applies flushed WAL and serves the queries waiting for it. */
export function apply(state: Server, context: Context): Step {
  if (state.role !== 'standby') return next(state)
  const applied = state.set('visible', state.flushed)
  return sequence(
    next(applied),
    (now) => reportOf(now, 'remote_apply', context),
    (now) => answerWaiting(now, context),
  )
}

/** Reports positions to the primary, if `level` is the one that commits wait for. */
function reportOf(state: Server, level: 'remote_write' | 'on' | 'remote_apply', { config }: Context): Step {
  const { upstream, timeline } = state
  if (config.synchronousStandbys === null || config.synchronousCommit !== level || !upstream) return next(state)
  const positions = Positions({ written: state.wal.size, flushed: state.flushed, applied: state.visible })
  return next(state, send(upstream, { type: 'report', timeline, positions }))
}

type Query = { readonly op: OpId; readonly key: string; readonly client: NodeId; readonly after: Place }

/** Handles a read. `after` is the session's newest observed place, or the zero place without a token. */
export function query(state: Server, { op, key, client, after }: Query, context: Context): Step {
  if (state.role === 'stopped') return next(state, refuse(client, op, 'the server is shut down', context))
  if (state.role === 'standby' && !context.config.hotStandby)
    return next(state, refuse(client, op, 'the server is a standby and takes no queries', context))
  if (isForked(state, after, context)) {
    const reason = `timeline ${state.timeline} does not have what timeline ${after.timeline} wrote up to ${after.lsn}`
    return next(state, refuse(client, op, reason, context))
  }
  if (context.rules.hasReached(state, after, context.config))
    return next(state, reply(client, op, visibleValue(state, key), state, context))
  return next(state.setIn(['reads', op], WaitingRead({ key, client, after })))
}

/** Whether `after` is on an abandoned branch, which this server will never reach. */
const isForked = ({ timeline, switches }: Server, after: Place, { config }: Context): boolean =>
  config.sessions?.token === 'timeline-and-lsn' &&
  after.timeline < timeline &&
  after.lsn > endOf(after.timeline, switches)

export const hasReached = (state: Server, after: Place, config: Config): boolean =>
  state.visible >= after.lsn && (config.sessions?.token !== 'timeline-and-lsn' || state.timeline >= after.timeline)

function answerWaiting(state: Server, context: Context): Step {
  const ready = [...state.reads.keys()].sort()
  return ready.reduce((step, op) => {
    const { key, client, after } = step.state.reads.get(op)!
    return sequence(step, (now) => query(now.deleteIn(['reads', op]), { op, key, client, after }, context))
  }, next(state))
}

/** Becomes primary on a new timeline, starting at the end of its WAL. */
export function promote(state: Server, { from }: From<'promote'>, context: Context): Step {
  if (state.role !== 'standby') return next(state)
  const end = state.wal.size
  const promoted = state.merge({
    role: 'primary',
    timeline: state.timeline + 1,
    switches: state.switches.push(end),
    flushed: end,
    visible: end,
    upstream: null,
  })
  return sequence(next(promoted, sync(), send(from, { type: 'promoted' })), (now) => answerWaiting(now, context))
}

/** Becomes a standby of `primary`, even if it was the primary. A client waiting for a commit is disconnected. */
export function follow(state: Server, { primary }: From<'follow'>): Step {
  const standby = state.merge({
    role: 'standby',
    upstream: primary,
    visible: Math.min(state.visible, state.wal.size),
    buffers: state.buffers.clear(),
    waiting: null,
    sent: state.sent.clear(),
    reports: state.reports.clear(),
  })
  return sequence(next(standby, sync(), cancelTimer('cancelRequest')), connect)
}

/** Stops receiving WAL until there is a new primary, and reports the received LSN to the manager. */
export function disconnect(state: Server, { from }: From<'disconnect'>): Step {
  if (state.role !== 'standby') return next(state)
  return next(state.set('upstream', null), sync(), send(from, { type: 'disconnected', lsn: state.wal.size }))
}

/** Reconnects after the primary has restarted. */
export const connectionLost = (state: Server, { from }: From<'connectionLost'>): Step =>
  state.role === 'standby' && state.upstream === from ? connect(state) : next(state)
