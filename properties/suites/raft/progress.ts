/**
 * Progress of Raft: while no election interferes, a candidate wins, entries commit and reach the followers, and clients
 * get responses. Source: Raft, section 2 (availability) and figure 2.
 *
 * Election timers may fire but need not, so no property here is satisfied merely because a new election starts.
 */
import { mayStayCutOff } from '../../../models/index.js'
import type { Server } from '../../../models/raft/index.js'
import { leadsTo } from '../../kinds/liveness.js'
import { always, none } from '../../kinds/property.js'
import type { Property } from '../../kinds/property-types.js'
import { lemma } from '../../oracles/lemma.js'
import type { RaftView } from './invariants.js'
import { isAppliedWrite, pendingOperations } from './operations.js'
import { isAtLeastAsRecent } from './safety.js'

type Config = RaftView['config']

/** Liveness needs a search without reductions, which ends only with one initial candidate and few timeouts. */
const isSmall = ({ first, timeouts, servers, faults: { partition, pause } }: Config): boolean =>
  first !== null && servers <= 4 && timeouts <= (servers < 4 ? 3 : 1) && !partition && !pause

/** Whether the first candidate can win: no log is ahead of its own. */
export const firstCanWin = (config: Config): boolean =>
  config.logs.length === 0 || (config.first === 'server1' && hasLatestLog(config))
const canElect = (config: Config): boolean =>
  config.timeouts > 0 &&
  config.servers > 1 &&
  !mayStayCutOff(config.faults) &&
  (config.first === null || firstCanWin(config))
const hasLatestLog = ({ logs: [own = [], ...others] }: Config): boolean =>
  others.every((log) => ((own.at(-1) ?? 0) - (log.at(-1) ?? 0) || own.length - log.length) >= 0)
/** Only heartbeats retransmit. */
const canReplicate = (config: Config): boolean => canElect(config) && (config.heartbeats || !config.faults.loss)

const appendsCommands = ({ clients }: Config): boolean => clients.flat().some(({ f }) => f === 'write')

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
      searchedIn: isSmall,
      fairness: { weak: ['deliver', 'heal', 'resume', ...timers.map((timer) => `timeout ${timer}`)] },
      explain: (view) => findPending(view) ?? [],
    },
  )

const running = ({ nodes, ids, isUp }: RaftView) =>
  [...nodes.server].map((server, i) => ({ id: ids.server[i]!, server })).filter(({ id }) => isUp(id))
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
    // In later terms a pre-vote may be refused for the sake of a leader.
    const campaigns = server.role === 'candidate' || (server.role === 'pre-candidate' && server.currentTerm === 0)
    if (!campaigns || !hasLatestTerm(server, view)) return false
    const supporters = up.filter(
      ({ server: { currentTerm, votedFor, log } }) =>
        (currentTerm < server.currentTerm || (votedFor ?? id) === id) && isAtLeastAsRecent(server.log, log),
    )
    return isMajority(supporters, view)
  })
  return (
    candidate && `${candidate.id} stays a ${candidate.server.role}, although a majority is up and free to vote for it.`
  )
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
  const unconfirmed = up.find(({ id }) => id !== leader.id && leader.server.matchIndex.get(id, 0) < log.size)
  if (unconfirmed !== undefined) return `${leader.id} never learns that ${unconfirmed.id} has its whole log.`
  // Followers learn the commit index from the next AppendEntries.
  const uninformed = view.config.heartbeats ? up.find(({ server }) => server.commitIndex < commitIndex) : undefined
  return uninformed && `${uninformed.id} never applies entry ${commitIndex}, which ${leader.id} has committed.`
}

/** A command that was logged by a leader that was then deposed may be overwritten, so no response is due until it is applied. */
function findUnanswered(view: RaftView): string | undefined {
  const { config, history, observers } = view
  const leader = stableLeader(view)
  const pending = pendingOperations({ history, config, ids: view.ids }).find((operation) => {
    const { f, servers } = operation
    const isLogged = f === 'write' || config.reads === 'log'
    // Without a no-op, ReadIndex waits for a write.
    const isServed = leader !== undefined && (isLogged || config.noOp)
    if (config.access === 'clerk') return isServed
    const hasApplied = ({ log, commitIndex }: Server) => isAppliedWrite(operation, log.take(commitIndex), config)
    if (view.nodes.server.every((server, i) => !servers.includes(view.ids.server[i]!) || hasApplied(server)))
      return true
    // Unless it is lost, a vote request tells a deposed leader of the later term.
    const mayLead = (server: Server) => server.role === 'leader' && (config.faults.loss || hasLatestTerm(server, view))
    if (running(view).some(({ id, server }) => servers.includes(id) && mayLead(server)))
      return isServed && observers.elected.size === 1
    // Any other server may refuse at once, or hold the request until there is a leader to forward it to.
    return leader !== undefined && (!isLogged || observers.elected.size === 1)
  })
  return pending && `A ${pending.f} never gets a response.`
}

