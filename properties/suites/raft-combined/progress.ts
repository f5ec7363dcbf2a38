/** What must have happened once a run is quiescent. Terms are bounded, so a run may end without a leader. */
import type { NodeId } from '../../../kernel/index.js'
import type { Peer, Roster } from '../../../models/raft-combined/index.js'
import { always, finallyHolds, none } from '../../kinds/property.js'
import type { Property } from '../../kinds/property-types.js'
import { everyStep } from '../../kinds/step.js'
import { lemma } from '../../oracles/lemma.js'
import { isAppliedWrite, pendingOperations } from '../raft/operations.js'
import { isAtLeastAsRecent } from '../raft/safety.js'
import {
  asks,
  type CombinedView,
  type Config,
  findAtServers,
  fullLog,
  hasQuorum,
  isSameIncarnation,
  losesData,
  membershipIn,
  votersOf,
} from './safety.js'

type Find = (server: Peer, view: CombinedView, id: NodeId) => string | undefined

/** With CheckQuorum a leader's timer never stops, and a check or an election would end any wait by deposing it. */
export const leaderTimers = ({ checkQuorum }: Config): string[] => (checkQuorum ? ['checkQuorum', 'election'] : [])

export function ofEachRunningServer(
  name: string,
  find: Find,
  only: (config: Config) => boolean,
  { needsData = true, ignoredTimers = (_: Config): string[] => [] } = {},
): Property<CombinedView> {
  const describe = (view: CombinedView) =>
    findAtServers(view, (server, _, id) => (view.isUp(id) ? find(server, view, id) : undefined))
  return finallyHolds<CombinedView>(name, (view) => describe(view) === undefined, {
    only: (config) => !(needsData && losesData(config)) && only(config),
    ignoredTimers,
    explain: (view) => describe(view) ?? [],
  })
}

export const membershipOf = (server: Peer, view: CombinedView): Roster => membershipIn(fullLog(server, view), view)
const isAvailable = (id: NodeId, membership: Roster, view: CombinedView): boolean =>
  view.isUp(id) && isSameIncarnation(id, membership, view)
const hasLatestTerm = (server: Peer, { nodes }: CombinedView): boolean =>
  nodes.server.every(({ currentTerm }) => currentTerm <= server.currentTerm)

/** Whether the server leads the latest term, and can reach a quorum. */
export function isStableLeader(server: Peer, view: CombinedView): boolean {
  if (server.role !== 'leader' || !hasLatestTerm(server, view)) return false
  const membership = membershipOf(server, view)
  return hasQuorum(membership, (id) => isAvailable(id, membership, view))
}

const findUnfinishedReplication: Find = (leader, view, id) => {
  if (!isStableLeader(leader, view)) return undefined
  const log = fullLog(leader, view)
  const membership = membershipOf(leader, view)
  const members = votersOf(membership)
    .union(membership.learners)
    .filter((each) => isAvailable(each, membership, view))
  const behind = members.find((each) => !fullLog(view.stateOf(each), view).equals(log))
  if (behind !== undefined) return `${behind} never gets the whole log of ${id}, the leader.`
  if (leader.commitIndex < log.size) return `${id} never commits entry ${log.size}, although a quorum has it.`
  if (!membership.outgoing.isEmpty()) return `${id} never leaves joint consensus.`
  // The commit index is announced once, and only by heartbeats.
  const { heartbeats, faults } = view.config
  if (!heartbeats || faults.loss || faults.crash || asks(view.config, 'reset')) return undefined
  const uninformed = members.find((each) => view.stateOf(each).lastApplied < log.size)
  return uninformed && `${uninformed} never applies entry ${log.size}.`
}

/** Leaves out the compacted entries, because a snapshot does not say which requests it contains. */
const appliedEntries = ({ log, lastApplied, compacted }: Peer) => log.take(lastApplied - compacted.index)

const pendingAt = (id: NodeId, view: CombinedView) =>
  pendingOperations(view).filter(({ servers }) => servers.every((each) => each === id))

/** An entry of an earlier leadership may have been overwritten, and an unavailable learner cannot be promoted. */
const findUnanswered: Find = (server, view, id) => {
  const leadsFirstTime = view.observers.elected.count((leaders) => leaders.has(id)) === 1
  const membership = membershipOf(server, view)
  const isBlocked = (value: unknown) =>
    membership.learners.some((each) => [value].flat().includes(each) && !isAvailable(each, membership, view))
  const isServed = leadsFirstTime && isStableLeader(server, view)
  // A membership change may be in the hands of another leader.
  const isErased = (f: string) =>
    (f === 'read' || f === 'write') &&
    server.incarnation > 0 &&
    server.requested.isEmpty() &&
    server.unanswered.isEmpty()
  const applied = appliedEntries(server)
  const due = pendingAt(id, view).find(
    ({ id: op, f, value }) =>
      f === 'reset' ||
      isErased(f) ||
      isAppliedWrite({ id: op, f, value }, applied, view.config) ||
      (isServed && !((f === 'add' || f === 'reconfigure') && isBlocked(value))),
  )
  return due && `${id} never responds to a ${due.f} operation.`
}

