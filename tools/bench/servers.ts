/** Measures simulations with a real PostgreSQL on the lost update of the examples, and on a web service. Needs an idle machine. */
import { execFileSync, spawn } from 'node:child_process'
import { chmodSync, cpSync, mkdtempSync, readFileSync, rmSync, symlinkSync } from 'node:fs'
import { cpus, tmpdir } from 'node:os'
import { join } from 'node:path'
import { setTimeout as sleep } from 'node:timers/promises'
import { sampleLoadInPause } from './load.js'
import { COMMAND, fromRoot } from './paths.js'
import { descendantsOf, processTable } from './processes.js'
import { reportTable } from './results.js'
import { formatCount, table } from './text.js'

export const SERVERS_USAGE = 'servers [times|speed [command …]|memory [seconds]|service [command …]|repeat]'

const EXAMPLE = fromRoot('examples/databases/lost-update.check.ts')
const RUN_COUNTS = [100, 1_000, 10_000]
const RANDOM_RUNS_ONLY = ['--states', '0', '--guided', '0', '--workers', '1']
/** A supervisor removes the server after the command has ended. */
const CLEAN_UP_MS = 1_000
const RECORDED_SECONDS = 600

interface MemoryUse {
  /** Pages that several processes share count once for each. */
  readonly residentBytes: number
  /** Shared pages are divided among their processes. Zero outside Linux. */
  readonly proportionalBytes: number
}

interface Measured {
  readonly seconds: number
  readonly cpuSeconds: number
  /** Until the first counterexample was printed. */
  readonly violationSeconds: number | undefined
  /** Of all processes together, at regular intervals. */
  readonly memory: readonly MemoryUse[]
}

/** Of the whole machine, since the server's processes outlive the command and are not charged to it. */
const busySeconds = (): number => cpus().reduce((sum, { times }) => sum + times.user + times.nice + times.sys, 0) / 1000

function proportionalBytesOf(pid: number): number {
  try {
    return 1024 * Number(/^Pss: +(\d+)/m.exec(readFileSync(`/proc/${pid}/smaps_rollup`, 'utf8'))?.[1] ?? 0)
  } catch {
    return 0
  }
}

function memoryUseOf(pid: number): MemoryUse {
  const all = processTable()
  const own = [...all.filter((entry) => entry.pid === pid), ...descendantsOf(pid, all)]
  return {
    residentBytes: own.reduce((sum, { residentBytes }) => sum + residentBytes, 0),
    proportionalBytes: own.reduce((sum, entry) => sum + proportionalBytesOf(entry.pid), 0),
  }
}

async function measure(
  command: readonly string[],
  expectedCode = 0,
  samplesMemory = false,
  env = process.env,
): Promise<Measured> {
  const out = mkdtempSync(join(tmpdir(), 'faultline-bench-'))
  const [begin, busy] = [performance.now(), busySeconds()]
  const elapsed = (): number => (performance.now() - begin) / 1000
  const child = spawn(command[0]!, [...command.slice(1), '--out', out], { env, stdio: ['ignore', 'pipe', 'ignore'] })
  let violationSeconds: number | undefined
  const memory: MemoryUse[] = []
  child.stdout.on('data', (chunk: Buffer) => {
    if (chunk.includes('VIOLATED')) violationSeconds ??= elapsed()
  })
  const sampling = samplesMemory ? setInterval(() => memory.push(memoryUseOf(child.pid!)), 2_000) : undefined
  const code = await new Promise((resolve) => child.on('exit', resolve))
  const seconds = elapsed()
  clearInterval(sampling)
  await sleep(CLEAN_UP_MS)
  rmSync(out, { recursive: true })
  if (code !== expectedCode) throw new Error(`${command.join(' ')} ended with exit code ${code}`)
  const cpuSeconds = busySeconds() - busy
  // Servers outlive their command, and so count as other load.
  await sampleLoadInPause()
  return { seconds, cpuSeconds, violationSeconds, memory }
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
  const about =
    'Seconds for `examples/databases/lost-update.check.ts`, with default options. CPU time includes the servers. The machine was idle before and after each command.'
  const header = ['command', 'counterexample', 'end', 'CPU']
  reportTable('servers', { name: 'times', title: 'Real servers: times', about, header, rows }, true)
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
  const { memory } = await measure(
    [...onExample('check', 'fixed-three'), '--fuzz', `${seconds}s`, '--workers', '2'],
    0,
    true,
  )
  const halves = [memory.slice(0, memory.length >> 1), memory.slice(memory.length >> 1)]
  const peaksOf = (field: keyof MemoryUse) =>
    halves.map((half) => formatCount(Math.max(...half.map((use) => use[field])) / 2 ** 20))
  reportTable(
    'servers',
    {
      name: 'memory',
      title: 'Real servers: memory',
      about: `Peak memory of all processes, in MiB, during \`check --fuzz ${seconds}s --workers 2\` of three deposits on PostgreSQL.`,
      header: ['shared pages count', 'first half', 'second half'],
      rows: [
        ['once (PSS)', ...peaksOf('proportionalBytes')],
        ['for each process (RSS)', ...peaksOf('residentBytes')],
      ],
    },
    seconds === RECORDED_SECONDS,
  )
}

