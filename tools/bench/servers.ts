/** Measures simulations with a real PostgreSQL, on the lost update of the examples. Needs an idle machine. */
import { spawn } from 'node:child_process'
import { mkdtempSync, rmSync } from 'node:fs'
import { cpus, tmpdir } from 'node:os'
import { join } from 'node:path'
import { setTimeout as sleep } from 'node:timers/promises'
import { COMMAND, fromRoot } from './paths.js'
import { descendantsOf, processTable } from './processes.js'
import { formatCount, table } from './text.js'

export const SERVERS_USAGE = 'servers [times|speed [command …]|memory [seconds]]'

const EXAMPLE = fromRoot('examples/databases/lost-update.check.ts')
const RUN_COUNTS = [100, 1_000, 10_000]
const RANDOM_RUNS_ONLY = ['--states', '0', '--guided', '0', '--workers', '1']
/** A supervisor removes the server after the command has ended. */
const CLEAN_UP_MS = 1_000

interface Measured {
  readonly seconds: number
  readonly cpuSeconds: number
  /** Until the first counterexample was printed. */
  readonly violationSeconds: number | undefined
  /** Of all processes. Pages that the server's processes share count once for each. */
  readonly peakBytes: number
}

/** Of the whole machine, since the server's processes outlive the command and are not charged to it. */
const busySeconds = (): number => cpus().reduce((sum, { times }) => sum + times.user + times.nice + times.sys, 0) / 1000

function residentBytesOf(pid: number): number {
  const all = processTable()
  const own = [...all.filter((entry) => entry.pid === pid), ...descendantsOf(pid, all)]
  return own.reduce((sum, { residentBytes }) => sum + residentBytes, 0)
}

async function measure(command: readonly string[], expectedCode = 0, samplesMemory = false): Promise<Measured> {
  const out = mkdtempSync(join(tmpdir(), 'faultline-bench-'))
  const [begin, busy] = [performance.now(), busySeconds()]
  const elapsed = (): number => (performance.now() - begin) / 1000
  const child = spawn(command[0]!, [...command.slice(1), '--out', out], { stdio: ['ignore', 'pipe', 'ignore'] })
  let violationSeconds: number | undefined
  let peakBytes = 0
  child.stdout.on('data', (chunk: Buffer) => {
    if (chunk.includes('VIOLATED')) violationSeconds ??= elapsed()
  })
  const sampling = samplesMemory
    ? setInterval(() => {
        peakBytes = Math.max(peakBytes, residentBytesOf(child.pid!))
      }, 2_000)
    : undefined
  const code = await new Promise((resolve) => child.on('exit', resolve))
  const seconds = elapsed()
  clearInterval(sampling)
  await sleep(CLEAN_UP_MS)
  rmSync(out, { recursive: true })
  if (code !== expectedCode) throw new Error(`${command.join(' ')} ended with exit code ${code}`)
  return { seconds, cpuSeconds: busySeconds() - busy, violationSeconds, peakBytes }
}

const onExample = (name: string, config: string): string[] => [
  ...[process.execPath, COMMAND, name, EXAMPLE, '--config', config],
  ...(name === 'check' ? ['--no-database'] : []),
]

async function printTimes(): Promise<void> {
  const rows: string[][] = []
  for (const [name, config, code] of [
    ['check', 'buggy', 1],
    ['check', 'fixed', 0],
    ['exhaust', 'fixed-three', 0],
  ] as const) {
    const { violationSeconds, seconds, cpuSeconds } = await measure(onExample(name, config), code)
    const figures = [violationSeconds, seconds, cpuSeconds].map((value) => value?.toFixed(1) ?? '')
    rows.push([`${name} --config ${config}`, ...figures])
  }
  table('Seconds with default options', ['command', 'counterexample', 'end', 'CPU'], rows)
}

/** `other` is a `check` command for the same three deposits, such as that of another version. */
async function printSpeed(other: readonly string[]): Promise<void> {
  const commands = [onExample('check', 'fixed-three'), ...(other.length === 0 ? [] : [other])]
  const rows: string[][] = []
  for (const runs of RUN_COUNTS) {
    const rates: number[] = []
    for (const command of commands)
      rates.push(runs / (await measure([...command, '--runs', String(runs), ...RANDOM_RUNS_ONLY])).cpuSeconds)
    const ratio = rates.slice(1).map((rate) => (rates[0]! / rate).toFixed(2))
    rows.push([formatCount(runs), ...rates.map(formatCount), ...ratio])
  }
  const header = ['runs', 'this build', ...(other.length === 0 ? [] : ['other', 'ratio'])]
  table('Random runs of three deposits per CPU second, with start-up and the server', header, rows)
}

async function printMemory(seconds: number): Promise<void> {
  const { peakBytes } = await measure([...onExample('check', 'fixed-three'), '--fuzz', `${seconds}s`], 0, true)
  const row = [String(seconds), formatCount(peakBytes / 2 ** 20)]
  table('Peak resident memory of all processes during check --fuzz', ['seconds', 'MiB'], [row])
}

export async function benchServers([what = 'times', ...rest]: readonly string[]): Promise<void> {
  if (what === 'times') await printTimes()
  else if (what === 'speed') await printSpeed(rest)
  else if (what === 'memory') await printMemory(Number(rest[0] ?? 600))
  else throw new Error(`expected ${SERVERS_USAGE}, got ${what}`)
}
