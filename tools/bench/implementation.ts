/** Measures etcd's raft behind its adapter, against the shipped model. Needs Go, and Linux for the figures of other processes. */
import { execFileSync, spawn, spawnSync } from 'node:child_process'
import { mkdtempSync, readdirSync, readFileSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { Sampler } from '../../explore/index.js'
import { type AnyProtocol, ModelError } from '../../kernel/index.js'
import { raft } from '../../models/raft/index.js'
import type { Suite } from '../../properties/kinds/index.js'
import { importFile } from '../../runner/loading/index.js'
import { sampleLoad } from './load.js'
import { cpuSeconds, median } from './measure.js'
import { COMMAND, fromRoot } from './paths.js'
import { reportTable, type TableResult } from './results.js'
import { formatCount } from './text.js'

export const IMPLEMENTATION_USAGE = 'implementation [speed [runs]|memory [seconds]|stale-read [seeds]]'

const EXAMPLE = fromRoot('examples/implementation/etcd.check.ts')
const ROUNDS = 3
/** With other sizes, a benchmark prints its result and leaves RESULTS.md alone. */
const RECORDED = { runs: 500, seconds: 600, seeds: 10 }

const report = (result: TableResult, isRecorded: boolean): void => reportTable('implementation', result, isRecorded)

const buildAdapter = (...flags: string[]) =>
  execFileSync('go', ['build', '-buildvcs=false', '-o', 'adapter', ...flags], {
    cwd: fromRoot('examples/implementation/etcd'),
  })

/** Sums a figure over the threads or processes that are still there when they are read. */
function sumOver(items: () => readonly string[], figure: (item: string) => number): number {
  const orZero = (read: () => number): number => {
    try {
      return read()
    } catch {
      return 0
    }
  }
  return orZero(() => items().reduce((sum, item) => sum + orZero(() => figure(item)), 0))
}

const read = (path: string): string => readFileSync(`/proc/${path}`, 'utf8')
const overThreads = (pid: string, figure: (task: string) => number): number =>
  sumOver(
    () => readdirSync(`/proc/${pid}/task`),
    (thread) => figure(`${pid}/task/${thread}`),
  )
const overDescendants = (pid: string, figure: (pid: string) => number): number =>
  overThreads(pid, (task) =>
    sumOver(
      () => read(`${task}/children`).match(/\d+/g) ?? [],
      (child) => figure(child) + overDescendants(child, figure),
    ),
  )

/** User and system time are in hundredths of a second. */
function cpuSecondsOf(pid: string): number {
  const fields = read(`${pid}/stat`).replace(/.*\) /, '').split(' ')
  return (Number(fields[11]) + Number(fields[12])) / 100
}
const residentMegabytesOf = (pid: string): number => Number(/VmRSS:\s*(\d+)/.exec(read(`${pid}/status`))![1]) / 1024

/** Runs in a process of its own, so that caches are empty. Includes the start and the time of the adapter's processes. */
async function printTrial(subject: string, seed: number, runs: number, unmapped: readonly string[]): Promise<void> {
  const { protocol, properties: all } = (await importFile(EXAMPLE, 'the example')).etcdSuite as Suite
  const properties = all.filter(({ name }) => !unmapped.includes(name))
  const shared = properties.filter(({ name }) => !name.startsWith('the implementation'))
  const [model, checked] = subject === 'model' ? [raft as unknown as AnyProtocol, shared] : [protocol, properties]
  const others = () => overDescendants(String(process.pid), cpuSecondsOf)
  const [ownBefore, othersBefore] = [cpuSeconds(), others()]
  const sampler = new Sampler(model, checked, { config: 'crashes' })
  const { steps } = sampler.batch({ seed, start: 0, count: runs, depth: 200, open: checked.map(({ name }) => name) })
  process.stdout.write(`\n${JSON.stringify([steps, cpuSeconds() - ownBefore, others() - othersBefore])}`)
}

/** Returns the properties that read what the adapter does not map. `check` leaves them out, but a bare sampler throws. */
async function findUnmapped(runs: number): Promise<string[]> {
  const { protocol, properties } = (await importFile(EXAMPLE, 'the example')).etcdSuite as Suite
  const unmapped: string[] = []
  for (let seed = 1; seed <= ROUNDS;) {
    const checked = properties.filter(({ name }) => !unmapped.includes(name))
    try {
      const open = checked.map(({ name }) => name)
      new Sampler(protocol, checked, { config: 'crashes' }).batch({ seed, start: 0, count: runs, depth: 200, open })
      seed += 1
    } catch (error) {
      if (!(error instanceof ModelError) || error.unmapped === undefined) throw error
      unmapped.push(error.unmapped.property)
    }
  }
  return unmapped
}

