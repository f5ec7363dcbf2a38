/**
 * Progress of Raft: while no election interferes, a candidate wins, entries commit and reach the followers, and clients
 * get responses. Source: Raft, section 2 (availability) and figure 2.
 *
 * Election timers may fire but need not, so no property here is satisfied merely because a new election starts.
 */
import type { Server } from '../../models/raft/index.js'
import { leadsTo } from '../liveness.js'
import type { Property } from '../property.js'
import { isAtLeastAsRecent } from './invariants.js'
import type { RaftView } from './safety.js'

type Config = RaftView['config']

/** Liveness needs a search without reductions, which ends only with one initial candidate and few timeouts. */
export const isSmall = ({ first, timeouts, servers, faults: { partition, pause } }: Config): boolean =>
  first !== null && timeouts > 0 && timeouts <= 3 && servers >= 2 && servers <= 3 && !partition && !pause

/** Whether the first candidate can win: no log is ahead of its own. */
const canElect = (config: Config): boolean =>
  isSmall(config) && (config.logs.length === 0 || (config.first === 'server1' && hasLatestLog(config)))
const hasLatestLog = ({ logs: [own = [], ...others] }: Config): boolean =>
  others.every((log) => ((own.at(-1) ?? 0) - (log.at(-1) ?? 0) || own.length - log.length) >= 0)
/** Only heartbeats retransmit. */
const canReplicate = (config: Config): boolean => canElect(config) && (config.heartbeats || !config.faults.loss)

/** Builds the property that a condition, described by `findPending`, never lasts forever. */
const ends = (
  name: string,
  findPending: (view: RaftView) => string | undefined,
  only: (config: Config) => boolean,
  timers: readonly string[],
): Property<RaftView> =>
  leadsTo<RaftView>(
    name,
    (view) => findPending(view) !== undefined,
    (view) => findPending(view) === undefined,
    {
      only,
      fairness: { weak: ['deliver', ...timers.map((timer) => `timeout ${timer}`)] },
      explain: (view) => findPending(view) ?? [],
    },
  )

const running = ({ nodes, ids, isUp }: RaftView) =>
  nodes.server.flatMap((server, i) => (isUp(ids.server[i]!) ? [{ id: ids.server[i]!, server }] : []))
const isMajority = (servers: readonly unknown[], { ids }: RaftView): boolean => servers.length * 2 > ids.server.length
const hasLeader = ({ nodes }: RaftView): boolean => nodes.server.some(({ role }) => role === 'leader')
const hasLatestTerm = ({ currentTerm }: Server, { nodes }: RaftView): boolean =>
  nodes.server.every((other) => other.currentTerm <= currentTerm)

/** The leader of the latest term, if a majority is up. */
function stableLeader(view: RaftView) {
  const up = running(view)
  return isMajority(up, view)
    ? up.find(({ server }) => server.role === 'leader' && hasLatestTerm(server, view))
    : undefined
}

const findNoLeader = (view: RaftView): string | undefined =>
  hasLeader(view) || running(view).length < view.ids.server.length
    ? undefined
    : 'All servers are up, and none becomes leader.'

function findUnopposedCandidate(view: RaftView): string | undefined {
  const up = running(view)
  const candidate = up.find(({ id, server }) => {
    if (server.role !== 'candidate' || !hasLatestTerm(server, view)) return false
    const supporters = up.filter(
      ({ server: { currentTerm, votedFor, log } }) =>
        (currentTerm < server.currentTerm || (votedFor ?? id) === id) && isAtLeastAsRecent(server.log, log),
    )
    return isMajority(supporters, view)
  })
  return candidate && `${candidate.id} stays a candidate, although a majority is up and free to vote for it.`
}

function findLaggingServer(view: RaftView): string | undefined {
  const leader = stableLeader(view)
  if (leader === undefined) return undefined
  const { log, commitIndex, currentTerm } = leader.server
  const up = running(view)
  const behind = up.find(({ server }) => !server.log.take(log.size).equals(log))
  if (behind !== undefined) return `${behind.id} never gets the whole log of ${leader.id}, the leader.`
  if (log.last()?.term === currentTerm && commitIndex < log.size)
    return `${leader.id} never commits entry ${log.size}, although a majority has it.`
  // Followers learn the commit index from the next AppendEntries.
  const uninformed = view.config.heartbeats ? up.find(({ server }) => server.commitIndex < commitIndex) : undefined
  return uninformed && `${uninformed.id} never applies entry ${commitIndex}, which ${leader.id} has committed.`
}

/** A command that was logged by a leader that was then deposed may be overwritten, so no response is due. */
function findUnanswered(view: RaftView): string | undefined {
  const { config, history, observers } = view
  const lastEvents = new Map(history.map((event) => [event.process, event]))
  const pending = [...lastEvents.values()].find(({ type, f }) => {
    if (type !== 'invoke') return false
    if (stableLeader(view) !== undefined) return config.access === 'clerk' || observers.elected.size === 1
    const isLogged = !observers.elected.isEmpty() && (f === 'write' || config.reads === 'log')
    return config.access === 'direct' && !hasLeader(view) && !isLogged
  })
  return pending && `A ${pending.f} never gets a response.`
}

function findDeposedLeader(view: RaftView): string | undefined {
  const up = running(view)
  const term = Math.max(...up.map(({ server }) => server.currentTerm))
  const deposed = up.find(({ server }) => server.role === 'leader' && server.currentTerm < term)
  return deposed && `${deposed.id} keeps leading term ${deposed.server.currentTerm}, although term ${term} has begun.`
}

export const progressProperties = [
  ends('a cluster without a leader elects one', findNoLeader, canElect, ['election']),
  ends('an unopposed candidate is elected', findUnopposedCandidate, (c) => canElect(c) && !c.faults.loss, []),
  ends(
    "a stable leader's entries commit and reach every server",
    findLaggingServer,
    (config) => canReplicate(config) && config.noOp,
    ['heartbeat'],
  ),
  ends(
    'every client gets the response that is due',
    findUnanswered,
    (config) =>
      config.clients.flat().length > 0 &&
      config.noOp &&
      // A clerk's retry also retransmits entries.
      (config.access === 'clerk' && config.reads === 'log' ? canElect(config) : canReplicate(config)),
    ['heartbeat', 'retry'],
  ),
  ends(
    'a deposed leader steps down',
    findDeposedLeader,
    (config) => canElect(config) && config.heartbeats && config.refusals && !config.preVote && config.timeouts > 1,
    ['heartbeat'],
  ),
]
