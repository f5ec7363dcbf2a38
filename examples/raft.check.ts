/**
 * Raft in one file: election, replication, commit and recovery. The guide is docs/examples/raft.md.
 *
 * Source: Ongaro and Ousterhout, "In Search of an Understandable Consensus Algorithm" (extended version, 2014). The names
 * are those of its figure 2, and log indexes start at 1. Left out: periodic heartbeats, replies to requests of earlier
 * terms, the state machine, reads, snapshots and membership changes. The shipped model `raft-combined` has them.
 */
import type { Context, Faults, NodeId, OpId, ViewOf } from 'faultline'
import { always, everyStep, forEachNodeStep, neverDecreases, sometimes, suite, vocabulary } from 'faultline'
import { forEachPair, type Past } from 'faultline/properties'
import { List, Map, Record, Set } from 'immutable'

const Entry = Record({ term: 0, value: 0, request: '' as OpId })
type Log = List<ReturnType<typeof Entry>>
type Append = { prevLogIndex: number; prevLogTerm: number; entries: Log; leaderCommit: number }

interface Raft {
  role: 'server'
  message:
    | { type: 'requestVote'; term: number; lastLogIndex: number; lastLogTerm: number }
    | { type: 'voteGranted'; term: number }
    | ({ type: 'appendEntries'; term: number } & Append)
    | { type: 'appended'; term: number; matchIndex: number }
    | { type: 'rejected'; term: number; prevLogIndex: number }
  timer: 'election'
  operation: { f: 'write'; value: number }
  /** Each of `writers` gets one write from a client of its own. */
  config: { elections: number; writers: readonly NodeId[]; faults: Faults }
}
const { role, next, send, setTimer, cancelTimer, complete, fail, protocol } = vocabulary<Raft>()

const Server = Record({
  role: 'follower' as 'follower' | 'candidate' | 'leader',
  currentTerm: 0,
  votedFor: null as NodeId | null,
  log: List() as Log,
  commitIndex: 0,
  votes: Set<NodeId>(),
  nextIndex: Map<NodeId, number>(),
  matchIndex: Map<NodeId, number>(),
})
type Server = ReturnType<typeof Server>

const termAt = (log: Log, index: number): number => (index === 0 ? 0 : (log.get(index - 1)?.term ?? -1))
const peers = ({ nodes, self }: Context<Raft>) => nodes.server.filter((id) => id !== self)
const isMajority = (count: number, { nodes }: Context<Raft>): boolean => count > nodes.server.length / 2

function becomeFollower({ currentTerm, votedFor, log, commitIndex }: Server, term: number): Server {
  return Server({ currentTerm: term, votedFor: term > currentTerm ? null : votedFor, log, commitIndex })
}

function becomeLeader(state: Server, context: Context<Raft>) {
  const nextIndex = Map(peers(context).map((id) => [id, state.log.size + 1]))
  const leader = state.merge({ role: 'leader', votes: Set(), nextIndex })
  return next(leader, cancelTimer('election'), ...peers(context).map((to) => replicate(leader, to)))
}

function replicate({ currentTerm: term, log, commitIndex: leaderCommit, nextIndex }: Server, to: NodeId) {
  const prevLogIndex = nextIndex.get(to)! - 1
  const [prevLogTerm, entries] = [termAt(log, prevLogIndex), log.skip(prevLogIndex)]
  return send(to, { type: 'appendEntries', term, prevLogIndex, prevLogTerm, entries, leaderCommit })
}

/** Section 5.4.2: a leader counts replicas only for an entry of its own term. Earlier entries are committed with it. */
function advanceCommitIndex(state: Server, context: Context<Raft>) {
  const isReplicated = (index: number) => isMajority(1 + state.matchIndex.count((match) => match >= index), context)
  const last = state.log.findLastIndex((entry, i) => isReplicated(i + 1) && entry.term === state.currentTerm) + 1
  if (last <= state.commitIndex) return next(state)
  // The clients of earlier terms get no response, so their writes stay indeterminate.
  const own = state.log.slice(state.commitIndex, last).filter(({ term }) => term === state.currentTerm)
  return next(state.set('commitIndex', last), ...own.toArray().map(({ request }) => complete(request)))
}

