/** Zab's discovery and synchronization phases, which establish a new epoch. */
import { Map } from 'immutable'
import type { NodeId } from '../../kernel/index.js'
import { isQuorum } from '../shared/replicated-register.js'
import { type Context, type Incoming, next, Report, type Server, type Step, send, setTimer } from './state.js'

const reportOf = ({ currentEpoch, history }: Server): Report => Report({ currentEpoch, history })

/** Drops the connections of the previous epoch. Transactions of waiting clients may still be committed in a later one. */
export const leaveEpoch = (state: Server): Server =>
  state.merge({ phase: 'election', role: 'follower', leader: null, reports: Map(), learners: Map() })

/** The server has lost its leader or its quorum, and the election has named it as the prospective leader. */
export function election(state: Server, { self, nodes }: Context): Step {
  const epoch = state.acceptedEpoch + 1
  const reports = Map([[self, reportOf(state)]])
  return next(
    leaveEpoch(state).merge({ phase: 'discovery', role: 'leader', leader: self, acceptedEpoch: epoch, reports }),
    ...nodes.server.filter((to) => to !== self).map((to) => send(to, { type: 'newEpoch', epoch })),
    setTimer('election'),
  )
}

/** A server accepts each epoch once, so at most one prospective leader gets a quorum for it. */
export function newEpoch(state: Server, { from, epoch }: Incoming<'newEpoch'>): Step {
  if (epoch <= state.acceptedEpoch) return next(state)
  return next(
    leaveEpoch(state).merge({ phase: 'discovery', leader: from, acceptedEpoch: epoch }),
    send(from, { type: 'ackEpoch', epoch, report: reportOf(state) }),
  )
}

/** With a quorum of reports, the most recent history becomes that of the new epoch. Later followers just receive it. */
export function ackEpoch(state: Server, { from, epoch, report }: Incoming<'ackEpoch'>, context: Context): Step {
  if (state.role !== 'leader' || epoch !== state.acceptedEpoch) return next(state)
  if (state.phase !== 'discovery') return synchronize(state, [from])
  const { self, config, rules } = context
  const reports = state.reports.set(from, report)
  if (!isQuorum(reports.size, config)) return next(state.set('reports', reports))
  const { history } = reports.reduce((best, each) => (rules.isMoreRecent(each, best) ? each : best), reportOf(state))
  const leader = state.merge({ phase: 'synchronization', currentEpoch: epoch, history, reports: Map() })
  return synchronize(leader, [...reports.delete(self).keys()])
}

const synchronize = (state: Server, followers: readonly NodeId[]): Step =>
  next(
    state.set('learners', state.learners.merge(followers.map((id) => [id, null] as [NodeId, null]))),
    ...followers.map((to) => send(to, { type: 'newLeader', epoch: state.acceptedEpoch, history: state.history })),
  )

/** The follower stores the epoch and the history in one atomic step, and acknowledges the whole history. */
export function newLeader(state: Server, { epoch, history }: Incoming<'newLeader'>): Step {
  if (state.phase !== 'discovery' || epoch !== state.acceptedEpoch) return next(state)
  return next(
    state.merge({ phase: 'synchronization', currentEpoch: epoch, history }),
    send(state.leader!, { type: 'ack', epoch, count: history.size }),
  )
}

/** Histories of one epoch are prefixes of each other, so the longer one has the higher zxid. */
export const isMoreRecent = (a: Report, b: Report): boolean =>
  a.currentEpoch === b.currentEpoch ? a.history.size > b.history.size : a.currentEpoch > b.currentEpoch
