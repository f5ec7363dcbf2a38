/**
 * A replica as the coordinator of reads and writes.
 * Source: Apache Cassandra documentation, "Dynamo" (tunable consistency), "Read repair", "Hints".
 */
import { Map, Set } from 'immutable'
import type { NodeId, OpId } from '../../kernel/index.js'
import { backgroundEffects, stamp, storeIfNewer, visibleCell } from './storage.js'
import { Cell, type Context, complete, fail, next, others, type Replica, send, setTimer, Task } from './vocabulary.js'

/** Writes a value or tombstone, timestamped by the coordinator's clock. */
export function write(
  state: Replica,
  op: OpId,
  written: { kind: 'value' | 'tombstone'; value: number | null },
  context: Context,
) {
  const timestamp = Math.max(context.now, state.lastTimestamp + 1)
  return store(state.set('lastTimestamp', timestamp), op, Cell({ ...written, timestamp }), context)
}

/** Stores a cell locally and sends it to all other replicas. */
export function store(state: Replica, op: OpId, cell: Cell, context: Context) {
  const stored = storeIfNewer(state, cell, context)
  const step = settle(stored, op, Task({ phase: 'writing', cell, missing: Set(others(context)) }), context)
  return next(
    step.state,
    ...others(context).map((to) => send(to, { type: 'mutate', op, cell, sentAt: stamp(context) })),
    ...step.effects,
    ...(context.config.hints ? [setTimer('write-timeout')] : []),
    ...backgroundEffects(step.state, context),
  )
}

/** Completes a write at its consistency level. With hints, the task stays open for the remaining replicas. */
export function settle(state: Replica, op: OpId, task: Task, { config }: Context) {
  const stored = config.replicas - task.missing.size
  const isReached = stored >= config.writeLevel
  const isOver = task.missing.isEmpty() || (isReached && !config.hints)
  return {
    state: isOver ? state.deleteIn(['tasks', op]) : state.setIn(['tasks', op], task.set('isAnswered', isReached)),
    effects: isReached && !task.isAnswered ? [complete(op, task.cell.value)] : [],
  }
}

/** Counts a replica's acknowledgement of a write. */
export function countCopy(state: Replica, op: OpId, from: NodeId, context: Context) {
  const task = state.tasks.get(op)
  if (task?.phase !== 'writing') return next(state)
  const step = settle(state, op, task.set('missing', task.missing.delete(from)), context)
  return next(step.state, ...step.effects)
}

/** Reacts to a replica's error. By waiting, the coordinator treats that replica like one that has not responded. */
export function onWriteError(state: Replica, op: OpId, from: NodeId, context: Context) {
  const { afterWriteError } = context.rules
  if (afterWriteError === 'count') return countCopy(state, op, from, context)
  const isOpen = state.tasks.get(op)?.isAnswered === false
  return afterWriteError === 'fail' && isOpen ? next(state.deleteIn(['tasks', op]), fail(op)) : next(state)
}

/** Stores hints for the replicas that did not acknowledge a write in time. */
export function storeHints(state: Replica, context: Context) {
  const late = [...state.tasks].filter(([, { phase, isAnswered }]) => phase === 'writing' && isAnswered)
  const hints = late.reduce(
    (all, [, { cell, missing }]) =>
      missing.reduce((kept, id) => (context.rules.wins(cell, kept.get(id, Cell())) ? kept.set(id, cell) : kept), all),
    state.hints,
  )
  const tasks = late.reduce((left, [op]) => left.delete(op), state.tasks)
  const isWaiting = tasks.some(({ phase }) => phase === 'writing')
  return next(
    state.merge({ hints, tasks }),
    ...(hints.isEmpty() ? [] : [setTimer('hints')]),
    ...(isWaiting ? [setTimer('write-timeout')] : []),
  )
}

/** Queries all replicas, including this one. */
export function read(state: Replica, op: OpId, context: Context) {
  const task = Task({ got: Map([[context.self, visibleCell(state, context)]]) })
  const gets = others(context).map((to) => send(to, { type: 'get', op, sentAt: stamp(context) }))
  const step = conclude(state, op, task, context)
  return next(step.state, ...gets, ...step.effects)
}

/** Picks the winning cell once enough replicas have responded. With read repair, updates the stale ones first. */
export function conclude(state: Replica, op: OpId, task: Task, context: Context) {
  const { config, rules, self } = context
  if (task.got.size < config.readLevel) return next(state.setIn(['tasks', op], task))
  const cell = task.got.reduce((a, b) => (rules.wins(b, a) ? b : a), Cell())
  const behind = others(context).filter((id) => rules.wins(cell, task.got.get(id, cell)))
  const answer = complete(op, cell.value)
  if (config.readRepair === 'none') return next(state.deleteIn(['tasks', op]), answer)
  const repaired = rules.wins(cell, task.got.get(self)!) ? storeIfNewer(state, cell, context) : state
  const repairs = behind.map((to) => send(to, { type: 'repair', op, cell, sentAt: stamp(context) }))
  const timers = backgroundEffects(repaired, context)
  if (behind.length === 0) return next(repaired.deleteIn(['tasks', op]), answer, ...timers)
  const waiting = task.merge({ phase: 'repairing', cell, missing: Set(behind), got: Map<NodeId, Cell>() })
  return next(repaired.setIn(['tasks', op], waiting), ...repairs, ...timers)
}

/** Completes a read once all stale replicas have acknowledged the repair. */
export function afterRepair(state: Replica, op: OpId, task: Task) {
  return task.missing.isEmpty()
    ? next(state.deleteIn(['tasks', op]), complete(op, task.cell.value))
    : next(state.setIn(['tasks', op], task))
}