const server = role({
  init: () => next(Server(), setTimer('election')),
  durable: ['currentTerm', 'votedFor', 'log'],
  recover: (state) => next(state, setTimer('election')),
  timeout: {
    election: (state, context) => {
      const [term, { log }, { self }] = [state.currentTerm + 1, state, context]
      const candidate = state.merge({ role: 'candidate', currentTerm: term, votedFor: self, votes: Set([self]) })
      const request = { type: 'requestVote', term, lastLogIndex: log.size, lastLogTerm: termAt(log, log.size) } as const
      return next(candidate, setTimer('election'), ...peers(context).map((to) => send(to, request)))
    },
  },
  invoke: {
    write: (state, { id, value }, context) => {
      if (state.role !== 'leader') return next(state, fail(id, 'not the leader'))
      const leader = state.set('log', state.log.push(Entry({ term: state.currentTerm, value, request: id })))
      return next(leader, ...peers(context).map((to) => replicate(leader, to)))
    },
  },
  receive: {
    requestVote: (before, { from, term, lastLogIndex, lastLogTerm }) => {
      if (term < before.currentTerm || (term === before.currentTerm && before.votedFor !== null)) return next(before)
      const state = becomeFollower(before, term)
      // Section 5.4.1: the candidate's log must be at least as up to date as the voter's.
      const ownTerm = termAt(state.log, state.log.size)
      const isUpToDate = lastLogTerm > ownTerm || (lastLogTerm === ownTerm && lastLogIndex >= state.log.size)
      if (!isUpToDate) return next(state, setTimer('election'))
      return next(state.set('votedFor', from), setTimer('election'), send(from, { type: 'voteGranted', term }))
    },
    voteGranted: (state, { from, term }, context) => {
      if (state.role !== 'candidate' || term !== state.currentTerm) return next(state)
      const votes = state.votes.add(from)
      return isMajority(votes.size, context) ? becomeLeader(state, context) : next(state.set('votes', votes))
    },
    appendEntries: (before, { from, term, prevLogIndex, prevLogTerm, entries, leaderCommit }) => {
      if (term < before.currentTerm) return next(before)
      const state = becomeFollower(before, term)
      if (termAt(state.log, prevLogIndex) !== prevLogTerm)
        return next(state, setTimer('election'), send(from, { type: 'rejected', term, prevLogIndex }))
      // A delayed message may hold a prefix of the log, so only a conflict removes entries.
      const isKnown = entries.every((entry, i) => termAt(state.log, prevLogIndex + i + 1) === entry.term)
      const log = isKnown ? state.log : state.log.take(prevLogIndex).concat(entries)
      const matchIndex = prevLogIndex + entries.size
      const commitIndex = Math.max(state.commitIndex, Math.min(leaderCommit, matchIndex))
      const reply = send(from, { type: 'appended', term, matchIndex })
      return next(state.merge({ log, commitIndex }), setTimer('election'), reply)
    },
    appended: (state, { from, term, matchIndex }, context) => {
      if (state.role !== 'leader' || term !== state.currentTerm) return next(state)
      if (matchIndex <= state.matchIndex.get(from, 0)) return next(state)
      const leader = state.setIn(['matchIndex', from], matchIndex).setIn(['nextIndex', from], matchIndex + 1)
      return advanceCommitIndex(leader, context)
    },
    rejected: (state, { from, term, prevLogIndex }) => {
      if (term !== state.currentTerm || state.nextIndex.get(from) !== prevLogIndex + 1) return next(state)
      const leader = state.setIn(['nextIndex', from], prevLogIndex)
      return next(leader, replicate(leader, from))
    },
  },
  // This only makes exhaustive searches smaller: see docs/guide/getting-a-proof.md.
  obsolete: (state, { type, term }) => term < state.currentTerm || (term === state.currentTerm && isDone(state, type)),
})

/** Whether the server ignores such a message for the rest of its term. */
function isDone({ role, votedFor }: Server, type: Raft['message']['type']): boolean {
  if (type === 'requestVote') return votedFor !== null
  return type === 'voteGranted' ? role !== 'candidate' : type !== 'appendEntries' && role === 'follower'
}

