/** The core's functions with the `raft` model's context as argument, for the authors of variants. */
import type { RecordOf } from 'immutable'
import type { NodeId, OpId, Transition } from '../../kernel/index.js'
import { asRestarted } from './cluster.js'
import * as election from './core/election.js'
import * as logs from './core/log.js'
import type * as messages from './core/messages.js'
import * as replication from './core/replication.js'
import * as core from './core/state.js'
import * as register from './register.js'
import { coreOf } from './server.js'
import { type Context, cancelTimer, next, type Server, type Step, type send, setTimer } from './state.js'

type Log = logs.Log
type Received<Type> = messages.From<Extract<messages.Message, { type: Type }>>
type Effect = ReturnType<typeof send>

export const lastIndex = (log: Log): number => logs.lastIndex({ log })

/** Adopts a higher term and steps down to follower. */
export const observeTerm = (state: Server, term: number, context: Context): Step =>
  core.observeTerm(state, term, coreOf(context))
/** Steps down. Pending reads fail; logged commands stay pending, as they may still commit. */
export const becomeFollower = (state: Server, term: number, context: Context): Step =>
  core.becomeFollower(state, term, coreOf(context))
/** Counts a vote. A candidate becomes leader once it has a majority. */
export const vote = (state: Server, reply: Received<'vote'>, context: Context): Step =>
  election.vote(state, reply, coreOf(context))
/** Handles a pre-vote request. */
export const preVote = (state: Server, request: Received<'preVote'>, context: Context): Step =>
  election.preVote(state, request, coreOf(context))
/** Initializes each follower's nextIndex and matchIndex, and contacts the followers. */
export const becomeLeader = (state: Server, context: Context): Step => election.lead(state, coreOf(context))
/** Appends a command to the leader's log and starts replication. */
export const submit = (state: Server, op: OpId, client: NodeId, entry: logs.Entry, context: Context): Step =>
  register.submit(state, op, client, entry, coreOf(context))
/** Sends AppendEntries to every follower. */
export const replicate = (state: Server, context: Context, confirms: OpId[] = []): Step =>
  replication.replicate(state, coreOf(context, confirms))
/** Commits the highest entry stored on a majority, provided that it is from the leader's current term. */
export const advanceCommitIndex = (state: Server, context: Context): Step =>
  replication.advanceCommitIndex(state, coreOf(context))
/** Applies entries to the state machine and responds to the clients waiting for them. */
export const applyUpTo = (state: Server, commitIndex: number, { self, nodes, rules }: Context): Step =>
  register.registerCluster(self, nodes.server, rules).commit(state, commitIndex)
/** Returns a command's result to a direct client or a clerk. */
export const answer: (op: OpId, client: NodeId, value: number | null, context: Context) => Effect = register.answer
/** Makes a restarted server a follower. */
export const restarted = (server: Server): Step => next(asRestarted(server))

/** A server record with extra fields. Raft's handlers only use `set` and `merge`, which preserve them. */
type Extended = { toObject(): ReturnType<Server['toObject']> }
const asRaft = (state: Extended): Server => state as Server

/** Runs a handler of `raft` on a record with extra fields. Its `log` is taken for the whole log, so an offset is hidden. */
export function inRaft<S extends Extended>(state: S, handle: (server: Server) => Step): Transition<S> {
  if (logs.offsetOf(asRaft(state)) === 0) return handle(asRaft(state)) as unknown as Transition<S>
  const record = state as unknown as RecordOf<{ compacted: unknown }>
  const { state: after, effects } = handle(record.delete('compacted') as unknown as Server)
  return next((after as unknown as typeof record).set('compacted', record.compacted) as unknown as S, ...effects)
}

/** Overrides Raft's timer effects: heartbeats are disabled, and only eligible non-leaders get an election timer. */
export function withElectionTimer<S extends Extended>(
  { state, effects }: Transition<S>,
  mayStand: boolean,
): Transition<S> {
  const others = effects.filter(
    (each) => !('timer' in each && (each.timer === 'election' || each.timer === 'heartbeat')),
  )
  const isSet = mayStand && asRaft(state).role !== 'leader'
  return next(state, ...others, isSet ? setTimer('election') : cancelTimer('election'))
}
