/** Lists what the server could do next with the sessions that have paused or wait for a lock. */
import type { ServerAction } from '../driver.js'
import type { Backend } from './backend.js'
import { unsupported } from './features.js'
import { blockersOf, edgesToHolders, nodesOnCycles } from './locks.js'
import type { PostgresSession } from './session.js'
import type { ErrorFields } from './wire.js'

/** The errors with which an action ends a wait, by the kind of action. */
export const WAIT_FAILURES: Readonly<Record<string, ErrorFields>> = {
  deadlock: { C: '40P01', M: 'deadlock detected' },
  lock: { C: '55P03', M: 'canceling statement due to lock timeout' },
  statement: { C: '57014', M: 'canceling statement due to statement timeout' },
}

export interface SessionWaits {
  /** The id of each is its kind, a space and the name of the session. */
  readonly actions: ServerAction[]
  /** The names of the sessions for which each blocked one waits. */
  readonly blockers: ReadonlyMap<PostgresSession, readonly string[]>
}

function timeoutOf(
  { name, state: { timeouts }, blockedAt }: PostgresSession,
  kinds = ['statement', 'lock'],
): ServerAction[] {
  const [kind] = kinds.filter((each) => timeouts[each]).sort((a, b) => timeouts[a]! - timeouts[b]!)
  if (kind === undefined) return []
  return [
    { id: `${kind} ${name}`, label: `${name} reaches its ${kind}_timeout`, dueMs: blockedAt.nowMs + timeouts[kind]! },
  ]
}

/** At a preemption point. A sleep ends like a timeout, unless `statement_timeout` is shorter. */
function continuationOf(session: PostgresSession, sleepMs: number | undefined): ServerAction[] {
  const { name, state, blockedAt } = session
  if (!sleepMs) return [{ id: `run ${name}`, label: `${name} continues` }]
  if (sleepMs >= (state.timeouts.statement || Infinity)) return timeoutOf(session, ['statement'])
  return [{ id: `run ${name}`, label: `${name} ends its sleep`, dueMs: blockedAt.nowMs + sleepMs }]
}

/** `sessions` must be sorted by name. */
export async function findWaits(monitor: Backend, sessions: readonly PostgresSession[]): Promise<SessionWaits> {
  const blocked = sessions.filter((session) => session.awaitsLock)
  const pids = blocked.map(({ backend }) => backend.pid)
  const edges = new Map((await blockersOf(monitor, pids)).map((blockers, i) => [pids[i]!, blockers]))
  const hasCycle = nodesOnCycles(edges).length > 0
  const victims = hasCycle ? nodesOnCycles(await edgesToHolders(monitor, edges)) : []
  if (hasCycle && victims.length === 0)
    throw unsupported('a deadlock that the server resolves by reordering a lock queue', 'take the locks in one order')
  const actions = sessions.flatMap((session): ServerAction[] => {
    const { name, pause, backend } = session
    const run = (verb: string) => [{ id: `run ${name}`, label: `${name} ${verb}` }]
    if (pause !== undefined) return run(pause === 'before-commit' ? 'commits' : 'continues')
    if (session.preemption !== undefined) return continuationOf(session, session.preemption.sleepMs)
    if (session.blocked === undefined) return []
    if (edges.get(backend.pid)!.length === 0) return run('wakes')
    const victim = { id: `deadlock ${name}`, label: `${name} is the deadlock victim` }
    return [...(victims.includes(backend.pid) ? [victim] : []), ...timeoutOf(session)]
  })
  const namesOf = (pid: number) =>
    sessions.filter(({ backend }) => edges.get(pid)!.includes(backend.pid)).map(({ name }) => name)
  return { actions, blockers: new Map(blocked.map((session) => [session, namesOf(session.backend.pid)])) }
}