const raft = protocol({
  name: 'one-file-raft',
  roles: { server },
  cluster: () => ({ server: 3 }),
  configs: {
    'four-elections': { elections: 4, writers: ['server1', 'server2'], faults: {} },
    faults: { elections: 2, writers: ['server1', 'server1'], faults: { crash: 1, restart: 1, duplication: 1 } },
  },
  workload: ({ writers }) => writers.map((at, i) => [{ f: 'write', value: i + 1, at }]),
  faults: ({ faults }) => ({ unsent: 0, ...faults }), // for safety, a lost message is one that never arrives
  bounds: ({ elections }) => ({ timeout: elections }),
})

// The first five properties are those of the paper's figure 3.

type View = ViewOf<typeof raft>
const committed = ({ log, commitIndex }: Server): Log => log.take(commitIndex)
const isPrefix = (prefix: Log, log: Log): boolean => log.take(prefix.size).equals(prefix)
const eachPair = (holds: (a: Server, b: Server) => boolean) =>
  forEachPair<View, 'server'>('server', (a, b) => holds(a, b) && holds(b, a))
const eachStep = (holds: (before: Server, after: Server) => boolean) => forEachNodeStep<View, 'server'>('server', holds)

const lacksCommitted = (leader: Server, other: Server): boolean =>
  leader.role === 'leader' && leader.currentTerm >= other.currentTerm && !isPrefix(committed(other), leader.log)

function explainLack({ ids, stateOf }: View, past: Past<View>): string[] {
  const pairs = ids.server.flatMap((leader) => ids.server.map((other) => [leader, other] as const))
  const [leader, other] = pairs.find(([a, b]) => lacksCommitted(stateOf(a), stateOf(b)))!
  const i = committed(stateOf(other)).findIndex((entry, at) => !entry.equals(stateOf(leader).log.get(at)))
  const step = past.since((view) => view.stateOf(other).commitIndex > i)
  const [written, then] = [termAt(stateOf(other).log, i + 1), past.view(step).stateOf(other).currentTerm]
  return [
    `${leader} leads term ${stateOf(leader).currentTerm} without the committed entry ${i + 1}.`,
    `That entry is of term ${written}, and ${other} committed it in term ${then} ${past.at(step)}.`,
  ]
}

export const checks = suite(raft, [
  always<View>(
    'election safety',
    eachPair((a, b) => a.role !== 'leader' || b.role !== 'leader' || a.currentTerm !== b.currentTerm),
  ),
  everyStep<View>(
    'leader append-only',
    eachStep((before, after) => after.role !== 'leader' || isPrefix(before.log, after.log)),
  ),
  always<View>(
    'log matching',
    eachPair((a, b) =>
      a.log.every(({ term }, i) => termAt(b.log, i + 1) !== term || isPrefix(a.log.take(i + 1), b.log)),
    ),
  ),
  always<View>(
    'leader completeness',
    eachPair((leader, other) => !lacksCommitted(leader, other)),
    { explain: explainLack },
  ),
  always<View>(
    'state machine safety',
    eachPair((a, b) => a.commitIndex > b.commitIndex || isPrefix(committed(a), committed(b))),
  ),
  everyStep<View>('currentTerm never decreases', neverDecreases('server', 'currentTerm')),
  everyStep<View>(
    'one vote per term',
    eachStep((a, b) => a.currentTerm < b.currentTerm || a.votedFor === null || a.votedFor === b.votedFor),
  ),
  always<View>('an acknowledged write is on a majority', ({ nodes, history }) => {
    const holders = (value: unknown) => nodes.server.filter(({ log }) => log.some((entry) => entry.value === value))
    return history.every(({ type, value }) => type !== 'ok' || holders(value).length > nodes.server.length / 2)
  }),
  sometimes<View>(
    'both writes are acknowledged',
    ({ history }) => history.filter(({ type }) => type === 'ok').length === 2,
  ),
  sometimes<View>('a follower commits', ({ nodes }) =>
    nodes.server.some((s) => s.role !== 'leader' && s.commitIndex > 0),
  ),
])
