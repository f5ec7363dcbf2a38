/**
 * Invariants on which Raft's safety rests: what a server believes about the others is true. A wrong handler violates
 * them many steps before an entry is lost. Source: the meaning of each variable in Raft's figure 2, and the lemmas
 * on terms in appendix B of Ongaro's thesis (2014).
 *
 * They read no in-flight messages, because that would turn off the reduction of obsolete messages.
 */
import type { NodeId } from '../../kernel/index.js'
import type { Log, Server } from '../../models/raft/index.js'
import { always, forEachNode, forEachPair, none, type Property } from '../property.js'
import { indexedEntryText, nodeList, type RaftView } from './safety.js'

/** Whether `log` is at least as up to date as `other` (section 5.4.1). Independent of the model's own comparison. */
export const isAtLeastAsRecent = (log: Log, other: Log): boolean =>
  ((log.last()?.term ?? 0) - (other.last()?.term ?? 0) || log.size - other.size) >= 0

/** Whether `voter` has voted for `candidate` in `term`, as far as its state can tell: a later term erases the vote. */
export const mayHaveVoted = (
  voter: Pick<Server, 'currentTerm' | 'votedFor'>,
  candidate: NodeId,
  term: number,
): boolean => voter.currentTerm > term || (voter.currentTerm === term && voter.votedFor === candidate)

/** Describes what is false in the state of `server` about `other`, if anything. */
type FindFalseBelief = (
  server: Server,
  other: Server,
  id: NodeId,
  otherId: NodeId,
  view: RaftView,
) => string | undefined

/** Builds an invariant over ordered pairs of servers. */
function aboutOthers(name: string, find: FindFalseBelief): Property<RaftView> {
  const holds = forEachPair<RaftView, 'server'>(
    'server',
    (a, b, view, [first, second]) =>
      find(a, b, first, second, view) === undefined && find(b, a, second, first, view) === undefined,
  )
  return always<RaftView>(name, holds, {
    explain: (view) =>
      view.nodes.server.flatMap((server, i) =>
        view.nodes.server.flatMap((other, j) =>
          i === j ? [] : (find(server, other, view.ids.server[i]!, view.ids.server[j]!, view) ?? []),
        ),
      ),
  })
}

export const matchIndexIsTrue = aboutOthers(
  'matchIndex is true of the follower',
  (leader, follower, id, followerId) => {
    const { role, currentTerm: term, log } = leader
    const index = role === 'leader' ? leader.matchIndex.get(followerId, 0) : 0
    // A later leader may have replaced the follower's entries.
    if (index === 0 || follower.currentTerm > term) return undefined
    const entry = log.get(index - 1)
    const isStored = entry?.equals(follower.log.get(index - 1)) === true
    if (isStored && follower.currentTerm === term) return undefined
    const belief = `${id}, leader of term ${term}, counts ${followerId} as having its log up to index ${index}`
    if (entry === undefined) return `${belief}, but its own log ends at ${log.size}.`
    return isStored
      ? `${belief}. ${followerId} is still in term ${follower.currentTerm}, so it has acknowledged nothing to this leader, and another one may replace its entries.`
      : `${belief}, but ${followerId} does not have ${indexedEntryText(index, entry)}.`
  },
)

export const votesWereGranted = aboutOthers('a counted vote was granted in that term', (server, voter, id, voterId) => {
  const { role, votes, currentTerm: term } = server
  if (role !== 'candidate' || !votes.has(voterId) || mayHaveVoted(voter, id, term)) return undefined
  return `${id}, candidate in term ${term}, counts a vote from ${voterId}, which is in term ${voter.currentTerm} and has voted for ${voter.votedFor ?? 'nobody'}.`
})

/** Until the term has a leader, both logs are as they were when the vote was cast. */
const votesGoToRecentLogs = aboutOthers(
  'a vote goes to a log that is up to date',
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

const hasOrderedTerms = ({ log, currentTerm }: Server): boolean =>
  log.every(({ term }, i) => term >= 1 && term <= (log.get(i + 1)?.term ?? currentTerm))

export const logTermsAreOrdered = always<RaftView>(
  'terms in a log rise up to currentTerm',
  forEachNode<RaftView, 'server'>('server', hasOrderedTerms),
  {
    explain: ({ nodes, ids }) => {
      const i = nodes.server.findIndex((server) => !hasOrderedTerms(server))
      const { log, currentTerm } = nodes.server[i]!
      return `${ids.server[i]} is in term ${currentTerm}, and its entries have the terms ${log.map(({ term }) => term).join(', ')}.`
    },
  },
)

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

function findUncommittedResult({ history, observers }: RaftView): string | undefined {
  const isCommitted = (value: unknown): boolean =>
    observers.ledger.committed.some(({ entry }) => entry.type === 'write' && entry.value === value)
  const response = history.find(
    ({ type, f, value }) => type === 'ok' && (f === 'write' || value !== null) && !isCommitted(value),
  )
  return response && `A ${response.f} returned ${response.value}, but no write of that value is committed.`
}

/**
 * Linearizability notices an uncommitted result only if the entry is later overwritten, which takes another election.
 * This invariant takes its place in the configurations that are too small for that.
 */
export const resultsAreCommitted = always<RaftView>(
  'a client sees only committed writes',
  none(findUncommittedResult),
  {
    only: ({ servers, timeouts, clients }) =>
      servers === 2 && timeouts <= 2 && clients.flat().some(({ f }) => f === 'write'),
    explain: (view) => findUncommittedResult(view)!,
  },
)

/** The invariants that hold in every configuration. */
export const invariants = [
  matchIndexIsTrue,
  votesWereGranted,
  votesGoToRecentLogs,
  leaderWasElected,
  logTermsAreOrdered,
]
