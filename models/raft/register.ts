/** The core with a register as its state machine, which applies entries as they commit. Source: Raft, section 8. */
import type { NodeId, OpId, Transition } from '../../kernel/index.js'
import { sequence } from '../shared/sequence.js'
import { type ClusterRules, clusterRules, fixedCluster } from './cluster.js'
import { type Entry, entryAt, type Log, Write } from './core/log.js'
import { advanceCommitIndex, replicate } from './core/replication.js'
import { type Core, complete, type Effect, fail, next, type RaftState, send } from './core/state.js'

export interface RegisterRules<S> extends ClusterRules<S> {
  /** Whether the command at `index` is a duplicate, which must not be applied again (thesis, section 6.3). */
  isRepeated: (log: Log, index: number) => boolean
}

export const registerRules: RegisterRules<RaftState> = { ...clusterRules, isRepeated }

/** Whether the entry duplicates an earlier command, as after a client retry. */
export function isRepeated(log: Log, index: number): boolean {
  const entry = entryAt({ log }, index)
  if (entry === undefined || entry.type === 'no-op') return false
  const first = log.findIndex((earlier) => earlier.type !== 'no-op' && earlier.op === entry.op)
  return first + 1 < index
}

/** The register's value after the entries up to `index`. It follows from the log, so it is not stored. */
export function registerAt(log: Log, index: number, isRepeated: (log: Log, index: number) => boolean): number | null {
  for (let at = index; at > 0; at--) {
    const entry = log.get(at - 1)
    if (entry?.type === 'write' && !isRepeated(log, at)) return entry.value
  }
  return null
}

/** Returns a command's result to a direct client, which `self` stands for, or to a clerk. */
export const answer = (op: OpId, client: NodeId, value: number | null, { self }: { readonly self: NodeId }): Effect =>
  client === self ? complete(op, value) : send(client, { type: 'response', op, value })

/** A fixed cluster whose servers apply entries, and respond to the clients waiting for them, as they commit. */
export function registerCluster<S extends RaftState>(
  self: NodeId,
  servers: readonly NodeId[],
  rules: RegisterRules<S> = registerRules,
): Core<S> & Required<Pick<Core<S>, 'commit'>> {
  function commit(state: S, commitIndex: number): Transition<S> {
    const { log, waiting } = state
    const due = log.toArray().flatMap((entry, position) => {
      if (position < state.commitIndex || position >= commitIndex || entry.type === 'no-op') return []
      const client = waiting.get(entry.op)
      if (client === undefined) return []
      const value = entry.type === 'write' ? entry.value : registerAt(log, position + 1, rules.isRepeated)
      return [{ op: entry.op, response: answer(entry.op, client, value, { self }) }]
    })
    const applied = state.merge({ commitIndex, waiting: waiting.deleteAll(due.map(({ op }) => op)) })
    return next(applied, ...due.map(({ response }) => response))
  }
  return { commit, ...fixedCluster(self, servers, rules) }
}

/** Appends a command to the leader's log and starts replication. The response is sent when the entry is applied. */
export function submit<S extends RaftState>(
  state: S,
  op: OpId,
  client: NodeId,
  entry: Entry,
  core: Core<S>,
): Transition<S> {
  const leader = state.merge({ log: state.log.push(entry), waiting: state.waiting.set(op, client) })
  return sequence(advanceCommitIndex(leader, core), (committed) => replicate(committed, core))
}

/** Handles a direct client's write. A non-leader fails it immediately, with no effect. */
export const acceptWrite = <S extends RaftState>(
  state: S,
  { id, value }: { id: OpId; value: number },
  core: Core<S>,
): Transition<S> =>
  state.role === 'leader'
    ? submit(state, id, core.self, Write({ term: state.currentTerm, value, op: id }), core)
    : next(state, fail(id, 'not the leader'))