/** A retry would hide a missing response, and would make the log grow, so that no state repeats. */
function findCommittedUnanswered({ history, observers }: RaftView): string | undefined {
  const commands = observers.ledger.committed.flatMap(({ entry }) => (entry.type === 'no-op' ? [] : [entry.op]))
  const responses = history.filter(({ type }) => type === 'ok')
  return observers.elected.size === 1 && commands.toSet().size > responses.length
    ? 'The only leader has committed a command, and its client never gets the response.'
    : undefined
}

/** Timers have no duration, so even a follower with a leader must be able to time out. */
function findPassiveFollower(view: RaftView): string | undefined {
  const watched = view.config.first ?? view.ids.server[0]
  const first = running(view).find(({ id, server }) => id === watched && server.role === 'follower')
  return first && `${first.id} has no election timer, so it would wait for a failed leader forever.`
}

/** A server refuses pre-votes from the leader's first message until its own timer fires. */
function findWrongMemory(view: RaftView): string | undefined {
  for (const { id, server } of running(view)) {
    const { role, hearsLeader, log, currentTerm } = server
    if (role === 'pre-candidate' && hearsLeader) return `${id} has timed out, and still protects its leader.`
    if (role === 'follower' && log.last()?.term === currentTerm && !hearsLeader)
      return `${id} has heard from the leader of term ${currentTerm}, and would not protect it.`
  }
  return undefined
}

function findDeposedLeader(view: RaftView): string | undefined {
  const up = running(view)
  const term = Math.max(...up.map(({ server }) => server.currentTerm))
  const deposed = up.find(({ server }) => server.role === 'leader' && server.currentTerm < term)
  return deposed && `${deposed.id} keeps leading term ${deposed.server.currentTerm}, although term ${term} has begun.`
}

export const progressProperties = [
  ends('a cluster without a leader elects one', findNoLeader, canElect, ['election']),
  lemma(ends('an unopposed candidate is elected', findUnopposedCandidate, (c) => canElect(c) && !c.faults.loss, [])),
  ends(
    "a stable leader's entries commit and reach every server",
    findLaggingServer,
    (config) => canReplicate(config) && (config.noOp || appendsCommands(config)),
    ['heartbeat'],
  ),
  ends(
    'every client gets the response that is due',
    findUnanswered,
    (config) =>
      config.clients.flat().length > 0 &&
      (config.noOp || config.reads === 'read-index' || appendsCommands(config)) &&
      // A clerk's retry also retransmits entries.
      (config.access === 'clerk' && config.reads === 'log' ? canElect(config) : canReplicate(config)),
    ['heartbeat', 'retry'],
  ),
  // A sole server commits and responds within one step, so the last two properties would be vacuous on their own.
  ends(
    'a sole server leads, commits and responds',
    (view) => findNoLeader(view) ?? findLaggingServer(view) ?? findUnanswered(view),
    ({ servers, timeouts, faults }) => servers === 1 && timeouts > 0 && !mayStayCutOff(faults),
    ['election', 'heartbeat', 'retry'],
  ),
  lemma(
    ends(
      'a committed command is answered without a retry',
      findCommittedUnanswered,
      (config) =>
        canElect(config) &&
        config.access === 'clerk' &&
        config.reads === 'log' &&
        config.giveUp === 0 &&
        !config.faults.loss &&
        !config.faults.crash,
      [],
    ),
  ),
  lemma(ends('a follower keeps an election timer', findPassiveFollower, canElect, ['election'])),
  lemma(
    always<RaftView>('a follower protects its leader until it times out', none(findWrongMemory), {
      only: (config) =>
        config.preVote &&
        config.timeouts > 0 &&
        config.servers > 1 &&
        config.logs.length === 0 &&
        !config.faults.restart,
      explain: (view) => findWrongMemory(view)!,
    }),
  ),
  lemma(
    ends(
      'a deposed leader steps down',
      findDeposedLeader,
      (config) => canElect(config) && config.heartbeats && config.refusals && config.timeouts > 1,
      ['heartbeat'],
    ),
  ),
]
