/**
 * Writes that fail at a replica. A replica appends a write to its commit log and then to its memtable, and either step can fail.
 * After the first step, reads and repair do not see the write, but a restart replays it.
 * Source: scylladb/scylladb#6082.
 */
import type { NodeId, OpId } from '../../kernel/index.js'
import { backgroundEffects, storeIfNewer } from './storage.js'
import { Cell, type Context, choose, next, type Replica, send, setTimer } from './vocabulary.js'

/** Lets the replica become overloaded while it has errors left. */
export const overloadTimer = ({ errors }: Replica, { config }: Context) =>
  errors < (config.errors ?? 0) ? [setTimer('overload')] : []

/** Chooses how the next write fails. The handler of the write does not choose, because variants read its result. */
export const overload = (state: Replica) =>
  choose({
    'the next write fails before the commit log': next(state.set('failsNext', 'before-log')),
    'the next write fails after the commit log': next(state.set('failsNext', 'after-log')),
  })

/** Reports an error to the coordinator, and leaves the write in the commit log if it got that far. */
export function failWrite(state: Replica, coordinator: NodeId, op: OpId, cell: Cell, context: Context) {
  const { failsNext, errors, unapplied } = state
  const isLogged = failsNext === 'after-log' && context.rules.wins(cell, unapplied ?? Cell())
  const failed = state.merge({ failsNext: null, errors: errors + 1, unapplied: isLogged ? cell : unapplied })
  return next(
    failed,
    send(coordinator, { type: 'write-error', op }),
    ...overloadTimer(failed, context),
    ...backgroundEffects(failed, context),
  )
}

/** Applies a failed write that a restart finds in the commit log. */
export function replayLog(state: Replica, context: Context): Replica {
  const { unapplied } = state
  if (!unapplied) return state
  const emptied = state.remove('unapplied')
  return context.rules.replays(unapplied, context) ? storeIfNewer(emptied, unapplied, context) : emptied
}
