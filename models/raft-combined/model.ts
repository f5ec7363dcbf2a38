/**
 * Raft with the extensions that implementations combine: snapshots, membership changes, learners, leadership transfer,
 * CheckQuorum, pre-vote, deferred syncs, and servers that rejoin empty. A configuration selects any of them.
 * Elections and replication are the handlers of `raft`; the database and compaction are those of `raft-snapshots`.
 *
 * Source: Ongaro, "Consensus: Bridging Theory and Practice" (2014), sections 3.8, 3.10, 5.1, 6.2, 9.6 and 10.2.1, and
 * chapter 4; raft.go of etcd-io/raft, for how CheckQuorum, pre-vote and transfers interact.
 * Faithful: a membership takes effect when appended; single-server changes or joint consensus, each only after a commit
 * in the leader's term; a learner is promoted once it has caught up; a removed leader leads until its removal commits;
 * a snapshot carries its membership; with CheckQuorum, a leader without replies from a quorum steps down, and servers
 * that hear a leader ignore candidates, except the target of a transfer; a leader may write to its disk in parallel
 * with replicating; an erased server rejoins under a new identity.
 * Left out: changes that take effect when applied, as in etcd; ReadIndex, leases and client retries (see `raft` and
 * `raft-lease`), so reads go through the log; chunked snapshots, and entries retained behind a snapshot; demotion of a
 * voter; flow control; torn or corrupt writes. Applying an entry is not a separate step (see `raft-snapshots`).
 * Assumes: any timer may fire at any time; a sync writes all durable fields atomically; a request waits at its server
 * until that is the leader; heartbeats pause while every member is up to date. With `elected`, runs start after the
 * first election, and the fault `wipe` returns a disk to that state.
 */
import { Set } from 'immutable'
import { preVote, preVoted, vote } from '../raft/election.js'
import { asRaft, electedSince, initialServer, raftContext } from '../raft/embedding.js'
import { isLate } from '../raft/late.js'
import type { From } from '../raft/messages.js'
import { load } from '../raft-snapshots/database.js'
import { sequence } from '../sequence.js'
import { asServer, protectsLeader, replicaOf, withFields } from './adapters.js'
import { mayChangeMembership } from './changes.js'
import { configs } from './configs.js'
import { onElectionTimeout, onRequestVote, onTimeoutNow } from './election.js'
import { conflict, fields, mayForget } from './fields.js'
import { lapses } from './lapses.js'
import { checkQuorum, heartbeat } from './leadership.js'
import { ledger, misdeeds } from './observers.js'
import { onAppendEntries, onAppended, onSnapshot, takeSnapshot } from './replication.js'
import { emptyPeer, enqueue, reset } from './requests.js'
import { isMember, isQuorum } from './roster.js'
import { afterEvent } from './settle.js'
import {
  type Context,
  latestMembership,
  type Message,
  next,
  Peer,
  protocol,
  type Reply,
  role,
  type Step,
} from './state.js'
import { DURABLE, flush } from './storage.js'
import { type Timer, timersOf } from './timers.js'
import { abortTransfer } from './transfer.js'

type Handler<Event> = (state: Peer, event: Event, context: Context) => Step

const onEvent =
  <Event>(handle: Handler<Event>): Handler<Event> =>
  (state, event, context) =>
    afterEvent(state, timersOf(state, context), handle(state, event, context), context)

/** A timer that has no work is ignored, so a variant need not cancel any. */
const onTimer =
  (timer: Timer, handle: (state: Peer, context: Context) => Step) =>
  (state: Peer, context: Context): Step => {
    const timers = timersOf(state, context)
    if (!timers.includes(timer)) return next(state)
    const others = timers.filter((each) => each !== timer)
    return afterEvent(state, others, handle(state, context), context)
  }

/** Handles a request, and addresses the reply to the incarnation that sent it. */
const onRequest = <M extends From<Message>>(replyType: Reply['type'], handle: Handler<M>): Handler<M> =>
  onEvent((state, request, context) => {
    const { state: after, effects } = handle(state, request, context)
    const requester = request.incarnation
    return next(after, ...(requester === undefined ? effects : effects.map(withFields(replyType, { requester }))))
  })

