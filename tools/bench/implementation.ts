/** Measures etcd's raft behind its adapter, against the shipped model. Needs Go, and Linux for the figures of other processes. */
import { execFileSync, spawn } from 'node:child_process'
import { readdirSync, readFileSync } from 'node:fs'
import { Sampler } from '../../explore/index.js'
import type { AnyProtocol } from '../../kernel/index.js'
import { raft } from '../../models/raft/index.js'
import type { Suite } from '../../properties/index.js'
import { importFile } from '../../runner/loading/index.js'
import { cpuSeconds, median } from './measure.js'
import { COMMAND, fromRoot } from './paths.js'
import { formatCount, table } from './text.js'

export const IMPLEMENTATION_USAGE = 'implementation [speed [runs]|memory [seconds]|stale-read [seeds]]'

const EXAMPLE = fromRoot('examples/implementation/etcd.check.ts')
const ROUNDS = 3

const buildAdapter = (...flags: string[]) =>
  execFileSync('go', ['build', '-o', 'adapter', ...flags], { cwd: fromRoot('examples/implementation/etcd') })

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
async function printTrial(subject: string, seed: number, runs: number): Promise<void> {
  const { protocol, properties } = (await importFile(EXAMPLE, 'the example')).etcdSuite as Suite
  const shared = properties.filter(({ name }) => !name.startsWith('the implementation'))
  const [model, checked] = subject === 'model' ? [raft as unknown as AnyProtocol, shared] : [protocol, properties]
  const others = () => overDescendants(String(process.pid), cpuSecondsOf)
  const [ownBefore, othersBefore] = [cpuSeconds(), others()]
  const sampler = new Sampler(model, checked, { config: 'crashes' })
  const { steps } = sampler.batch({ seed, start: 0, count: runs, depth: 200, open: checked.map(({ name }) => name) })
  process.stdout.write(`\n${JSON.stringify([steps, cpuSeconds() - ownBefore, others() - othersBefore])}`)
}

function printSpeed(runs: number): void {
  buildAdapter()
  const trial = (subject: string, seed: number) => {
    const args = [process.argv[1]!, 'implementation', 'trial', subject, String(seed), String(runs)]
    const output = execFileSync(process.execPath, args, { encoding: 'utf8' })
    const [steps, own, others] = JSON.parse(output.split('\n').at(-1)!) as [number, number, number]
    return { rate: steps / (own + others), share: others / (own + others) }
  }
  const rounds = Array.from({ length: ROUNDS }, (_, i) => [trial('model', i + 1), trial('etcd', i + 1)] as const)
  const model = median(rounds.map(([{ rate }]) => rate))
  const hosted = median(rounds.map(([, { rate }]) => rate))
  const share = median(rounds.map(([, { share }]) => share))
  table(
    `Raft with crashes, ${formatCount(runs)} random runs from a cold start, steps per CPU second, median of ${ROUNDS} seeds`,
    ['model', 'etcd raft 3.6.0', 'ratio', "adapter's share of the time"],
    [[formatCount(model), formatCount(hosted), (hosted / model).toFixed(2), `${(share * 100).toFixed(0)}%`]],
  )
}

async function printMemory(seconds: number): Promise<void> {
  buildAdapter()
  const args = ['check', EXAMPLE, '--config', 'crashes', '--fuzz', `${seconds}s`, '--workers', '1', '--no-database']
  const child = spawn(process.execPath, [COMMAND, ...args], { stdio: 'ignore' })
  const pid = String(child.pid)
  let peak = 0
  const timer = setInterval(() => {
    peak = Math.max(peak, sumOver(() => [pid], residentMegabytesOf) + overDescendants(pid, residentMegabytesOf))
  }, 500)
  const code = await new Promise((resolve) => child.on('exit', resolve))
  clearInterval(timer)
  const header = ['seconds', 'exit code', 'peak resident memory of all processes, MiB']
  table('check --fuzz of etcd raft 3.6.0, one worker', header, [[String(seconds), String(code), formatCount(peak)]])
}

async function printStaleReads(seeds: number): Promise<void> {
  buildAdapter('-tags', 'v3_1')
  let found = 0
  for (let seed = 1; seed <= seeds; seed++) {
    const args = ['check', EXAMPLE, '--config', 'read-index', '--seed', String(seed), '--json', '--no-database']
    const child = spawn(process.execPath, [COMMAND, ...args], { stdio: 'ignore' })
    if ((await new Promise((resolve) => child.on('exit', resolve))) === 1) found++
  }
  buildAdapter()
  table(
    'Default check of etcd raft 3.1.0, three servers',
    ['seeds', 'with a violation'],
    [[String(seeds), String(found)]],
  )
}

export async function benchImplementation([part = 'speed', first, second, third]: readonly string[]): Promise<void> {
  if (part === 'trial') await printTrial(first!, Number(second), Number(third))
  else if (part === 'speed') printSpeed(Number(first ?? 500))
  else if (part === 'memory') await printMemory(Number(first ?? 600))
  else if (part === 'stale-read') await printStaleReads(Number(first ?? 10))
  else throw new Error(`expected ${IMPLEMENTATION_USAGE}, got ${part}`)
}
