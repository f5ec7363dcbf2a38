/** Compares random runs with those of TLC's and Quint's simulators: what they cost, and how soon a bug is printed. */
import { watchLoad } from '../load.js'
import { median } from '../measure.js'
import { COMMAND } from '../paths.js'
import { markdown, reportTable, writeSection } from '../results.js'
import { formatSignificant, SPREAD_HEADER, spreadCells } from '../spread.js'
import { secondsUntilCounterexample, WAIT_SECONDS_MAX } from '../stopwatch.js'
import { formatCount, table } from '../text.js'
import { type TimedProcess, timeProcess } from '../timed.js'
import { findQuint, type Quint, runQuint, writeQuintInstance } from './quint.js'
import { type Instance, instanceOf, SPECIFICATIONS, withModels } from './specifications.js'
import { findTlc, runTlc, type Tlc } from './tlc.js'

const DEPTH = 50
/** The two numbers of runs from which the fixed and the marginal cost are derived. */
const FEW_RUNS = 100
const MANY_RUNS = 2_500
/** The peers stop after this many runs without finding the bug, which is an error. */
const BUG_RUNS_MAX = 1_000_000
const SEEDS = [1, 2, 3]
const TLC_VIOLATION = 'Invariant Safe is violated'
const QUINT_VIOLATION = '[violation]'

interface Peers {
  readonly tlc: Tlc
  readonly quint: Quint
  /** Holds the specifications. */
  readonly folder: string
}

/** One figure for each tool. */
type Figures = readonly [tlc: number, quint: number, faultline: number]

const forEachTool = (figure: (tool: 0 | 1 | 2) => number): Figures => [figure(0), figure(1), figure(2)]

/** Returns the CPU time of a process that printed `expected`. Any other would be no measurement of the work. */
export function cpuAfter(expected: string, run: Pick<TimedProcess, 'cpu' | 'stdout' | 'stderr' | 'end'>): number {
  if (run.cpu !== undefined && run.stdout.includes(expected)) return run.cpu
  throw new Error(`expected "${expected}" and GNU time, got ${run.end}: ${`${run.stdout}\n${run.stderr}`.trim()}`)
}

const checkOf = (name: string, config: string, seed: number): string[] => [
  ...[COMMAND, 'check', `${name}.ts`, '--config', config],
  ...['--seed', String(seed), '--workers', '1', '--no-database'],
]

function simulate({ tlc, quint, folder }: Peers, instance: Instance, runs: number, seed: number) {
  const tlcFlags = `-simulate num=${runs} -depth ${DEPTH} -seed ${seed}`.split(' ')
  const quintFlags = `--max-samples ${runs} --max-steps ${DEPTH} --seed ${seed}`.split(' ')
  return {
    tlc: runTlc(tlc, instance, tlcFlags, folder),
    quint: runQuint(quint, writeQuintInstance(instance, folder), quintFlags, folder),
  }
}

function measureRuns(peers: Peers, instance: Instance, runs: number): { cpu: Figures; stepsPerRun: number[] } {
  const { tlc, quint } = simulate(peers, instance, runs, 1)
  const check = checkOf(instance.name, JSON.stringify(instance.constants), 1)
  const flags = `--runs ${runs} --depth ${DEPTH} --states 0 --guided 0 --json`.split(' ')
  const ours = timeProcess(process.execPath, [...check, ...flags], peers.folder)
  const cpu: Figures = [
    cpuAfter(` ${runs} traces generated`, tlc),
    cpuAfter('[ok]', quint),
    cpuAfter(`"runs": ${runs},`, ours),
  ]
  const quintStates = Number(/average=([\d.]+)/.exec(quint.stdout)?.[1])
  return { cpu, stepsPerRun: [quintStates - 1, JSON.parse(ours.stdout).targets[0].steps / runs] }
}

/** Returns the fixed cost in seconds and the marginal cost in milliseconds, from the seconds for few and for many runs. */
export function splitCosts(few: Figures, many: Figures): { fixed: Figures; marginal: Figures } {
  const slope = (tool: 0 | 1 | 2) => (many[tool] - few[tool]) / (MANY_RUNS - FEW_RUNS)
  if (many.some((seconds, tool) => seconds <= few[tool]!))
    throw new Error(
      `expected more runs to take longer in each tool, got ${few.join(', ')} s and then ${many.join(', ')} s`,
    )
  return {
    fixed: forEachTool((tool) => few[tool] - FEW_RUNS * slope(tool)),
    marginal: forEachTool((tool) => 1000 * slope(tool)),
  }
}

function measureBug(peers: Peers, instance: Instance, seed: number): Figures {
  const { tlc, quint } = simulate(peers, instance, BUG_RUNS_MAX, seed)
  const ours = secondsUntilBug(checkOf(instance.name, JSON.stringify(instance.constants), seed), peers.folder)
  return [cpuAfter(TLC_VIOLATION, tlc), cpuAfter(QUINT_VIOLATION, quint), ours]
}

function secondsUntilBug(check: readonly string[], folder: string): number {
  const seconds = secondsUntilCounterexample([...check, '--bail'], folder)
  if (seconds < WAIT_SECONDS_MAX) return seconds
  throw new Error(`expected a counterexample from ${check.join(' ')}, got none in ${WAIT_SECONDS_MAX} s`)
}

const medianFigures = (rounds: readonly Figures[]): Figures =>
  forEachTool((tool) => median(rounds.map((round) => round[tool])))

