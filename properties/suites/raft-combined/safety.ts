/**
 * Lemmas for the safety of Raft under membership changes, snapshots and lost writes. Source: Ongaro's thesis (2014),
 * chapters 3 to 5. Memberships and quorums are computed from the logs, and never by the model's own functions.
 */
import { type List, type Map, Set } from 'immutable'
import type { NodeId, ViewOf } from '../../../kernel/index.js'
import type { Entry, Log } from '../../../models/raft/index.js'
import { type Peer, Roster, type raftCombined } from '../../../models/raft-combined/index.js'
import type { Past } from '../../kinds/past.js'
import { always, forEachNode } from '../../kinds/property.js'
import type { Property, PropertyOptions } from '../../kinds/property-types.js'
import { derived } from '../../oracles/derived.js'
import { lemma } from '../../oracles/lemma.js'
import { type Reader, WithWholeLog, wholeLog } from '../raft/reader.js'
import * as raft from '../raft/safety.js'

export type CombinedView = ViewOf<typeof raftCombined>
export type Config = CombinedView['config']

const isMembership = (entry: Entry): entry is Entry & Roster => entry.type === 'membership'

export const fullLog = (server: Peer, view: CombinedView): Log => wholeLog(server, view, committed)

/** The latest membership in a whole log. */
export const membershipIn = (log: Log, { ids, config }: CombinedView): Roster =>
  lastRoster(log) ?? firstRoster(ids.server)(config)

const lastRoster = derived((log: Log) => log.toArray().findLast(isMembership))
const firstRoster = derived((servers: readonly NodeId[]) =>
  derived(({ members }: Config) => Roster({ members: Set(servers.slice(0, members)) })),
)

export const votersOf = derived(({ members, outgoing }: Roster): Set<NodeId> => members.union(outgoing))

export const hasQuorum = ({ members, outgoing }: Roster, counts: (id: NodeId) => boolean): boolean =>
  [members, outgoing].every((voters) => voters.isEmpty() || voters.count(counts) > voters.size / 2)

/** Whether the server is the incarnation that a membership names. */
export const isSameIncarnation = (id: NodeId, { incarnations }: Roster, view: CombinedView): boolean =>
  view.stateOf(id).incarnation === incarnations.get(id, 0)

/** `voters server1 and server2, learners server3`. */
function membershipText({ members, outgoing, learners }: Roster): string {
  const joint = outgoing.isEmpty() ? '' : `, jointly with ${raft.nodeList(outgoing)}`
  return `voters ${raft.nodeList(members)}${joint}${learners.isEmpty() ? '' : `, learners ${raft.nodeList(learners)}`}`
}

/** The first result of `find` over the servers. */
export function findAtServers(
  view: CombinedView,
  find: (server: Peer, view: CombinedView, id: NodeId) => string | undefined,
): string | undefined {
  for (const id of view.ids.server) {
    const found = find(view.stateOf(id), view, id)
    if (found !== undefined) return found
  }
  return undefined
}

