/** Measures simulated async code: steps per second, beside another implementation of `simulation`, and peak memory. */
import { cpSync, mkdirSync, mkdtempSync, readdirSync, rmSync, symlinkSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join, resolve } from 'node:path'
import { pathToFileURL } from 'node:url'
import { simulation } from '../../api/simulation/index.js'
import { searchOf } from '../../explore/exhaust/index.js'
import { Sampler } from '../../explore/index.js'
import type { AnyProtocol } from '../../kernel/index.js'
import { type AnyProperty, always } from '../../properties/property.js'
import { cpuSeconds, median, withTimes } from './measure.js'
import { COMMAND, fromRoot } from './places.js'
import { table, thousands } from './text.js'
import { timed } from './timed.js'

type Simulate = (options: object) => AnyProtocol

const ROUNDS = 3
const DEPTH = 200
const checkout = (value: string) => ({ f: 'checkout', value })

const SAGA = {
  name: 'saga',
  file: pathToFileURL(fromRoot('test/simulation/programs/saga.ts')),
  config: { fixed: true },
  cluster: { shop: 1, db: 1, bank: 1 },
  services: ['db', 'bank'],
  workload: [[checkout('o1'), checkout('o1')]],
  faults: { crash: 1, restart: 1, loss: 1 },
  bounds: { timeout: 3 },
}

/** Its runs rarely repeat a history, so most steps run the program. */
const BUSY_SAGA = {
  ...SAGA,
  workload: ['a', 'b', 'c'].map((client) => [checkout(`${client}1`), checkout(`${client}2`)]),
  bounds: { timeout: 8 },
}

const CASES = [
  { name: 'saga', options: SAGA, runs: 5_000 },
  { name: 'saga, 3 clients', options: BUSY_SAGA, runs: 150 },
]

const PROPERTY: AnyProperty = always('the bank is up', ({ isUp }) => isUp('bank'))

/** From empty caches, without the time to bundle. */
function stepsPerSecond(simulate: Simulate, options: object, runs: number, seed: number): number {
  const sampler = new Sampler(simulate(options), [PROPERTY])
  const begin = cpuSeconds()
  const { steps } = sampler.batch({ seed, start: 0, count: runs, depth: DEPTH, open: [PROPERTY.name] })
  return steps / (cpuSeconds() - begin)
}

/** Searches all states of the saga with two timeouts. The state counts differ with the merging of states. */
function proofCells(simulate: Simulate): string[] {
  const search = searchOf(simulate({ ...SAGA, bounds: { timeout: 2 } }), [PROPERTY])
  const [{ distinct }, { cpu }] = withTimes(() => search.run(() => undefined))
  search.release()
  return [thousands(distinct), cpu.toFixed(2)]
}

/** Imports `simulation.mjs` from a copy of the folder, in which this checkout and its packages resolve. */
async function importOther(folder: string, copy: string): Promise<Simulate> {
  cpSync(resolve(process.env.INIT_CWD ?? '.', folder), copy, { recursive: true })
  mkdirSync(join(copy, 'node_modules'), { recursive: true })
  symlinkSync(fromRoot('.'), join(copy, 'node_modules/faultline'))
  for (const name of readdirSync(fromRoot('node_modules')).filter((each) => each !== 'faultline'))
    symlinkSync(fromRoot(`node_modules/${name}`), join(copy, 'node_modules', name))
  return (await import(pathToFileURL(join(copy, 'simulation.mjs')).href)).simulation
}

export async function benchSimulation(otherFolder: string | undefined): Promise<void> {
  const copy = mkdtempSync(join(tmpdir(), 'faultline-bench-'))
  try {
    const sides = [simulation as unknown as Simulate, ...(otherFolder ? [await importOther(otherFolder, copy)] : [])]
    const rows = CASES.map(({ name, options, runs }) => {
      const rounds = Array.from({ length: ROUNDS }, (_, round) =>
        sides.map((simulate) => stepsPerSecond(simulate, options, runs, round + 1)),
      )
      const [ours, other] = sides.map((_, side) => median(rounds.map((round) => round[side]!)))
      return [name, thousands(runs), thousands(ours!), ...(other ? [thousands(other), (ours! / other).toFixed(2)] : [])]
    })
    table(
      `Random runs of a simulation, one thread, steps per CPU second, median of ${ROUNDS} seeds`,
      ['program', 'runs', 'steps/s', ...(otherFolder ? ['other', 'ratio'] : [])],
      rows,
    )
    table(
      'Exhaustive search of the saga, timeout ≤ 2',
      ['implementation', 'states', 'CPU seconds'],
      sides.map((simulate, side) => [side === 0 ? 'this' : 'other', ...proofCells(simulate)]),
    )
  } finally {
    rmSync(copy, { recursive: true })
  }
}

/** Fuzzes the busy saga for this many seconds, as a whole command on two workers. */
export function benchSimulationMemory(seconds: number): void {
  const file = fromRoot('test/simulation/programs/busy.check.ts')
  const args = ['check', file, '--fuzz', `${seconds}s`, '--workers', '2', '--json', '--no-database']
  const { stdout, stderr, end, wall, peak } = timed(process.execPath, [COMMAND, ...args], fromRoot('.'))
  if (end !== 0) throw new Error(`expected check to pass, got ${end}: ${stderr}`)
  if (peak === undefined) throw new Error('measuring memory needs GNU time')
  const [{ guided }] = (JSON.parse(stdout) as { targets: [{ guided: { steps: number } }] }).targets
  table(
    'check --fuzz of the saga with 3 clients, two workers',
    ['seconds', 'guided steps', 'peak resident memory, MiB'],
    [[wall, guided.steps, peak].map(thousands)],
  )
}
