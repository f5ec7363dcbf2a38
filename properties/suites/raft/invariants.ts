/** The safety properties of `raft`: the shared ones, and those that need a fixed membership or its way of reading. */
import type { ViewOf } from '../../../kernel/index.js'
import type { raft, Server } from '../../../models/raft/index.js'
import { always, forEachNode, none } from '../../kinds/property.js'
import type { Property, PropertyOptions } from '../../kinds/property-types.js'
import { derivedFromHistory } from '../../oracles/derived.js'
import { lemma } from '../../oracles/lemma.js'
import { operationSpans } from '../../oracles/operations.js'
import { plainReader } from './reader.js'
import * as shared from './safety.js'
import { isAtLeastAsRecent, mayHaveVoted, nodeList, ofEachPair } from './safety.js'

export type RaftView = ViewOf<typeof raft>

/** The guarantees of figure 3, and the rules of figure 2 for each variable. They hold in every configuration. */
export const safety: readonly Property<RaftView>[] = [
  shared.electionSafety,
  lemma(shared.appendOnly),
  shared.logMatching(plainReader),
  shared.leaderCompleteness(plainReader),
  shared.stateMachineSafety(plainReader),
  lemma(shared.oneVote),
  lemma(shared.onMajority(plainReader)),
  lemma(shared.termMonotonic),
  lemma(shared.commitIndexMonotonic),
  lemma(shared.matchIndexMonotonic),
]

/** Until the term has a leader, both logs are as they were when the vote was cast. */
const votesGoToRecentLogs = ofEachPair<RaftView>(
  'a vote goes to a log that is up to date',
  plainReader,
  (server, voter, id, voterId, view) => {
    const { role, log, currentTerm: term } = server
    const hasVote = role === 'candidate' && voter.currentTerm === term && voter.votedFor === id
    if (!hasVote || isAtLeastAsRecent(log, voter.log) || view.observers.elected.has(term)) return undefined
    return `${voterId} voted for ${id} in term ${term}, although its own log is more up to date.`
  },
)

/** The leader's own vote is not checked here: `one vote per term` covers it. */
function findUnelectedLeader({ nodes, ids }: RaftView): string | undefined {
  for (const [i, { role, currentTerm: term }] of nodes.server.entries()) {
    if (role !== 'leader') continue
    const leader = ids.server[i]!
    const voters = ids.server.filter((_, j) => j === i || mayHaveVoted(nodes.server[j]!, leader, term))
    if (voters.length * 2 <= ids.server.length)
      return `${leader} leads term ${term}, but only ${nodeList(voters)} can have voted for it in that term, ${voters.length} of ${ids.server.length}.`
  }
  return undefined
}

export const leaderWasElected = always<RaftView>('a leader has the votes of a majority', none(findUnelectedLeader), {
  explain: (view) => findUnelectedLeader(view)!,
})

/** The number of entries that leaders before `term` have committed. */
const committedBefore = (term: number, { observers }: RaftView): number =>
  observers.ledger.committed.findLastIndex((committed) => committed.term < term) + 1

const findStaleRead = ({ reads, currentTerm }: Server, view: RaftView) =>
  reads.find(({ readIndex }) => readIndex !== null && readIndex < committedBefore(currentTerm, view))

export const readIndexIsCurrent = always<RaftView>(
  'a read index covers the commits of earlier terms',
  forEachNode<RaftView, 'server'>('server', (server, view) => findStaleRead(server, view) === undefined),
  {
    only: ({ reads }) => reads === 'read-index',
    explain: (view) => {
      const i = view.nodes.server.findIndex((server) => findStaleRead(server, view) !== undefined)
      const server = view.nodes.server[i]!
      return (
        `${view.ids.server[i]} will answer a read at index ${findStaleRead(server, view)!.readIndex}, ` +
        `but earlier leaders have committed up to ${committedBefore(server.currentTerm, view)}.`
      )
    },
  },
)

const keepsOldRead = ({ role, reads }: Server): boolean =>
  role !== 'leader' && reads.some(({ readIndex }) => readIndex !== null)