/** Calls `action` with a copy of the services of the framework tests, which has their packages. */
async function withServices(action: (project: string) => Promise<void>): Promise<void> {
  const project = mkdtempSync(join(tmpdir(), 'faultline-bench-'))
  try {
    cpSync(fromRoot('real-code/test/simulation/frameworks'), project, { recursive: true })
    const packages = execFileSync(fromRoot('tools/frameworks.sh'), { encoding: 'utf8' }).trim()
    symlinkSync(packages, join(project, 'node_modules'))
    await action(project)
  } finally {
    rmSync(project, { recursive: true })
  }
}

/** `other` is a `check` command for the same service, such as that of another version. */
async function printService(project: string, other: readonly string[]): Promise<void> {
  const check = [process.execPath, COMMAND, 'check', join(project, 'ledger/ledger.check.mjs'), '--no-database']
  const runs = ['--runs', '100', ...RANDOM_RUNS_ONLY]
  const commands = { 'default check': check, '100 runs': [...check, ...runs] }
  const rows: string[][] = []
  for (const [name, command] of Object.entries({
    ...commands,
    ...(other.length > 0 && { other: [...other, ...runs] }),
  })) {
    const { seconds, cpuSeconds, memory } = await measure(command, 0, true)
    const peak = Math.max(...memory.map(({ proportionalBytes }) => proportionalBytes))
    rows.push([name, seconds.toFixed(1), cpuSeconds.toFixed(1), formatCount(peak / 2 ** 20)])
  }
  const about =
    'A service on Express and Sequelize with 18 models and 72 routes (`real-code/test/simulation/frameworks/ledger`). Two clients make two requests each. CPU time and memory (PSS, sampled every two seconds) include the server.'
  const header = ['work', 'seconds', 'CPU seconds', 'peak MiB']
  if (other.length > 0) table(about, header, rows)
  const own = rows.slice(0, Object.keys(commands).length)
  reportTable('servers', { name: 'service', title: 'Real servers: a web service', about, header, rows: own }, true)
}

async function printRepeat(project: string): Promise<void> {
  // An empty cache. The servers run as another user, who must be able to reach their folders.
  const TMPDIR = mkdtempSync(join(tmpdir(), 'faultline-bench-'))
  chmodSync(TMPDIR, 0o755)
  const env = { ...process.env, TMPDIR }
  const check = [process.execPath, COMMAND, 'check', join(project, 'coupons/coupons.check.mjs'), '--no-database']
  const run = () => measure([...check, '--runs', '5', ...RANDOM_RUNS_ONLY], 0, false, env)
  try {
    // Faultline's own bytecode is not what this measures.
    await measure([...onExample('check', 'fixed'), '--runs', '5', ...RANDOM_RUNS_ONLY], 0, false, env)
    const [first, again] = [await run(), await run()]
    const rows = Object.entries({ first, again }).map(([name, { seconds, cpuSeconds }]) => [
      name,
      ...[seconds, cpuSeconds].map((value) => value.toFixed(1)),
      (cpuSeconds / first.cpuSeconds).toFixed(2),
    ])
    const about =
      'Five runs of a service on NestJS and TypeORM (`real-code/test/simulation/frameworks/coupons`), with an empty cache and then unchanged. CPU time includes the server.'
    const header = ['check', 'seconds', 'CPU seconds', 'share of the first']
    reportTable('servers', { name: 'repeat', title: 'Real servers: a repeated check', about, header, rows }, true)
  } finally {
    rmSync(TMPDIR, { recursive: true, force: true })
  }
}

export async function benchServers([what = 'times', ...rest]: readonly string[]): Promise<void> {
  if (what === 'times') await printTimes()
  else if (what === 'speed') await printSpeed(rest)
  else if (what === 'memory') await printMemory(Number(rest[0] ?? RECORDED_SECONDS))
  else if (what === 'service') await withServices((project) => printService(project, rest))
  else if (what === 'repeat') await withServices(printRepeat)
  else throw new Error(`expected ${SERVERS_USAGE}, got ${what}`)
}