async function printSpeed(runs: number): Promise<void> {
  buildAdapter()
  const unmapped = await findUnmapped(runs)
  const trial = (subject: string, seed: number) => {
    const args = [process.argv[1]!, 'implementation', 'trial', subject, String(seed), String(runs), ...unmapped]
    const output = execFileSync(process.execPath, args, { encoding: 'utf8' })
    const [steps, own, others] = JSON.parse(output.split('\n').at(-1)!) as [number, number, number]
    sampleLoad()
    return { rate: steps / (own + others), share: others / (own + others) }
  }
  const rounds = Array.from({ length: ROUNDS }, (_, i) => [trial('model', i + 1), trial('etcd', i + 1)] as const)
  const model = median(rounds.map(([{ rate }]) => rate))
  const hosted = median(rounds.map(([, { rate }]) => rate))
  const share = median(rounds.map(([, { share }]) => share))
  report(
    {
      name: 'speed',
      title: 'Implementations: speed',
      about: `Steps per CPU second in ${formatCount(runs)} random runs of Raft with crashes, from a cold start. Median of ${ROUNDS} seeds.`,
      header: ['model', 'etcd raft 3.6.0', 'ratio', "adapter's share of the time"],
      rows: [[formatCount(model), formatCount(hosted), (hosted / model).toFixed(2), `${(share * 100).toFixed(0)}%`]],
    },
    runs === RECORDED.runs,
  )
}

async function printMemory(seconds: number): Promise<void> {
  buildAdapter()
  const args = ['check', EXAMPLE, '--config', 'crashes', '--fuzz', `${seconds}s`, '--workers', '1', '--no-database']
  const child = spawn(process.execPath, [COMMAND, ...args], { stdio: 'ignore' })
  const pid = String(child.pid)
  const samples: number[] = []
  const timer = setInterval(() => {
    samples.push(sumOver(() => [pid], residentMegabytesOf) + overDescendants(pid, residentMegabytesOf))
  }, 500)
  const code = await new Promise((resolve) => child.on('exit', resolve))
  clearInterval(timer)
  if (code !== 0) throw new Error(`the check ended with exit code ${code}`)
  const quarters = [1, 2, 3, 4]
  const peakOf = (quarter: number) =>
    Math.max(...samples.slice(((quarter - 1) * samples.length) >> 2, (quarter * samples.length) >> 2))
  report(
    {
      name: 'memory',
      title: 'Implementations: memory',
      about: `Peak resident memory of all processes, in MiB, during \`check --fuzz ${seconds}s\` of etcd raft 3.6.0 with crashes on one worker.`,
      header: quarters.map((quarter) => `quarter ${quarter}`),
      rows: [quarters.map((quarter) => formatCount(peakOf(quarter)))],
    },
    seconds === RECORDED.seconds,
  )
}

/** The flags only save time: they skip the exhaustive searches, and whatever follows the first violation. */
const STALE_READ_FLAGS = '--config read-index --bail --states 0 --workers 1'

/** Returns the stage of `check` that violated linearizability, if any did. */
function findStaleRead(seed: number, out: string): 'random runs' | 'guided search' | undefined {
  const args = [
    'check',
    EXAMPLE,
    ...STALE_READ_FLAGS.split(' '),
    '--seed',
    String(seed),
    '--json',
    '--no-database',
    '--out',
    out,
  ]
  const { status, stdout, stderr } = spawnSync(process.execPath, [COMMAND, ...args], { encoding: 'utf8' })
  if (status !== 0 && status !== 1) throw new Error(`seed ${seed} ended with exit code ${status}: ${stderr}`)
  const properties: { name: string; verdict: string; run?: number }[] = JSON.parse(stdout).targets[0].properties
  const { verdict, run } = properties.find(({ name }) => name === 'linearizable')!
  const stage = verdict !== 'invalid' ? undefined : typeof run === 'number' ? 'random runs' : 'guided search'
  process.stdout.write(`seed ${seed}: ${stage ?? 'not found'}\n`)
  return stage
}

function printStaleReads(seeds: number): void {
  const out = mkdtempSync(join(tmpdir(), 'faultline-bench-'))
  buildAdapter('-tags', 'v3_1')
  try {
    const stages = Array.from({ length: seeds }, (_, i) => findStaleRead(i + 1, out))
    const [random, guided] = ['random runs', 'guided search'].map(
      (stage) => stages.filter((each) => each === stage).length,
    ) as [number, number]
    report(
      {
        name: 'stale-read',
        title: 'Implementations: seeds that find the stale read of etcd raft 3.1.0',
        isDeterministic: true,
        about: `Three servers, with the default budgets of random runs and guided search (\`check ${STALE_READ_FLAGS}\`).`,
        header: ['seeds', 'found', 'by random runs', 'by guided search'],
        rows: [[seeds, random + guided, random, guided].map(String)],
      },
      seeds === RECORDED.seeds,
    )
  } finally {
    rmSync(out, { recursive: true, force: true })
    buildAdapter()
  }
}

export async function benchImplementation([
  part = 'speed',
  first,
  second,
  third,
  ...rest
]: readonly string[]): Promise<void> {
  if (part === 'trial') await printTrial(first!, Number(second), Number(third), rest)
  else if (part === 'speed') await printSpeed(Number(first ?? RECORDED.runs))
  else if (part === 'memory') await printMemory(Number(first ?? RECORDED.seconds))
  else if (part === 'stale-read') printStaleReads(Number(first ?? RECORDED.seeds))
  else throw new Error(`expected ${IMPLEMENTATION_USAGE}, got ${part}`)
}