/** If the server led again, it could answer such a read before learning what its successor has committed. */
export const readIndexEndsWithLeadership = always<RaftView>(
  'a read index does not outlast its leadership',
  forEachNode<RaftView, 'server'>('server', (server) => !keepsOldRead(server)),
  {
    only: ({ reads }) => reads === 'read-index',
    explain: ({ nodes, ids }) =>
      `${ids.server[nodes.server.findIndex(keepsOldRead)]} is no longer the leader, and keeps the index of a pending read.`,
  },
)

/** Logs do not change before the first election, so they are still those that the pre-vote compared. */
function findHopelessCandidate({ nodes: { server: servers }, ids, observers }: RaftView): string | undefined {
  if (!observers.elected.isEmpty()) return undefined
  const canWin = ({ log }: Server): boolean =>
    servers.filter((other) => isAtLeastAsRecent(log, other.log)).length * 2 > servers.length
  const i = servers.findIndex((server) => server.role === 'candidate' && !canWin(server))
  return i < 0
    ? undefined
    : `${ids.server[i]} has begun term ${servers[i]!.currentTerm}, although its log is too old for a majority to grant it a pre-vote.`
}

export const preVoteStopsStaleLogs = always<RaftView>(
  'with pre-vote, a server that cannot win begins no term',
  none(findHopelessCandidate),
  { only: ({ preVote, logs }) => preVote && logs.length > 0, explain: (view) => findHopelessCandidate(view)! },
)

/**
 * The acknowledged writes that each need an entry of their own, by value. A design may acknowledge a write of the current value
 * without an entry, so only a write of another value in between separates two writes.
 */
const separateWrites = derivedFromHistory((history): ReadonlyMap<unknown, number> => {
  const writes = operationSpans({ history })
    .filter(({ f, isOk }) => f === 'write' && isOk)
    .sort((a, b) => a.end - b.end)
  const countSeparate = (value: unknown): number => {
    let [length, end] = [0, -1]
    for (const write of writes)
      if (write.begin > end && (write.value === value) === (length % 2 === 0)) [length, end] = [length + 1, write.end]
    return Math.ceil(length / 2)
  }
  return new Map(writes.map(({ value }) => [value, countSeparate(value)]))
})

function findUncommittedResult({ history, observers }: RaftView): string | undefined {
  const countCommitted = (value: unknown): number =>
    observers.ledger.committed.count(({ entry }) => entry.type === 'write' && entry.value === value)
  const response = history.find(
    ({ type, f, value }) => type === 'ok' && (f === 'write' || value !== null) && countCommitted(value) === 0,
  )
  if (response) return `A ${response.f} returned ${response.value}, but no write of that value is committed.`
  const repeated = [...separateWrites(history)].find(([value, writes]) => writes > 1 && countCommitted(value) < writes)
  return repeated && `A write of ${repeated[0]} was acknowledged, but only an earlier write of that value is committed.`
}

/** Linearizability notices an uncommitted result only if the entry is later overwritten, which takes another election. */
export const resultsAreCommitted = always<RaftView>(
  'a client sees only committed writes',
  none(findUncommittedResult),
  {
    only: ({ clients }) => clients.flat().some(({ f }) => f === 'write'),
    explain: (view) => findUncommittedResult(view)!,
  },
)

/** The invariants that hold in every configuration. */
export const invariants: readonly Property<RaftView>[] = [
  shared.matchIndexIsTrue(plainReader),
  shared.votesWereGranted(plainReader),
  votesGoToRecentLogs,
  leaderWasElected,
  shared.logTermsAreOrdered(plainReader),
]

/** The message by which the observer recognises each of these transitions. */
const MESSAGE_TYPES = { sender: 'appendEntries', preVote: 'preVoted', tally: 'vote', read: 'appended' }

/** Builds an invariant that no server takes a step which only its messages reveal. */
export const forbidStep = (
  name: string,
  what: keyof typeof MESSAGE_TYPES,
  options: PropertyOptions<RaftView> = {},
): Property<RaftView> =>
  Object.assign(shared.forbidTransition(name, what, options), { messageType: MESSAGE_TYPES[what] })
