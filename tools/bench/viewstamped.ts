/**
 * A small Viewstamped Replication with three view-change bugs. It is the held-out benchmark of guided search: no parameter of
 * the search was tuned on it.
 *
 * Left out: recovery, client tables, and the quorum of StartViewChange messages. Every message carries the whole log.
 */
import { List, Map, Record, Set } from 'immutable'
import { type AnyView, type Context, type NodeId, vocabulary } from '../../kernel/index.js'
import { always } from '../../properties/kinds/index.js'

type Log = List<number>

export const VIEWSTAMPED_BUGS = ['longest-log', 'early-normal-view', 'stale-normal-view'] as const

interface Viewstamped {
  role: 'replica'
  message:
    | { type: 'prepare'; view: number; log: Log }
    | { type: 'prepareOk'; view: number; length: number }
    | { type: 'startViewChange'; view: number }
    | { type: 'doViewChange'; view: number; log: Log; normalView: number }
  timer: 'suspect'
  operation: { f: 'append'; value: number }
  config: { replicas: number; bug: (typeof VIEWSTAMPED_BUGS)[number] | 'none' }
}

const { role, next, send, setTimer, complete, fail, protocol } = vocabulary<Viewstamped>()

const Replica = Record({
  role: 'replica' as const,
  view: 0,
  isNormal: true,
  /** The last view in which the replica was normal. */
  normalView: 0,
  log: List<number>(),
  /** Senders of DoViewChange in this view. */
  voters: Set<NodeId>(),
  /** The log length that each backup has acknowledged in this view. */
  acknowledged: Map<NodeId, number>(),
  /** The longest prefix that this replica committed as a primary, by view. */
  committed: Map<number, Log>(),
})
type Replica = ReturnType<typeof Replica>
type Self = Context<Viewstamped>

const primaryOf = (view: number, { nodes }: Self): NodeId => nodes.replica[view % nodes.replica.length]!
const toOthers = (message: Viewstamped['message'], { nodes, self }: Self) =>
  nodes.replica.filter((id) => id !== self).map((id) => send(id, message))

/** A quorum is the primary and this many backups. */
const backupsNeeded = ({ config }: Self): number => config.replicas >> 1

function enterView(state: Replica, view: number, context: Self) {
  // Bug: the replica counts a view as normal even if its view change never finished.
  const normalView = context.config.bug === 'early-normal-view' && !state.isNormal ? state.view : state.normalView
  const primary = primaryOf(view, context)
  const vote =
    primary === context.self ? [] : [send(primary, { type: 'doViewChange', view, log: state.log, normalView })]
  return [state.merge({ view, isNormal: false, normalView }).remove('voters').remove('acknowledged'), ...vote] as const
}

const replica = role({
  init: () => next(Replica(), setTimer('suspect')),
  invoke: {
    append: (state, { id, value }, context) => {
      if (!state.isNormal || primaryOf(state.view, context) !== context.self) return next(state, fail(id))
      const log = state.log.push(value)
      return next(state.set('log', log), complete(id), ...toOthers({ type: 'prepare', view: state.view, log }, context))
    },
  },
  timeout: {
    suspect: (state, context) => {
      const view = state.view + 1
      const [entered, ...vote] = enterView(state, view, context)
      return next(entered, ...vote, setTimer('suspect'), ...toOthers({ type: 'startViewChange', view }, context))
    },
  },
  receive: {
    startViewChange: (state, { view }, context) => {
      if (view <= state.view) return next(state)
      const [entered, ...vote] = enterView(state, view, context)
      return next(entered, ...vote)
    },
    // The new primary adopts the best log so far, and starts the view once it has a quorum.
    doViewChange: (before, { view, log, normalView, from }, context) => {
      if (view < before.view || (view === before.view && before.isNormal)) return next(before)
      const own = view > before.view ? enterView(before, view, context)[0] : before
      // Bug: the longest log wins, whatever its view.
      const byView = context.config.bug === 'longest-log' ? 0 : normalView - own.normalView
      const best = (byView || log.size - own.log.size) > 0 ? own.set('log', log).set('normalView', normalView) : own
      const state = best.set('voters', best.voters.add(from))
      if (state.voters.size < backupsNeeded(context)) return next(state)
      const prepares = toOthers({ type: 'prepare', view, log: state.log }, context)
      return next(state.merge({ isNormal: true, normalView: view }), ...prepares)
    },
    // The first prepare of a view also serves as StartView.
    prepare: (state, { view, log, from }, { config }) => {
      const isCurrent = view === state.view && state.isNormal
      if (view < state.view || (isCurrent && log.size <= state.log.size)) return next(state)
      // Bug: a backup that missed the view change keeps its old normal view.
      const normalView = config.bug === 'stale-normal-view' && state.isNormal ? state.normalView : view
      const accepted = state.merge({ view, isNormal: true, normalView }).set('log', log)
      return next(accepted, send(from, { type: 'prepareOk', view, length: log.size }))
    },
    prepareOk: (before, { view, length, from }, context) => {
      if (view !== before.view || length <= before.acknowledged.get(from, 0)) return next(before)
      const state = before.set('acknowledged', before.acknowledged.set(from, length))
      const agreed = [...state.acknowledged.values()].sort((a, b) => b - a)[backupsNeeded(context) - 1]
      return next(
        agreed === undefined ? state : state.set('committed', state.committed.set(view, state.log.take(agreed))),
      )
    },
  },
})

export const viewstamped = protocol({
  name: 'viewstamped',
  roles: { replica },
  cluster: ({ replicas }) => ({ replica: replicas }),
  configs: { correct: { replicas: 3, bug: 'none' } },
  workload: () =>
    (['replica1', 'replica2', 'replica3'] as NodeId[]).map((at, i) =>
      [1, 2].map((n) => ({ f: 'append' as const, value: 2 * i + n, at })),
    ),
  bounds: { timeout: 4 },
})

export const commitsAgree = always('committed logs are prefixes of each other', ({ nodes }: AnyView) => {
  const logs = (nodes.replica as readonly Replica[]).flatMap(({ committed }) => [...committed.values()])
  return logs.every((a) => logs.every((b) => a.size > b.size || a.equals(b.take(a.size))))
})
