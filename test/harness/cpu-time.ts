/** Records the CPU time of each test file, for the list of the slowest. Wall time would mostly show how busy the machine was. */
import { existsSync, readFileSync } from 'node:fs'
import { afterAll } from 'vitest'

declare module 'vitest' {
  interface TaskMeta {
    cpuSeconds?: number
  }
}

const STAT = '/proc/self/stat'
const TICKS_PER_SECOND = 100

/** Only Linux reports the time of the child processes that have ended. */
function childSeconds(): number {
  if (!existsSync(STAT)) return 0
  const [user, system] = readFileSync(STAT, 'utf8').split(') ').at(-1)!.split(' ').slice(13, 15).map(Number)
  return (user! + system!) / TICKS_PER_SECOND
}

function cpuSeconds(): number {
  const { user, system } = process.cpuUsage()
  return (user + system) / 1e6 + childSeconds()
}

/** Call this before a test file is loaded, so that its loading counts. */
export function recordCpuTime(): void {
  const start = cpuSeconds()
  // biome-ignore lint/correctness/noEmptyPattern: Vitest reads the fixtures of a hook from this pattern.
  afterAll(({}, { meta }) => {
    meta.cpuSeconds = cpuSeconds() - start
  })
}
