/**
 * Raft with snapshots: servers apply entries to a database, save it, and discard the entries that it covers. Elections
 * and replication are those of the core.
 *
 * Source: Ongaro & Ousterhout, "In Search of an Understandable Consensus Algorithm (Extended Version)" (2014), section
 * 7; etcd, "v3.5 data inconsistency postmortem" (2022).
 * Faithful: each server compacts independently, and keeps the index and term of the last discarded entry;
 * InstallSnapshot for a follower that needs discarded entries, and then the entries after it; a follower that has the
 * snapshot's last entry keeps its log; committing, applying and saving are separate steps; a restart applies only
 * entries after the saved consistent index.
 * For omissions and differences from the source, see `faultline list raft-snapshots --verbose`.
 * Assumes: the same as `raft`; saving a database and installing a snapshot are atomic. With `elected`, runs start after
 * the first election.
 */
import type { List } from 'immutable'
import type { NodeId, OpId } from '../../kernel/index.js'
import { asRestarted, clusterRules, fixedCluster, updateElectionTimer } from '../raft/cluster.js'
import type { Request } from '../raft/configs.js'
import { requestVote, startElection, vote } from '../raft/core/election.js'
import { lastIndex, NoOp, Read, Write } from '../raft/core/log.js'
import { type Appended, type From, isLate, type RequestVote } from '../raft/core/messages.js'
import { Committed, electedSince, ledgerSince } from '../raft/core/observers.js'
import { appendEntries, appended, replicate, replicateTo } from '../raft/core/replication.js'
import { apply, hasAllOf, installSnapshot, load, needsSnapshot, save, snapshotOf } from '../raft/core/snapshots.js'
import { type Core, DURABLE, initialFields, type Start } from '../raft/core/state.js'
import { findUnknownNode, idsOf } from '../shared/requests.js'
import { sequence } from '../shared/sequence.js'
import { configs, fields } from './configs.js'
import {
  type Context,
  cancelTimer,
  fail,
  next,
  paddedLog,
  protocol,
  Replica,
  role,
  type Step,
  send,
  setTimer,
} from './state.js'

export const coreOf = ({ self, nodes }: Context): Core<Replica> => ({
  ...fixedCluster(self, nodes.server),
  replicateTo: (leader, follower) => (needsSnapshot(leader, follower) ? send(follower, snapshotOf(leader)) : undefined),
})

/** Schedules applying and saving, which run concurrently with Raft and with each other. */
export function schedule(state: Replica, { config }: Context): Step {
  const isBehind = state.lastApplied < state.commitIndex
  const movesEarly = isBehind && config.consistentIndex === 'before-apply'
  const database = movesEarly ? state.database.set('consistentIndex', state.lastApplied + 1) : state.database
  return next(
    state.set('database', database),
    isBehind ? setTimer('apply') : cancelTimer('apply'),
    database.equals(state.saved) ? cancelTimer('saveDatabase') : setTimer('saveDatabase'),
  )
}

/** Runs after every event: updates the apply, save and election timers. */
const afterEvent = (step: Step, context: Context): Step =>
  updateElectionTimer(
    sequence(step, (state) => schedule(state, context)),
    step.state.currentTerm < context.config.terms,
  )

const onMessage =
  <Message>(handle: (state: Replica, message: Message, core: Core<Replica>, context: Context) => Step) =>
  (state: Replica, message: Message, context: Context): Step =>
    afterEvent(handle(state, message, coreOf(context), context), context)

function invoked(state: Replica, request: Request & { id: OpId }, context: Context): Step {
  const [op, term] = [request.id, state.currentTerm]
  if (state.role !== 'leader') return next(state, fail(op, 'not the leader'))
  const entry = request.f === 'write' ? Write({ term, op, value: request.value }) : Read({ term, op })
  return replicate(state.merge({ log: state.log.push(entry), unanswered: state.unanswered.add(op) }), coreOf(context))
}

