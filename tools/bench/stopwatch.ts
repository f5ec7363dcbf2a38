/** Measures the CPU time from the start of a command until it prints its first counterexample. */
import { spawnSync } from 'node:child_process'
import { existsSync, readFileSync, rmSync } from 'node:fs'
import { join } from 'node:path'
import { sampleLoad } from './load.js'

/** A check that has printed nothing after this many CPU seconds is ended, and counts with that time. */
export const WAIT_SECONDS_MAX = 120

/** Preloaded into the check. It ends the process at the first counterexample, and writes the CPU time so far to a file. */
const STOPWATCH = `import { writeFileSync } from 'node:fs'
import { isMainThread } from 'node:worker_threads'
const seconds = () => (process.cpuUsage().user + process.cpuUsage().system) / 1e6
const end = () => {
  writeFileSync('seconds', String(seconds()))
  process.kill(process.pid, 'SIGKILL')
}
if (isMainThread) {
  process.stdout.write = (text) => !String(text).includes('VIOLATED') || end()
  setInterval(() => seconds() > ${WAIT_SECONDS_MAX} && end(), 500).unref()
}`

/** `command` is the script of a command line, and its arguments. Throws if it ends without a counterexample. */
export function secondsUntilCounterexample(command: readonly string[], cwd: string): number {
  const file = join(cwd, 'seconds')
  rmSync(file, { force: true })
  const preload = ['--import', `data:text/javascript,${encodeURIComponent(STOPWATCH)}`]
  const { stderr } = spawnSync(process.execPath, [...preload, ...command], { cwd })
  sampleLoad()
  if (!existsSync(file)) throw new Error(`expected a counterexample from ${command.join(' ')}, got none:\n${stderr}`)
  return Number(readFileSync(file, 'utf8'))
}
