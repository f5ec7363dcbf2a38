/**
 * Suspends a process together with its descendants. A process group is not enough, because every PostgreSQL backend
 * starts a session of its own.
 */
import { spawnSync } from 'node:child_process'
import { readdirSync, readFileSync } from 'node:fs'
import { setTimeout } from 'node:timers/promises'

/** A pid may be reused, so a process is identified by its pid and its start time. */
export interface ProcessEntry {
  readonly pid: number
  readonly parent: number
  /** The first letter of the state as `ps` prints it: `T` is stopped, `Z` has exited. */
  readonly state: string
  readonly startedAt: string
}

const STOP_POLL_MS = 2
const STOP_TIMEOUT_MS = 30_000

function readProcEntry(pid: number): ProcessEntry[] {
  try {
    const stat = readFileSync(`/proc/${pid}/stat`, 'latin1')
    // The fields after the command name, which may itself contain spaces and parentheses. See proc(5).
    const fields = stat.slice(stat.lastIndexOf(')') + 2).split(' ')
    return [{ pid, parent: Number(fields[1]), state: fields[0]!, startedAt: fields[19]! }]
  } catch {
    return []
  }
}

/** Lists one process, or all. Linux is read directly, because containers often lack `ps`. */
export function listProcesses(pid?: number, source = process.platform === 'linux' ? 'proc' : 'ps'): ProcessEntry[] {
  if (source === 'proc')
    return (pid === undefined ? readdirSync('/proc').map(Number).filter(Number.isInteger) : [pid]).flatMap(
      readProcEntry,
    )
  const selection = pid === undefined ? ['-A'] : ['-p', `${pid}`]
  const columns = ['pid=', 'ppid=', 'state=', 'lstart='].flatMap((column) => ['-o', column])
  const { stdout, error } = spawnSync('ps', [...selection, ...columns], { encoding: 'utf8' })
  if (error !== undefined) throw error
  return [...stdout.matchAll(/^ *(\d+) +(\d+) +(\S)\S* +(.*\S)/gm)].map(([, id, parent, state, startedAt]) => ({
    pid: Number(id),
    parent: Number(parent),
    state: state!,
    startedAt: startedAt!,
  }))
}

/** The current state, or `undefined` if the process has exited or its pid now belongs to another. */
function stateOf({ pid, startedAt }: ProcessEntry): string | undefined {
  const [now] = listProcesses(pid)
  return now?.startedAt === startedAt && now.state !== 'Z' ? now.state : undefined
}

/** Signals the process if it is still the one that was listed. */
export function signalProcess(entry: ProcessEntry, signal: NodeJS.Signals): void {
  if (stateOf(entry) === undefined) return
  try {
    process.kill(entry.pid, signal)
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code !== 'ESRCH') throw error
  }
}

/**
 * Stops `root` and its descendants, parents first: a stopped parent can neither fork nor reap, so the list of its
 * children is complete and their pids stay reserved.
 * @param onSignalled receives each process as it is signalled, so that the caller can clean up after a failure
 */
export async function freezeTree(root: ProcessEntry, onSignalled: (entry: ProcessEntry) => void): Promise<void> {
  const deadline = performance.now() + STOP_TIMEOUT_MS
  for (let level = [root]; level.length > 0;) {
    for (const entry of level) {
      onSignalled(entry)
      signalProcess(entry, 'SIGSTOP')
    }
    while (level.some((entry) => !['T', 't', undefined].includes(stateOf(entry)))) {
      if (performance.now() > deadline) throw new Error(`a process did not stop within ${STOP_TIMEOUT_MS / 1000} s`)
      await setTimeout(STOP_POLL_MS)
    }
    const parents = new Set(level.filter((entry) => stateOf(entry) !== undefined).map(({ pid }) => pid))
    level = listProcesses().filter(({ parent }) => parents.has(parent))
  }
}
