/** Asks the server who waits for whom. */
import { ServerRefusal } from '../driver.js'
import type { Backend, CompletionTest } from './backend.js'
import { unsupported } from './features.js'
import type { Frame } from './wire.js'

const POLL_MS_MAX = 64
/** A process that has been woken still shows its wait until it has run. */
const WAKE_UP_MS_MAX = 3_000
const STATEMENT_MS_MAX = 120_000

const parsePids = (array: string | null | undefined): number[] => [...new Set(array?.match(/\d+/g)?.map(Number))]

/** For each process, those that hold or precede it for the lock that it awaits. */
export async function blockersOf(monitor: Backend, pids: readonly number[]): Promise<number[][]> {
  if (pids.length === 0) return []
  const rows = await monitor.query(
    'select pg_blocking_pids(pid) || pg_safe_snapshot_blocking_pids(pid) from unnest($1::int[]) as pid',
    `{${pids}}`,
  )
  return rows.map(([blockers]) => parsePids(blockers))
}

/** `pg_safe_snapshot_blocking_pids` can miss a wait if the backend has recently committed a serializable transaction. */
async function expectNoSnapshotWait(monitor: Backend, pid: number): Promise<void> {
  const [activity] = await monitor.query('select wait_event from pg_stat_get_activity($1)', String(pid))
  if (activity?.[0] !== 'SafeSnapshot') return
  throw unsupported(
    'a DEFERRABLE transaction that waits on a connection which has just run a serializable one',
    'the server does not report what it waits for; give such transactions a pool of their own',
  )
}

/**
 * Resolves with the reply, or with `undefined` once the backend waits for a lock.
 * @param mayBlock whether to ask early; it affects only the speed
 */
export async function replyUnlessBlocked(
  monitor: Backend,
  backend: Backend,
  isComplete: CompletionTest,
  mayBlock: boolean,
): Promise<Frame[] | undefined> {
  let waitedMs = 0
  for (
    let pollMs = mayBlock ? 1 : POLL_MS_MAX;
    waitedMs < STATEMENT_MS_MAX;
    pollMs = Math.min(2 * pollMs, POLL_MS_MAX)
  ) {
    const frames = await backend.poll(isComplete, pollMs)
    if (frames !== undefined) return frames
    const blockers = (await blockersOf(monitor, [backend.pid]))[0]!
    // A backend that waits for the monitor is at a gate, and its notice is on the way.
    if (blockers.length > 0 && !blockers.includes(monitor.pid)) return undefined
    waitedMs += pollMs
    if (waitedMs > WAKE_UP_MS_MAX) await expectNoSnapshotWait(monitor, backend.pid)
  }
  throw new ServerRefusal(`a statement still runs after ${STATEMENT_MS_MAX / 1000} s, and does not wait for a lock`)
}

/** Whether the commit of the process's transaction could be noticed by others. */
export async function holdsWriteLocks(monitor: Backend, pid: number): Promise<boolean> {
  const holders = await monitor.query(
    `select pid from pg_lock_status() where locktype <> 'virtualxid' and mode not in ('AccessShareLock', 'RowShareLock', 'RowExclusiveLock', 'SIReadLock')`,
  )
  return holders.some(([holder]) => Number(holder) === pid)
}

export function nodesOnCycles(edges: ReadonlyMap<number, readonly number[]>): number[] {
  return [...edges.keys()].filter((start) => {
    const reached = new Set(edges.get(start))
    for (const node of reached) for (const next of edges.get(node) ?? []) reached.add(next)
    return reached.has(start)
  })
}

/** Keeps the edges to processes that hold the awaited lock. The server resolves other cycles by reordering its queues. */
export async function edgesToHolders(
  monitor: Backend,
  edges: ReadonlyMap<number, readonly number[]>,
): Promise<Map<number, number[]>> {
  const tag =
    'row(locktype, database, relation, page, tuple, virtualxid, transactionid, classid, objid, objsubid)::text'
  const pairs = await monitor.query(
    `with locks as (select pid, granted, ${tag} as tag from pg_lock_status() where mode <> 'SIReadLock')
     select waiter.pid, holder.pid from locks waiter join locks holder using (tag) where holder.granted and not waiter.granted`,
  )
  const held = new Set(pairs.map(String))
  return new Map([...edges].map(([pid, blockers]) => [pid, blockers.filter((other) => held.has(`${pid},${other}`))]))
}
