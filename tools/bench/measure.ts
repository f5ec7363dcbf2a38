/** Measures CPU time, which is least affected by other load, and wall time. */
import { spawnSync } from 'node:child_process'
import { performance } from 'node:perf_hooks'
import { sampleLoad } from './load.js'

export interface Times {
  /** CPU seconds of all threads. */
  readonly cpu: number
  readonly wall: number
}

/** Minimum duration of a round. Faster calls are repeated, so that reading the clock is negligible. */
const ROUND_SECONDS = 0.001

/**
 * Returns the medians of the rounds that fit in `budget` seconds, after one warm-up call. Runs at least three rounds.
 */
export function measure(run: () => void, budget: number): Times {
  const runs = Math.ceil(ROUND_SECONDS / measureOnce(run).wall)
  const round = () => {
    for (let i = 0; i < runs; i += 1) run()
  }
  const rounds: Times[] = []
  for (const begin = performance.now(); rounds.length < 3 || performance.now() - begin < budget * 1000;)
    rounds.push(measureOnce(round))
  sampleLoad()
  return { cpu: median(rounds.map(({ cpu }) => cpu)) / runs, wall: median(rounds.map(({ wall }) => wall)) / runs }
}

export function minTimes(a: Times, b: Times): Times {
  return { cpu: Math.min(a.cpu, b.cpu), wall: Math.min(a.wall, b.wall) }
}

/** Returns this process's CPU time in seconds, including garbage collector threads. */
export function cpuSeconds(): number {
  const { user, system } = process.cpuUsage()
  return (user + system) / 1e6
}

export function withTimes<T>(run: () => T): [T, Times] {
  const [cpu, wall] = [cpuSeconds(), performance.now()]
  const result = run()
  return [result, { cpu: cpuSeconds() - cpu, wall: (performance.now() - wall) / 1000 }]
}

export const measureOnce = (run: () => void): Times => withTimes(run)[1]

export function median(numbers: readonly number[]): number {
  return [...numbers].sort((a, b) => a - b)[numbers.length >> 1]!
}

export interface ProcessTimes extends Times {
  readonly status: number | null
  readonly stdout: string
  /** Peak resident memory, in MiB. */
  readonly peak: number
}

/** Preloaded into the measured process. Writes its resource usage as the last line of standard error. */
const USAGE_REPORTER = `
import { readFileSync, writeSync } from 'node:fs'
import { isMainThread } from 'node:worker_threads'
// maxRSS includes memory inherited from the parent, so it is only the fallback.
const peak = (maxRSS) => {
  try { return Number(/VmHWM:\\s*(\\d+)/.exec(readFileSync('/proc/self/status', 'utf8'))[1]) } catch { return maxRSS }
}
if (isMainThread) process.on('exit', () => {
  const { userCPUTime, systemCPUTime, maxRSS } = process.resourceUsage()
  writeSync(2, '\\n' + JSON.stringify({ cpu: (userCPUTime + systemCPUTime) / 1e6, peak: peak(maxRSS) / 1024 }))
})`

/** Measures a whole Node process, which reports its own usage on exit. */
export function measureProcess(script: string, args: readonly string[]): ProcessTimes {
  const preload = `data:text/javascript,${encodeURIComponent(USAGE_REPORTER)}`
  const begin = performance.now()
  const { status, stdout, stderr } = spawnSync(process.execPath, ['--import', preload, script, ...args], {
    encoding: 'utf8',
  })
  const wall = (performance.now() - begin) / 1000
  sampleLoad()
  const last = stderr.trimEnd().split('\n').at(-1) ?? ''
  const { cpu, peak } = JSON.parse(last) as { cpu: number; peak: number }
  return { status, stdout, cpu, peak, wall }
}