/** Ignores a reply from a non-member, and one to an earlier incarnation of this server. */
const onReply = <M extends From<Reply>>(handle: Handler<M>): Handler<M> =>
  onEvent((state, reply, context) =>
    context.rules.isFromMember(state, reply) && (reply.requester ?? 0) === state.incarnation
      ? forgetEarlierLeader(state, handle(state, reply, context))
      : next(state),
  )

/** A later term has no known leader yet. */
const forgetEarlierLeader = (before: Peer, step: Step): Step =>
  sequence(step, (state) => next(state.currentTerm > before.currentTerm ? state.set('hearsLeader', false) : state))

function start(context: Context): Step {
  const { self, nodes, config } = context
  const members = nodes.server.slice(0, config.members)
  const server = emptyPeer(context).merge(initialServer(self, members, config).toObject())
  const leads = server.role === 'leader'
  const state = server.merge({
    hearsLeader: server.currentTerm > 0 && !leads && protectsLeader(config),
    active: Set(config.checkQuorum ? server.matchIndex.keys() : []),
  })
  return afterEvent(state, [], next(state), context)
}

/** Rebuilds the server from its durable fields. They are synced first, because a crash need not have lost power. */
function recover(crashed: Peer, context: Context): Step {
  const { currentTerm, votedFor, log, compacted, saved, snapshotMembership, incarnation } = crashed
  const stored = Peer({ currentTerm, votedFor, log, compacted, snapshotMembership, incarnation })
  const state = stored.merge(load(replicaOf(stored), saved).toObject()).set('membership', latestMembership(stored))
  return afterEvent(state, [], flush(state), context)
}

function isObsolete(state: Peer, message: From<Message>, { self, nodes, config }: Context): boolean {
  if (mayForget(config)) return false
  const refusals = protectsLeader(config)
  if (message.type === 'timeoutNow') return message.term < state.currentTerm
  if (message.type === 'installSnapshot') return !refusals && message.term < state.currentTerm
  const raft = raftContext(self, nodes.server)
  return isLate(asRaft(state), message, { ...raft, config: { ...raft.config, refusals } })
}

const request = onEvent(enqueue)

const server = role({
  init: start,
  durable: DURABLE,
  buffered: true,
  obsolete: isObsolete,
  invoke: {
    read: request,
    write: request,
    add: request,
    addLearner: request,
    remove: request,
    reconfigure: request,
    rejoin: request,
    transfer: request,
    reset: onEvent(reset),
  },
  receive: {
    requestVote: onRequest('vote', (state, message, context) =>
      forgetEarlierLeader(state, onRequestVote(state, message, context)),
    ),
    vote: onReply((state, reply, context) => asServer(state, context, (whole, raft) => vote(whole, reply, raft))),
    preVote: onRequest('preVoted', (state, message, context) =>
      asServer(state, context, (whole, raft) => preVote(whole, message, raft)),
    ),
    preVoted: onReply((state, reply, context) =>
      asServer(state, context, (whole, raft) => preVoted(whole, reply, raft)),
    ),
    appendEntries: onRequest('appended', onAppendEntries),
    installSnapshot: onRequest('appended', onSnapshot),
    appended: onReply(onAppended),
    timeoutNow: onEvent(onTimeoutNow),
  },
  timeout: {
    election: onTimer('election', onElectionTimeout),
    heartbeat: onTimer('heartbeat', heartbeat),
    checkQuorum: onTimer('checkQuorum', checkQuorum),
    abortTransfer: onTimer('abortTransfer', abortTransfer),
    snapshot: onTimer('snapshot', takeSnapshot),
    sync: onTimer('sync', flush),
  },
  recover,
})

export const raftCombined = protocol({
  name: 'raft-combined',
  source: 'Ongaro, "Consensus: Bridging Theory and Practice" (2014), chapters 3 to 6, 9 and 10; etcd-io/raft',
  roles: { server },
  rules: {
    isQuorum,
    mayChangeMembership,
    membershipAfterSnapshot: (_, { membership }) => membership,
    isFromMember: ({ membership }, { from, incarnation = 0 }) =>
      isMember(membership, from) && membership.incarnations.get(from, 0) === incarnation,
  },
  cluster: ({ servers }) => ({ server: servers }),
  configs,
  fields,
  conflict,
  workload: ({ clients }) => clients,
  faults: ({ faults }) => faults,
  bounds: ({ timeouts }) => ({ timeout: timeouts }),
  observers: { elected: electedSince, ledger, misdeeds, lapses },
  simpler: { operations: 'optional', catalogueOnly: true },
})