/** With CheckQuorum, a voter may have ignored the request for the sake of a leader, unless that asked for the election. */
const findStuckCandidate: Find = (server, view, id) => {
  if (server.role !== 'candidate' || !hasLatestTerm(server, view)) return undefined
  const membership = membershipOf(server, view)
  const { checkQuorum, candidates } = view.config
  const mayBeIgnored = checkQuorum && candidates?.length !== 0 && !view.observers.elected.isEmpty()
  const isWilling = (voter: NodeId) => {
    const other = view.stateOf(voter)
    const vote = other.currentTerm === server.currentTerm ? other.votedFor : null
    return (
      isAvailable(voter, membership, view) &&
      (vote === null ? !mayBeIgnored : vote === id) &&
      isAtLeastAsRecent(fullLog(server, view), fullLog(other, view))
    )
  }
  return hasQuorum(membership, isWilling) ? `${id} stays a candidate, although a quorum would vote for it.` : undefined
}

/** A voter with a term left must campaign, because its election timer fires unless a leader keeps resetting it. */
const findIdleVoter: Find = (server, view, id) => {
  const { candidates, terms } = view.config
  if (server.role === 'leader') return undefined
  if (server.hearsLeader) return `${id} waits for its leader forever.`
  const log = fullLog(server, view)
  const latest = membershipIn(log, view)
  // Until its removal is committed, the others may need a voter as their leader (thesis, section 4.2.2).
  const isCommitted = latest.index <= view.observers.ledger.committed.size
  const memberships = isCommitted ? [latest] : [latest, membershipIn(log.take(latest.index - 1), view)]
  const isVoter = memberships.some((each) => votersOf(each).has(id) && isSameIncarnation(id, each, view))
  const mayCampaign = isVoter && (candidates?.includes(id) ?? true) && server.currentTerm < terms
  // A pre-candidate may be refused forever.
  const isWilling = (voter: NodeId) => {
    const other = view.stateOf(voter)
    const isFree = other.role !== 'leader' && !other.hearsLeader && other.currentTerm <= server.currentTerm
    return isFree && isAvailable(voter, latest, view) && isAtLeastAsRecent(log, fullLog(other, view))
  }
  const isRefused = server.role === 'pre-candidate' && !hasQuorum(latest, isWilling)
  return mayCampaign && !isRefused ? `${id} never starts another election.` : undefined
}

const findIsolatedLeader: Find = (server, view, id) => {
  const membership = membershipOf(server, view)
  return server.role === 'leader' && !hasQuorum(membership, (each) => isAvailable(each, membership, view))
    ? `${id} stays leader, although it cannot reach a quorum.`
    : undefined
}

const findUncompacted: Find = ({ lastApplied, compacted }, { config }, id) =>
  lastApplied - compacted.index >= config.snapshotCount
    ? `${id} never compacts the ${lastApplied - compacted.index} applied entries in its log.`
    : undefined

const findEndlessTransfer: Find = ({ transferee }, _, id) =>
  transferee === null ? undefined : `${id} hands over to ${transferee} forever, and accepts no request meanwhile.`

const findUnsynced: Find = ({ isDirty, role, unsyncedEntries }, _, id) =>
  isDirty || (role === 'leader' && unsyncedEntries > 0) ? `${id} never syncs its last write.` : undefined

/** Only heartbeats retransmit. */
const keepsReplicating = ({ heartbeats, faults }: Config): boolean => heartbeats || !faults.loss

/** Vote requests are sent once. */
const winsElections = (config: Config): boolean => !config.faults.loss && !asks(config, 'reset')
const holdsElections = (config: Config): boolean =>
  asks(config, 'transfer') || (config.candidates?.length !== 0 && config.terms > (config.elected ? 1 : 0))

const despiteLeaderTimers = { ignoredTimers: leaderTimers }