/** One measure, with the figures of each specification in the order of `SPECIFICATIONS`. */
interface Measure {
  readonly name: string
  readonly unit: string
  readonly figures: readonly Figures[]
}

/** Returns a table for each measure, and one of the ranges of all ratios. */
export function tablesOf(measures: readonly Measure[]): { header: string[]; rows: string[][] }[] {
  const ratiosOf = ([tlc, quint, ours]: Figures) => [ours / tlc, ours / quint]
  const details = measures.map(({ name, unit, figures }) => ({
    header: [`${name}, ${unit}`, 'TLC', 'Quint', 'Faultline', 'ratio to TLC', 'ratio to Quint'],
    rows: figures.map((each, i) => [SPECIFICATIONS[i]!.name, ...[...each, ...ratiosOf(each)].map(formatSignificant)]),
  }))
  const rows = measures.flatMap(({ name, figures }) =>
    ['TLC', 'Quint'].map((peer, i) => [
      `${name}, to ${peer}`,
      ...spreadCells(figures.map((each) => ratiosOf(each)[i]!)),
    ]),
  )
  return [...details, { header: ['ratio', ...SPREAD_HEADER], rows }]
}

/** Runs the command `peers <name>`, and writes its section. */
function compareWithBoth(
  name: string,
  title: string,
  measure: (peers: Peers) => { about: string; measures: Measure[] },
): void {
  const [tlc, quint] = [findTlc(), findQuint()]
  if (tlc === undefined || quint === undefined) return
  const { about, measures } = withModels('specifications', (folder) => {
    watchLoad()
    return measure({ tlc, quint, folder })
  })
  const tables = tablesOf(measures)
  for (const [i, { header, rows }] of tables.entries()) table(i === 0 ? about : '', header, rows)
  writeSection({
    name: `peers-${name}`,
    title,
    command: `npm run bench -- peers ${name}`,
    versions: [...tlc.versions, ...quint.versions],
    body: [about, ...tables.map(({ header, rows }) => markdown(header, rows))].join('\n\n'),
  })
}

export function compareRuns(): void {
  compareWithBoth('runs', 'Random runs compared with TLC and Quint', (peers) => {
    const results = SPECIFICATIONS.map((specification) => {
      const instance = instanceOf(specification, 'full')
      const [few, many] = [measureRuns(peers, instance, FEW_RUNS), measureRuns(peers, instance, MANY_RUNS)]
      return {
        ...splitCosts(few.cpu, many.cpu),
        steps: `${instance.name} ${many.stepsPerRun.map(formatCount).join(' and ')}`,
      }
    })
    const about =
      `The specifications of the large searches, with at most ${DEPTH} steps in a run. Whole processes on one thread are measured ` +
      `once with ${FEW_RUNS} runs and once with ${formatCount(MANY_RUNS)}. The marginal cost of a run is the slope between the two, so it includes ` +
      `warming up, and the fixed cost is the rest. Mean steps of a run in Quint and Faultline: ${results.map(({ steps }) => steps).join(', ')}. ` +
      'TLC does not report an exact mean.'
    const measures = [
      { name: 'fixed cost', unit: 's CPU', figures: results.map(({ fixed }) => fixed) },
      { name: 'marginal cost', unit: 'ms CPU', figures: results.map(({ marginal }) => marginal) },
    ]
    return { about, measures }
  })
}

const UNTIL_PRINTED =
  `CPU time of the whole process until it has printed the counterexample, on one thread; medians of ${SEEDS.length} seeds, ` +
  'run alternately. Only Faultline shrinks the counterexample.'

export function compareBugs(): void {
  compareWithBoth('bugs', 'Time to a bug, compared with TLC and Quint', (peers) => {
    const figures = SPECIFICATIONS.map((specification) =>
      medianFigures(SEEDS.map((seed) => measureBug(peers, instanceOf(specification, 'full', true), seed))),
    )
    const about =
      `${UNTIL_PRINTED} The specifications are those of the large searches, each with a bug. Faultline runs ` +
      `\`check --bail\`, and the peers do random runs of at most ${DEPTH} steps.`
    return { about, measures: [{ name: 'until printed', unit: 's CPU', figures }] }
  })
}

/** These designs choose amounts and lists from ranges that TLC would have to enumerate. */
export function compareBugsInData(): void {
  const quint = findQuint()
  if (quint === undefined) return
  const rows = withModels('random/choices', (folder) => {
    watchLoad()
    return ['deposits', 'flooding', 'lottery'].map((name) => {
      const rounds = SEEDS.map((seed) => {
        const flags = `--max-samples ${BUG_RUNS_MAX} --seed ${seed}`.split(' ')
        const theirs = cpuAfter(QUINT_VIOLATION, runQuint(quint, `${name}.qnt`, flags, folder))
        return { theirs, ours: secondsUntilBug(checkOf(name, 'bug', seed), folder) }
      })
      const [theirs, ours] = [median(rounds.map(({ theirs }) => theirs)), median(rounds.map(({ ours }) => ours))]
      return [name, ...[theirs, ours, ours / theirs].map(formatSignificant)]
    })
  })
  const about = `${UNTIL_PRINTED} Both tools keep their default depth. The specifications are in \`tools/bench/peers/random/choices/\`.`
  const section = { name: 'quint', title: 'Bugs in chosen data, compared with Quint', versions: quint.versions }
  reportTable('peers', { ...section, about, header: ['bug', 'Quint, s CPU', 'Faultline, s CPU', 'ratio'], rows }, true)
}