function answerCandidate(state: Replica, request: From<RequestVote>, core: Core<Replica>, { rules }: Context): Step {
  const isUpToDate = (_: unknown, index: number, term: number) =>
    clusterRules.isUpToDate(rules.comparedLog(state), index, term)
  return requestVote(state, request, { ...core, rules: { ...core.rules, isUpToDate } })
}

/**
 * A snapshot ends at the saved database, and there are no heartbeats to carry the entries after it. So when a follower that needed one
 * has advanced, the leader sends what it still lacks.
 */
function onAppended(state: Replica, reply: From<Appended>, core: Core<Replica>): Step {
  const { from } = reply
  return sequence(appended(state, reply, core), (leader) => {
    const matched = leader.matchIndex.get(from, 0)
    const isCatchingUp = needsSnapshot(state, from) && matched > state.matchIndex.get(from, 0)
    return isCatchingUp && matched < lastIndex(leader) ? next(leader, replicateTo(leader, from, core)) : next(leader)
  })
}

const server = role({
  init: (context: Context) =>
    afterEvent(next(Replica(initialFields(context.self, context.nodes.server, context.config))), context),
  durable: [...DURABLE, 'compacted', 'saved'],
  obsolete: (state, message, context) =>
    message.type === 'installSnapshot' ? message.term < state.currentTerm : isLate(state, message, coreOf(context)),
  invoke: { read: invoked, write: invoked },
  receive: {
    requestVote: onMessage(answerCandidate),
    vote: onMessage((state, reply, core) => vote(state, reply, core)),
    appendEntries: onMessage(appendEntries),
    appended: onMessage(onAppended),
    installSnapshot: onMessage((state, snapshot, core, { rules }) =>
      installSnapshot(state, snapshot, core, rules.hasAllOf),
    ),
  },
  timeout: {
    election: (state, context) => afterEvent(startElection(state, coreOf(context)), context),
    apply: (state, context) => afterEvent(apply(state), context),
    // etcd's periodic commit.
    saveDatabase: (state, context) => afterEvent(save(state, context.config.snapshotCount), context),
  },
  recover: (state, context) => afterEvent(next(asRestarted(load(state, state.saved))), context),
})

/** Every entry ever committed. After compaction, no server has this history. */
const committed = {
  init: (start: Start): List<Committed> => ledgerSince.init(start).committed,
  observe: (known: List<Committed>, { node, after }: { node: NodeId; after: Replica }): List<Committed> => {
    if (after.commitIndex <= known.size) return known
    const { compacted, log, commitIndex } = after
    // If an entry was discarded before it was seen committed, a placeholder keeps the others at their indices.
    const unseen = Array.from({ length: compacted.index - known.size }, () => NoOp({ term: compacted.term }))
    const entries = [...unseen, ...log.skip(Math.max(0, known.size - compacted.index))].slice(
      0,
      commitIndex - known.size,
    )
    return known.concat(entries.map((entry) => Committed({ entry, term: after.currentTerm, by: node })))
  },
}

export const raftSnapshots = protocol({
  name: 'raft-snapshots',
  source:
    'Ongaro & Ousterhout, "In Search of an Understandable Consensus Algorithm (Extended Version)" (2014), section 7; ' +
    'etcd, "v3.5 data inconsistency postmortem" (2022)',
  roles: { server },
  rules: { comparedLog: paddedLog, hasAllOf },
  cluster: ({ servers }) => ({ server: servers }),
  configs,
  fields,
  conflict: ({ servers, clients }) => findUnknownNode(clients, idsOf('server', servers)),
  workload: ({ clients }) => clients,
  // As in `raft`: safety never rests on a message arriving, so the fault would only make the long proofs larger.
  faults: ({ faults }) => ({ unsent: 0, ...faults }),
  observers: { elected: electedSince, committed },
  simpler: { operations: 'optional', listedOnly: true },
})