/** Leaves out a server's beliefs about servers that were erased since. */
class WithoutErased extends WithWholeLog<Peer, CombinedView> {
  readonly #isIntact = (id: NodeId): boolean => isSameIncarnation(id, this.state.membership, this.view)
  override get votes(): Set<NodeId> {
    return this.state.votes.filter(this.#isIntact)
  }
  override get matchIndex(): Map<NodeId, number> {
    return this.state.matchIndex.filter((_, id) => this.#isIntact(id))
  }
}

const committed = ({ observers }: CombinedView) => observers.ledger.committed
export const reader: Reader<CombinedView> = {
  server: (state, id, view) => new WithoutErased(state, id, view, committed),
  committed,
}

export const committedMemberships = ({ observers }: CombinedView): Roster[] =>
  observers.ledger.committed.toArray().flatMap(({ entry }) => (isMembership(entry) ? [entry] : []))

export const asks = ({ clients }: Config, ...names: readonly string[]): boolean =>
  clients.flat().some(({ f }) => names.includes(f))
export const changesMembership = (config: Config): boolean =>
  asks(config, 'add', 'addLearner', 'remove', 'reconfigure', 'rejoin')

const losesUnsynced = ({ sync, faults }: Config): boolean => sync === 'background' && Boolean(faults.unsynced)
/** Whether a server can forget what it has acknowledged and keep its identity. Raft then guarantees nothing. */
export const losesData = (config: Config): boolean => Boolean(config.faults.wipe) || losesUnsynced(config)
export const ifDataIsKept = { refuted: (config: Config) => (losesData(config) ? null : undefined) }

/** Builds an invariant of each server from a function that describes its violation. */
export function ofEachServer(
  name: string,
  find: (server: Peer, view: CombinedView, id: NodeId) => string | undefined,
  options: PropertyOptions<CombinedView> = {},
  explainMore: (view: CombinedView, past: Past<CombinedView>) => readonly string[] = () => [],
): Property<CombinedView> {
  const holds = forEachNode<CombinedView, 'server'>(
    'server',
    (server, view, id) => find(server, view, id) === undefined,
  )
  return always<CombinedView>(name, holds, {
    ...ifDataIsKept,
    ...options,
    explain: (view, past) => [findAtServers(view, find)!, ...explainMore(view, past)],
  })
}

/** Tests every server as if it campaigned now, so that a loss shows before the election that would make it final. */
function findElectableWithout(server: Peer, view: CombinedView, id: NodeId): string | undefined {
  const log = fullLog(server, view)
  const { committed } = view.observers.ledger
  const position = committed.findIndex(({ entry }, i) => !entry.equals(log.get(i)))
  if (position < 0) return undefined
  const membership = membershipIn(log, view)
  const wouldVote = (voter: NodeId) =>
    isSameIncarnation(voter, membership, view) && raft.isAtLeastAsRecent(log, fullLog(view.stateOf(voter), view))
  if (!hasQuorum(membership, wouldVote)) return undefined
  const { entry, by } = committed.get(position)!
  return (
    `${by} committed ${raft.indexedEntryText(position + 1, entry)}. ${id} lacks it, and could still be elected by ` +
    `${raft.nodeList(votersOf(membership).filter(wouldVote))}, a quorum of its ${membershipText(membership)}.`
  )
}

/** The membership at the time of a commit is either the last one up to that entry, or the one that follows it. */
function findUnbackedCommit(server: Peer, view: CombinedView, id: NodeId): string | undefined {
  const { role, commitIndex, currentTerm } = server
  if (role !== 'leader' || commitIndex === 0 || !view.isUp(id)) return undefined
  const first = view.observers.ledger.committed.get(commitIndex - 1)
  if (first?.term !== currentTerm) return undefined
  const { entry } = first
  const commit = `${id}, leader of term ${currentTerm}, committed ${raft.indexedEntryText(commitIndex, entry)}`
  if (entry.term !== currentTerm) return `${commit} by counting the copies of an entry from an earlier term.`
  const log = fullLog(server, view)
  const [earlier, latest] = [membershipIn(log.take(commitIndex), view), membershipIn(log, view)]
  const isStored = (membership: Roster) =>
    hasQuorum(membership, (voter) => {
      const other = view.stateOf(voter)
      const isErased = other.incarnation > membership.incarnations.get(voter, 0)
      return isErased || entry.equals(fullLog(other, view).get(commitIndex - 1))
    })
  return isStored(earlier) || isStored(latest)
    ? undefined
    : `${commit}, which no quorum of its ${membershipText(earlier)} has.`
}

/** A loss is certain to be possible if the first leader commits a write on two of three servers, and one forgets it. */
function whyEntriesAreLost(config: Config): string | null | undefined {
  const { elected, members, clients, faults } = config
  if (!losesData(config)) return undefined
  const writes = clients.some(([first]) => first?.f === 'write' && first.at === 'server1')
  if (!(elected && members === 3 && writes && faults.crash && faults.restart)) return null
  if (losesUnsynced(config)) return 'a server acknowledges an entry before syncing it, and then loses power'
  return config.sync === 'before-sending' ? 'a server loses its disk, and votes under its old identity' : null
}

const ifEntriesAreKept: PropertyOptions<CombinedView> = {
  refuted: whyEntriesAreLost,
  remedies: (config) => (losesUnsynced(config) ? [{ sync: 'leader-in-parallel' }] : []),
  limitation: 'a server that has lost its disk must not return under its old identity: remove it, reset it and rejoin',
}

function findUnelectedLeader(server: Peer, view: CombinedView, id: NodeId): string | undefined {
  const { role, currentTerm: term } = server
  if (role !== 'leader' || !view.isUp(id)) return undefined
  const membership = membershipIn(
    fullLog(server, view).filter((entry) => entry.term < term),
    view,
  )
  const mayCount = (voter: NodeId) =>
    view.stateOf(voter).incarnation > membership.incarnations.get(voter, 0) ||
    raft.mayHaveVoted(view.stateOf(voter), id, term)
  return hasQuorum(membership, mayCount)
    ? undefined
    : `${id} leads term ${term} without the votes of a quorum of its ${membershipText(membership)}.`
}

/** A voter that is being removed may campaign until it knows that the removal is committed. */
function findCampaigningOutsider(server: Peer, view: CombinedView, id: NodeId): string | undefined {
  if (server.role === 'follower' || !view.isUp(id)) return undefined
  const log = fullLog(server, view)
  const latest = membershipIn(log, view)
  const relevant = [latest, membershipIn(log.take(Math.max(server.commitIndex, latest.index - 1)), view)]
  return relevant.some((each) => votersOf(each).has(id) && isSameIncarnation(id, each, view))
    ? undefined
    : `${id} is ${server.role} in term ${server.currentTerm}, but not a voter in its own log (${membershipText(latest)}).`
}

export function findWrongMembership(server: Peer, view: CombinedView, id: NodeId): string | undefined {
  const latest = membershipIn(fullLog(server, view), view)
  if (!view.isUp(id) || server.membership.equals(latest)) return undefined
  return `${id} acts on ${membershipText(server.membership)}, but its snapshot and log say ${membershipText(latest)}.`
}

function findUntrackedMember(server: Peer, view: CombinedView, id: NodeId): string | undefined {
  if (server.role !== 'leader' || !view.isUp(id)) return undefined
  const peers = votersOf(server.membership).union(server.membership.learners).delete(id)
  const wrong = [server.matchIndex, server.nextIndex].find((progress) => !peers.equals(Set(progress.keys())))
  return (
    wrong &&
    `${id} tracks ${raft.nodeList(wrong.keys()) || 'nobody'}, but its members are ${membershipText(server.membership)}.`
  )
}

export function explainStaleMembership(view: CombinedView, past: Past<CombinedView>): string[] {
  const id = view.ids.server.find((each) => findWrongMembership(view.stateOf(each), view, each) !== undefined)!
  const { membership, compacted } = view.stateOf(id)
  const winner = view.observers.ledger.committed.get(membership.index - 1)?.entry
  if (membership.index === 0 || membership.index > compacted.index || winner?.equals(membership) !== false) return []
  const adopted = past.since((then) => then.stateOf(id).membership.equals(membership))
  const installed = past.since((then) => then.stateOf(id).compacted.equals(compacted))
  return [
    `It took that membership from entry ${membership.index} of term ${membership.term} ${past.at(adopted)}, which was never committed.`,
    `The snapshot that it installed ${past.at(installed)} has ${raft.indexedEntryText(membership.index, winner)} instead.`,
    `${id} now counts quorums that need not overlap with those of the other servers.`,
  ]
}

export const membershipIsLatest = ofEachServer(
  'a server uses the latest membership in its snapshot and log',
  findWrongMembership,
  {},
  explainStaleMembership,
)

/** Consecutive memberships have overlapping quorums if they share a set of voters or differ by one. */
function findUnsafeChange(server: Peer, view: CombinedView, id: NodeId): string | undefined {
  if (server.role !== 'leader' || !view.isUp(id)) return undefined
  const log = fullLog(server, view)
  const latest = membershipIn(log, view)
  if (latest.term !== server.currentTerm) return undefined
  const previous = membershipIn(log.take(latest.index - 1), view)
  const change = `${id} changed from ${membershipText(previous)} to ${membershipText(latest)}`
  if (previous.index > server.commitIndex) return `${change} before the former was committed.`
  if (log.get(server.commitIndex - 1)?.term !== server.currentTerm || server.commitIndex === 0)
    return `${change} before it had committed an entry of its own term.`
  const [before, after] = [previous.members, latest.outgoing.isEmpty() ? latest.members : latest.outgoing]
  const allowed = view.config.changes === 'joint' ? 0 : 1
  if (before.subtract(after).size + after.subtract(before).size > allowed) return `${change} in one step.`
  const unready = latest.members
    .intersect(previous.learners)
    .find((each) => isSameIncarnation(each, latest, view) && fullLog(view.stateOf(each), view).size < previous.index)
  return unready && `${change}, although ${unready} had not caught up.`
}

/** The values that the committed entries up to `index` wrote. */
export const writtenUpTo = (index: number, view: CombinedView): List<number> =>
  committed(view)
    .take(index)
    .flatMap(({ entry }) => (entry.type === 'write' ? [entry.value] : []))

function findWrongDatabase(server: Peer, view: CombinedView, id: NodeId): string | undefined {
  const { compacted, saved, snapshotMembership, database, lastApplied, commitIndex } = server
  const written = (index: number) => writtenUpTo(index, view)
  const covered = committed(view)
    .take(compacted.index)
    .map(({ entry }) => entry)
  const isSnapshotRight =
    covered.size === compacted.index &&
    saved.consistentIndex === compacted.index &&
    compacted.term === (covered.last()?.term ?? 0) &&
    saved.values.equals(written(compacted.index)) &&
    snapshotMembership.equals(membershipIn(covered, view))
  if (!isSnapshotRight)
    return `The snapshot of ${id} (values [${saved.values.join(', ')}], ${membershipText(snapshotMembership)}, last term ${compacted.term}) does not match the first ${compacted.index} committed entries.`
  if (
    !view.isUp(id) ||
    (lastApplied === commitIndex &&
      database.consistentIndex === commitIndex &&
      database.values.equals(written(commitIndex)))
  )
    return undefined
  return `The entries up to ${commitIndex} wrote [${written(commitIndex).join(', ')}]. ${id} has applied ${lastApplied}, and has [${database.values.join(', ')}].`
}

function forbidLapse(name: string, what: string, only: (config: Config) => boolean): Property<CombinedView> {
  const found = ({ observers }: CombinedView) => observers.lapses.found.filter((lapse) => lapse.what === what)
  return always<CombinedView>(name, (view) => found(view).isEmpty(), {
    ...ifDataIsKept,
    only,
    explain: (view) => [...found(view)].map(({ told }) => told),
  })
}

/** Describes a reply that the leader credited to the wrong incarnation of a server. */
function explainErasure(view: CombinedView, past: Past<CombinedView>): string[] {
  return view.ids.server.flatMap((id) => {
    const { incarnation, currentTerm } = view.stateOf(id)
    if (incarnation === 0 || !view.nodes.server.some(({ matchIndex }) => matchIndex.get(id, 0) > 0)) return []
    const erased = past.since((then) => then.stateOf(id).incarnation === incarnation)
    if (currentTerm > 0) return `${id} was erased ${past.at(erased)}.`
    return [
      `${id} was erased ${past.at(erased)} and has received nothing since, so the reply that was counted is from before that.`,
      'A leader never sends entries up to matchIndex again, so the server would reject its requests forever.',
    ]
  })
}

export const matchIndexIsOfThisIncarnation = raft.amend(raft.matchIndexIsTrue(reader), ifEntriesAreKept, explainErasure)

export const unlessDataIsLost = (property: Property<CombinedView>): Property<CombinedView> =>
  raft.amend(property, ifDataIsKept)

/** They assume majorities, memberships that take effect when appended, and this model's fields and messages. */
const lemmas: readonly Property<CombinedView>[] = [
  ofEachServer('committed entries survive any election', findElectableWithout, ifEntriesAreKept),
  ...[
    raft.appendOnly,
    raft.oneVote,
    raft.termMonotonic,
    raft.commitIndexMonotonic,
    raft.matchIndexMonotonic,
    raft.votesWereGranted(reader),
    raft.logTermsAreOrdered(reader),
  ].map(unlessDataIsLost),
  matchIndexIsOfThisIncarnation,
  ofEachServer('a leader has the votes of a quorum', findUnelectedLeader),
  ofEachServer('a leader commits an entry of its term that a quorum has', findUnbackedCommit, {
    only: (config) => !losesData(config),
  }),
  ofEachServer('only voters campaign', findCampaigningOutsider),
  membershipIsLatest,
  ofEachServer('a leader tracks the progress of its members', findUntrackedMember),
  ofEachServer('membership changes in safe steps', findUnsafeChange, { only: changesMembership }),
  ofEachServer('databases and snapshots match the committed entries', findWrongDatabase),
  forbidLapse('an active leader is not disrupted', 'disruption', ({ preVote, checkQuorum }) => preVote || checkQuorum),
  forbidLapse('an unopposed pre-vote leads to an election', 'preVote', ({ preVote }) => preVote),
  forbidLapse(
    'a server in an earlier term learns the current one',
    'term',
    ({ preVote, checkQuorum, terms }) => (preVote || checkQuorum) && terms > 1,
  ),
  forbidLapse('a new term begins without a vote', 'vote', ({ terms, elected }) => terms > (elected ? 1 : 0)),
  forbidLapse('without heartbeats, a new entry is sent at once', 'replication', ({ heartbeats }) => !heartbeats),
  forbidLapse('a leader passes a check exactly if a quorum replied', 'checkQuorum', ({ checkQuorum }) => checkQuorum),
  forbidLapse('leadership is handed to an up-to-date voter', 'transfer', (config) => asks(config, 'transfer')),
  forbidLapse(
    'a crash loses nothing that was treated as durable',
    'durability',
    ({ faults, sync }) => Boolean(faults.crash) || sync === 'background',
  ),
  forbidLapse('a request is neither dropped nor repeated', 'request', ({ clients }) => clients.flat().length > 0),
  forbidLapse('a request is refused only for cause', 'refusal', ({ clients }) => clients.flat().length > 0),
  forbidLapse('an erased server starts afresh', 'erasure', (config) => asks(config, 'reset')),
]

export const safetyLemmas = lemmas.map(lemma)
