/** Measures the CPU time of this process and its descendants. Unlike wall time, it barely depends on the machine's load. */
import { readdirSync, readFileSync } from 'node:fs'

/** USER_HZ, the unit of the times in /proc. */
const TICKS_PER_SECOND = 100

/** A process or thread may end at any moment, and only Linux has /proc. */
function readOrEmpty(read: () => string[]): string[] {
  try {
    return read()
  } catch {
    return []
  }
}

/** The fields utime, stime, cutime and cstime of proc_pid_stat(5). The name before them may contain spaces. */
const timesOf = (pid: string): string[] =>
  readOrEmpty(() => readFileSync(`/proc/${pid}/stat`, 'utf8').replace(/.*\) /s, '').split(' ').slice(11, 15))

const childrenOf = (pid: string): string[] =>
  readOrEmpty(() => readdirSync(`/proc/${pid}/task`)).flatMap((thread) =>
    readOrEmpty(() => readFileSync(`/proc/${pid}/task/${thread}/children`, 'utf8').match(/\d+/g) ?? []),
  )

const timesBelow = (pid: string): string[] =>
  childrenOf(pid).flatMap((child) => [...timesOf(child), ...timesBelow(child)])

/** Includes child processes only on Linux. */
export function treeCpuSeconds(): number {
  const { user, system } = process.cpuUsage()
  const ticks = [...timesOf('self').slice(2), ...timesBelow('self')].reduce((sum, time) => sum + Number(time), 0)
  return (user + system) / 1e6 + ticks / TICKS_PER_SECOND
}
