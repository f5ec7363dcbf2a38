/** Support for protocols that extend Raft and reuse its handlers: `raft-membership` and `raft-snapshots`. */
import { List, Map, Set } from 'immutable'
import type { Faults, Field, NodeId, Transition } from '../../kernel/index.js'
import { type Config, threeNodes } from './configs.js'
import { NoOp } from './log.js'
import { Committed, elected, ledger } from './observers.js'
import { rules } from './rules.js'
import { type Context, cancelTimer, next, Server, type Step, setTimer } from './state.js'

/** Safety needs neither heartbeats nor refusals, and both multiply the states. */
const config: Config = { ...threeNodes, heartbeats: false, refusals: false }

/** Builds the context for Raft's handlers in a cluster of the given servers. */
export const raftContext = (self: NodeId, servers: readonly NodeId[]): Context => ({
  self,
  nodes: { server: servers, clerk: [] },
  config,
  rules,
  now: 0,
})

/** A server record with extra fields. Raft's handlers only use `set` and `merge`, which preserve them. */
type Extended = { toObject(): ReturnType<Server['toObject']> }
export const asRaft = (state: Extended): Server => state as Server
export const inRaft = <S extends Extended>(state: S, handle: (server: Server) => Step): Transition<S> =>
  handle(asRaft(state)) as unknown as Transition<S>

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

export const faultsField: Field<Faults> = {
  about: 'fault budgets',
  budgets: { crash: 2, restart: 2, loss: 2, duplication: 2, partition: 1, heal: 1, pause: 1, resume: 1 },
}

export interface Start {
  /** Whether runs start after the first election, which removes a common prefix from all counterexamples. */
  elected: boolean
}

export const electedField: Field<boolean> = {
  about: 'whether runs start with server1 as leader of term 1, its no-op on every member and no message in flight',
  values: [false, true],
}

const FIRST = 'server1'
const FIRST_ENTRY = NoOp({ term: 1 })

/** Initial server state. With `elected`, the state after server1 times out and all messages are delivered. */
export function initialServer(self: NodeId, members: readonly NodeId[], start: Start): Server {
  if (!start.elected || !members.includes(self)) return Server()
  const follower = Server({ currentTerm: 1, votedFor: FIRST, log: List([FIRST_ENTRY]) })
  if (self !== FIRST) return follower
  const forEachPeer = (index: number) => Map(members.slice(1).map((peer) => [peer, index]))
  return follower.merge({ role: 'leader', commitIndex: 1, nextIndex: forEachPeer(2), matchIndex: forEachPeer(1) })
}

/** A crash resets other fields to the initial state, where server1 may lead, so `role` is kept until `restarted`. */
export const DURABLE = ['currentTerm', 'votedFor', 'log', 'role'] as const

export const restarted = (server: Server): Step =>
  next(server.merge({ role: 'follower', nextIndex: Map(), matchIndex: Map() }))

/** Raft's observers, initialized with the outcome of the first election. */
export const electedSince = {
  ...elected,
  init: (start: Start) => (start.elected ? elected.init().set(1, Map([[FIRST, Set([FIRST])]])) : elected.init()),
}
export const ledgerSince = {
  ...ledger,
  init: (start: Start) =>
    ledger.init().set('committed', List(start.elected ? [Committed({ entry: FIRST_ENTRY, term: 1, by: FIRST })] : [])),
}
