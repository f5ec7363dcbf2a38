/** Measures simulated async code: steps per second, and peak memory. */
import { pathToFileURL } from 'node:url'
import { searchOf } from '../../explore/exhaustive/index.js'
import { Sampler } from '../../explore/index.js'
import type { AnyProtocol } from '../../kernel/index.js'
import { type AnyProperty, always } from '../../properties/kinds/index.js'
import { simulation } from '../../real-code/simulation/index.js'
import { sampleLoad } from './load.js'
import { cpuSeconds, median, withTimes } from './measure.js'
import { COMMAND, fromRoot } from './paths.js'
import { markdown, writeSection } from './results.js'
import { formatCount, table } from './text.js'
import { timeProcess } from './timed.js'

const simulate = simulation as unknown as (options: object) => AnyProtocol

const ROUNDS = 3
const DEPTH = 200
/** With another duration, the benchmark of memory prints its result and leaves RESULTS.md alone. */
const RECORDED_SECONDS = 600
const checkout = (value: string) => ({ f: 'checkout', value })

const SAGA = {
  name: 'saga',
  file: pathToFileURL(fromRoot('real-code/test/simulation/programs/saga.ts')),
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
function stepsPerSecond(options: object, runs: number, seed: number): number {
  const sampler = new Sampler(simulate(options), [PROPERTY])
  const begin = cpuSeconds()
  const { steps } = sampler.batch({ seed, start: 0, count: runs, depth: DEPTH, open: [PROPERTY.name] })
  const seconds = cpuSeconds() - begin
  sampleLoad()
  return steps / seconds
}

const SPEED_HEADER = ['program', 'runs', 'steps per CPU second']
const SPEED_METHOD =
  `Random runs of the saga in \`real-code/test/simulation/programs/\`, on one thread and from empty caches; medians of ${ROUNDS} seeds. ` +
  'With three clients, runs rarely repeat an input history, so most steps execute the program.'

export function benchSimulation(): void {
  const rows = CASES.map(({ name, options, runs }) => {
    const rounds = Array.from({ length: ROUNDS }, (_, round) => stepsPerSecond(options, runs, round + 1))
    return [name, formatCount(runs), formatCount(median(rounds))]
  })
  table(SPEED_METHOD, SPEED_HEADER, rows)
  writeSection({
    name: 'simulation',
    title: 'Async code: speed',
    command: 'npm run bench -- simulation',
    body: `${SPEED_METHOD}\n\n${markdown(SPEED_HEADER, rows)}`,
  })
  const search = searchOf(simulate({ ...SAGA, bounds: { timeout: 2 } }), [PROPERTY])
  const [{ distinct }, { cpu }] = withTimes(() => search.run(() => undefined))
  search.release()
  table(
    'Exhaustive search of the saga, timeout ≤ 2',
    ['states', 'CPU seconds'],
    [[formatCount(distinct), cpu.toFixed(2)]],
  )
}

/** Fuzzes the busy saga for this many seconds, as a whole command on two workers. */
export function benchSimulationMemory(seconds = RECORDED_SECONDS): void {
  const file = fromRoot('real-code/test/simulation/programs/busy.check.ts')
  const args = ['check', file, '--fuzz', `${seconds}s`, '--workers', '2', '--json', '--no-database']
  const { stdout, stderr, end, wall, peak } = timeProcess(process.execPath, [COMMAND, ...args], fromRoot('.'))
  if (end !== 0) throw new Error(`expected check to pass, got ${end}: ${stderr}`)
  if (peak === undefined) throw new Error('measuring memory needs GNU time')
  const [{ guided }] = (JSON.parse(stdout) as { targets: [{ guided: { steps: number } }] }).targets
  const about = `One run of \`check --fuzz ${seconds}s --workers 2\` on the saga with three clients. The default check comes before the fuzzing.`
  const header = ['seconds', 'guided steps', 'peak resident memory, MiB']
  const rows = [[wall, guided.steps, peak].map(formatCount)]
  table(about, header, rows)
  if (seconds !== RECORDED_SECONDS) return
  writeSection({
    name: 'simulation-memory',
    title: 'Async code: memory',
    command: 'npm run bench -- simulation-memory',
    body: `${about}\n\n${markdown(header, rows)}`,
  })
}