export const finalProperties = [
  ofEachRunningServer(
    "a stable leader's entries commit and reach every member",
    findUnfinishedReplication,
    keepsReplicating,
    despiteLeaderTimers,
  ),
  ofEachRunningServer(
    'every client gets the response that is due',
    findUnanswered,
    (config) => keepsReplicating(config) && config.clients.flat().length > 0,
    despiteLeaderTimers,
  ),
  lemma(
    ofEachRunningServer(
      'an unopposed candidate is elected',
      findStuckCandidate,
      (config) => winsElections(config) && holdsElections(config),
      despiteLeaderTimers,
    ),
  ),
  ofEachRunningServer('a voter without a leader campaigns', findIdleVoter, holdsElections, {
    ignoredTimers: ({ checkQuorum }) => (checkQuorum ? ['checkQuorum'] : []),
  }),
  ofEachRunningServer(
    'a leader without a quorum steps down',
    findIsolatedLeader,
    ({ checkQuorum, faults }) => checkQuorum && Boolean(faults.crash) && !faults.restart,
  ),
  lemma(
    ofEachRunningServer('every write is synced', findUnsynced, ({ sync }) => sync !== 'before-sending', {
      ...despiteLeaderTimers,
      needsData: false,
    }),
  ),
  ofEachRunningServer(
    'a transfer completes or is aborted',
    findEndlessTransfer,
    (config) => asks(config, 'transfer'),
    despiteLeaderTimers,
  ),
  lemma(
    ofEachRunningServer(
      'applied entries are compacted',
      findUncompacted,
      ({ snapshotCount }) => snapshotCount > 0,
      despiteLeaderTimers,
    ),
  ),
]

const electsUnderCheckQuorum = (config: Config): boolean =>
  config.checkQuorum &&
  config.members > 1 &&
  holdsElections(config) &&
  (config.timeouts > 0 || asks(config, 'transfer'))

/** A voter that is already in the new term may be left out, because the request may be obsolete there. */
const findUnaskedVoter = (before: CombinedView, after: CombinedView): string | undefined =>
  findAtServers(after, (server, _, id) => {
    const { role, currentTerm } = server
    if (role !== 'candidate' || currentTerm <= before.stateOf(id).currentTerm) return undefined
    const isAsked = (voter: NodeId) =>
      after.inFlight.some(
        ({ from, to, message }) =>
          from === id && to === voter && message.type === 'requestVote' && message.term === currentTerm,
      )
    const unasked = votersOf(membershipOf(server, after)).find(
      (voter) => after.isUp(voter) && after.stateOf(voter).currentTerm < currentTerm && !isAsked(voter),
    )
    return unasked && `${id} became a candidate in term ${currentTerm}, but sent no requestVote to ${unasked}.`
  })

const votesAreRequested = everyStep<CombinedView>(
  'a new candidate asks every voter',
  (before, after) => findUnaskedVoter(before, after) === undefined,
  {
    only: (config) => electsUnderCheckQuorum(config) && config.candidates?.length !== 0,
    explain: (before, after) => findUnaskedVoter(before, after) ?? [],
  },
)

const votesAreGranted = everyStep<CombinedView>(
  'a voter supports the first eligible candidate of a new term',
  (before, after, event) => {
    if (event.type !== 'deliver' || event.message.type !== 'requestVote') return true
    const { term, lastLogIndex, lastLogTerm, isTransfer } = event.message
    const { role, hearsLeader, currentTerm, votedFor, log, compacted } = before.stateOf(event.node)
    const isProtecting = (role === 'leader' || hearsLeader) && !isTransfer
    const isFree = term > currentTerm ? !isProtecting : term === currentTerm && votedFor === null
    const lead = lastLogTerm - (log.last()?.term ?? compacted.term) || lastLogIndex - (compacted.index + log.size)
    return !isFree || lead < 0 || after.stateOf(event.node).votedFor === event.from
  },
  {
    only: electsUnderCheckQuorum,
    explain: (before, _after, event) => {
      if (event.type !== 'deliver' || event.message.type !== 'requestVote') return []
      const { term, isTransfer } = event.message
      const isNewTerm = term > before.stateOf(event.node).currentTerm
      const reason = !isNewTerm
        ? 'it had not voted'
        : isTransfer
          ? 'the leader had asked for this election'
          : 'it heard no leader'
      return `${event.node} did not vote for ${event.from} in term ${term}, although the candidate's log is up to date and ${reason}.`
    },
  },
)

const findSilentApplier = (view: CombinedView): string | undefined =>
  findAtServers(view, (server, _, id) => {
    const applied = appliedEntries(server)
    if (!applied.some(({ type }) => type === 'write')) return undefined
    const due = pendingAt(id, view).find((each) => isAppliedWrite(each, applied, view.config))
    return due && `${id} has applied the write of ${due.value}, and has not responded to it.`
  })

const writesAreAnswered = always<CombinedView>('an applied write is answered', none(findSilentApplier), {
  only: (config) => config.snapshotCount > 0 && asks(config, 'write') && !losesData(config),
  explain: (view) => findSilentApplier(view) ?? [],
})

/**
 * Progress that a quiescent state no longer shows. With CheckQuorum a voter may have ignored a candidate, and a snapshot
 * may have replaced the entry that a client waits for.
 */
export const immediateProgress = [votesAreRequested, votesAreGranted, writesAreAnswered].map(lemma)
