/**
 * Raft with snapshots: servers apply entries to a database, save it, and discard the entries that it covers. Elections
 * and replication are those of `raft`.
 *
 * Source: Ongaro & Ousterhout, "In Search of an Understandable Consensus Algorithm (Extended Version)" (2014), section
 * 7; etcd, "v3.5 data inconsistency postmortem" (2022).
 * Faithful: each server compacts independently, and keeps the index and term of the last discarded entry;
 * InstallSnapshot for a follower that needs discarded entries; a follower that has the snapshot's last entry keeps its
 * log; committing, applying and saving are separate steps; a restart applies only entries after the saved consistent
 * index.
 * Left out: chunked snapshots; entries that etcd retains for slow followers; membership; heartbeats. Reads go through
 * the log.
 * Assumes: the same as `raft`; saving a database and installing a snapshot are atomic. With `elected`, runs start after
 * the first election.
 */

import type { List } from 'immutable'
import type { NodeId, OpId } from '../../kernel/index.js'
import type { Request } from '../raft/configs.js'
import { electionTimeout, requestVote, vote } from '../raft/election.js'
import {
  asRaft,
  DURABLE,
  electedSince,
  initialServer,
  inRaft,
  ledgerSince,
  raftContext,
  restarted,
  type Start,
  withElectionTimer,
} from '../raft/embedding.js'
import { isLate } from '../raft/late.js'
import { appended } from '../raft/leadership.js'
import { isUpToDate, type Log, NoOp, Read, Write } from '../raft/log.js'
import type { From, RequestVote } from '../raft/messages.js'
import { Committed } from '../raft/observers.js'
import { replicate } from '../raft/replication.js'
import { findUnknownNode, idsOf } from '../requests.js'
import { sequence } from '../sequence.js'
import { configs, fields } from './configs.js'
import { apply, load, saveDatabase, schedule } from './database.js'
import { append, hasAllOf, installSnapshot, onWholeLog } from './snapshots.js'
import { type Context, fail, next, paddedLog, protocol, Replica, role, type Step } from './state.js'

/** Runs after every event: updates the apply, save and election timers. */
const afterEvent = (step: Step, context: Context): Step =>
  withElectionTimer(
    sequence(step, (state) => schedule(state, context)),
    step.state.currentTerm < context.config.terms,
  )

function start(context: Context): Step {
  const { self, nodes, config } = context
  return afterEvent(next(Replica(initialServer(self, nodes.server, config).toObject())), context)
}

function invoked(state: Replica, request: Request & { id: OpId }, context: Context): Step {
  const [op, term] = [request.id, state.currentTerm]
  if (state.role !== 'leader') return next(state, fail(op, 'not the leader'))
  const entry = request.f === 'write' ? Write({ term, op, value: request.value }) : Read({ term, op })
  return onWholeLog(
    state.merge({ log: state.log.push(entry), unanswered: state.unanswered.add(op) }),
    context,
    replicate,
  )
}

function answerCandidate(state: Replica, request: From<RequestVote>, context: Context): Step {
  const compare = (_: Log, index: number, term: number) => isUpToDate(context.rules.comparedLog(state), index, term)
  return onWholeLog(state, context, (voter, raft) =>
    requestVote(voter, request, { ...raft, rules: { ...raft.rules, isUpToDate: compare } }),
  )
}

const withAfterEvent =
  <Event>(handle: (state: Replica, event: Event, context: Context) => Step) =>
  (state: Replica, event: Event, context: Context): Step =>
    afterEvent(handle(state, event, context), context)

const server = role({
  init: start,
  durable: [...DURABLE, 'compacted', 'saved'],
  obsolete: (state, message, { self, nodes }) =>
    message.type === 'installSnapshot'
      ? message.term < state.currentTerm
      : isLate(asRaft(state), message, raftContext(self, nodes.server)),
  invoke: { read: invoked, write: invoked },
  receive: {
    requestVote: withAfterEvent(answerCandidate),
    vote: withAfterEvent((state, reply, context) =>
      onWholeLog(state, context, (whole, raft) => vote(whole, reply, raft)),
    ),
    appendEntries: withAfterEvent(append),
    appended: withAfterEvent((state, reply, context) =>
      onWholeLog(state, context, (whole, raft) => appended(whole, reply, raft)),
    ),
    installSnapshot: withAfterEvent(installSnapshot),
  },
  timeout: {
    election: (state, context) => afterEvent(onWholeLog(state, context, electionTimeout), context),
    apply: (state, context) => afterEvent(apply(state), context),
    saveDatabase: (state, context) => afterEvent(saveDatabase(state, context), context),
  },
  recover: (state, context) => afterEvent(inRaft(load(state, state.saved), restarted), context),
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
  faults: ({ faults }) => faults,
  observers: { elected: electedSince, committed },
  simpler: { operations: 'optional', catalogueOnly: true },
})
