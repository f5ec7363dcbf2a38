/** The entry point of `npm run bench`. Benchmarks print figures; they are not tests. */

import { spawnSync } from 'node:child_process'
import { performance } from 'node:perf_hooks'
import { schedulers } from '../../explore/index.js'
import { benchAudit } from './audit.js'
import { benchBugs } from './bugs.js'
import { benchDetection, type Detection } from './detection.js'
import { benchFirstBug, FIRST_BUG_USAGE } from './first-bug/main.js'
import { benchGuided } from './guided.js'
import { benchHistories } from './history-report.js'
import { benchImplementation, IMPLEMENTATION_USAGE } from './implementation.js'
import { isolation } from './isolation-report.js'
import { watchLoad } from './load.js'
import { benchLogs, LOGS_USAGE } from './logs.js'
import { benchLong } from './long.js'
import { benchNaive } from './naive.js'
import { benchPages } from './pages.js'
import { fromRoot } from './paths.js'
import { benchPhaseCosts } from './phase-costs.js'
import { benchPhaseFindings } from './phase-findings.js'
import { benchPhases } from './phases.js'
import { benchProvable, PROVABLE_USAGE } from './provable.js'
import { benchRandomRuns } from './random-runs.js'
import { benchRecord, RECORD_USAGE } from './record.js'
import { benchReplicated } from './replicated.js'
import { machine } from './results.js'
import { benchSampling } from './sampling.js'
import { benchSeeds, SEEDS_USAGE } from './seeds.js'
import { benchServers, SERVERS_USAGE } from './servers.js'
import { benchShrinking, percentile } from './shrinking.js'
import { benchSimulation, benchSimulationMemory } from './simulation.js'
import { benchSizes } from './sizes.js'
import { benchSpark, SPARK_USAGE } from './spark.js'
import { benchSteps } from './steps.js'
import { benchSymbolic } from './symbolic.js'
import { formatCount, table } from './text.js'
import { benchThreads } from './threads.js'
import { benchVersus, VERSUS_USAGE } from './versus.js'
import { benchWaiting } from './waiting.js'

process.stdout.write(`${machine()}\n`)

/** Runs per seed, as in a default check. */
const DETECTION_RUNS = 10_000
const DETECTION_SEEDS = 20

function printSpeed(): void {
  table(
    'Sampling, one thread, every property judged',
    ['protocol and config', 'steps', 'steps/s cold', 'steps/s warm', 'memo hits', 'local states'],
    benchSampling().map((row) => [
      row.name,
      formatCount(row.steps),
      formatCount(row.cold),
      formatCount(row.warm),
      `${(row.memoHitRate * 100).toFixed(2)}%`,
      formatCount(row.localStates),
    ]),
  )

  const main = fromRoot('dist/cli/main.js')
  const begin = performance.now()
  const { status } = spawnSync(process.execPath, [main, 'check', '--quiet'], { stdio: 'ignore' })
  table(
    'The whole of `faultline check`, as a process with its default workers',
    ['command', 'seconds', 'exit code'],
    [['faultline check', ((performance.now() - begin) / 1000).toFixed(1), String(status)]],
  )
}

/** Prints row by row, because the whole table takes a long time. */
function printDetection(only: string | undefined): void {
  const cell = ({ found, runs, seconds }: Detection) =>
    runs === Infinity ? `found ${found}/${DETECTION_SEEDS}` : `${formatCount(runs)} (${seconds.toFixed(2)} s)`
  const print = (cells: readonly string[]) =>
    process.stdout.write(`${cells.map((text, i) => (i === 0 ? text.padEnd(40) : text.padStart(17))).join('')}\n`)
  process.stdout.write(
    `\nRuns (and seconds of processor time) until a planted bug is caught, median of ${DETECTION_SEEDS} seeds, at most ${formatCount(DETECTION_RUNS)} runs each\n`,
  )
  print(['planted bug', ...schedulers.map(({ name }) => name)])
  for (const { bug, detections } of benchDetection(DETECTION_SEEDS, DETECTION_RUNS, only))
    print([bug, ...detections.map(cell)])
}

const SHRINKING_SEEDS = 10

/** Prints row by row. */
function printShrinking(only: string | undefined): void {
  const print = ([bug, ...cells]: readonly string[]) =>
    process.stdout.write(`${bug!.padEnd(40)}${cells.map((text) => text.padStart(14)).join('')}\n`)
  process.stdout.write(
    `\nShrinking what ${SHRINKING_SEEDS} seeds find: median (p90) steps and milliseconds of processor time, how many were\n` +
      'proved shortest, and how many different traces there are\n',
  )
  print(['planted bug', 'found', 'steps before', 'best known', 'steps', 'milliseconds', 'proved', 'traces'])
  for (const row of benchShrinking(SHRINKING_SEEDS, DETECTION_RUNS, only)) {
    const { bug, found, before, shortestKnown, lengths, milliseconds, proved, distinct } = row
    print([
      bug,
      `${found}/${SHRINKING_SEEDS}`,
      formatCount(before),
      String(shortestKnown ?? '?'),
      `${percentile(lengths, 50)} (${percentile(lengths, 90)})`,
      `${formatCount(percentile(milliseconds, 50))} (${formatCount(percentile(milliseconds, 90))})`,
      `${proved}/${found}`,
      String(distinct),
    ])
  }
}

/** Runs for ten minutes by default. */
function printLongRun(seconds = '600'): void {
  const given = Number(seconds)
  const print = (cells: readonly string[]) =>
    process.stdout.write(`${cells.map((text) => text.padStart(16)).join('')}\n`)
  process.stdout.write('\nRaft, 3 servers, crash, loss and partition, every property judged, one thread\n')
  print(['seconds', 'steps', 'steps/s (CPU)', 'interned values', 'memory, MB'])
  for (const row of benchLong(given, given / 20))
    print([
      row.seconds.toFixed(0),
      formatCount(row.steps),
      formatCount(row.stepsPerSecond),
      formatCount(row.interned),
      formatCount(row.rssBytes / 1e6),
    ])
}

const [what = 'speed', only, pattern, runs] = process.argv.slice(2)
// A trial is a measured child process; its parent watches the load.
if (only !== 'trial') watchLoad()
if (what === 'speed') printSpeed()
else if (what === 'long') printLongRun(only)
else if (what === 'bugs') benchBugs(only)
else if (what === 'detection') printDetection(only)
else if (what === 'guided')
  benchGuided(only, pattern === undefined ? undefined : Number(pattern), runs === undefined ? undefined : Number(runs))
else if (what === 'first-bug') benchFirstBug(process.argv.slice(3))
else if (what === 'seeds') await benchSeeds(process.argv.slice(3))
else if (what === 'waiting') await benchWaiting()
else if (what === 'shrinking') printShrinking(only)
else if (what === 'simulation') benchSimulation()
else if (what === 'simulation-memory') benchSimulationMemory(only === undefined ? undefined : Number(only))
else if (what === 'implementation') await benchImplementation(process.argv.slice(3))
else if (what === 'logs') benchLogs(process.argv.slice(3))
else if (what === 'replicated') await benchReplicated()
else if (what === 'servers') await benchServers(process.argv.slice(3))
else if (what === 'phases' && only === 'findings') benchPhaseFindings(process.argv.slice(4))
else if (what === 'phases' && only === 'costs') await benchPhaseCosts(pattern)
else if (what === 'phases') benchPhases()
else if (what === 'audit') benchAudit()
else if (what === 'steps') benchSteps()
else if (what === 'symbolic') benchSymbolic(only)
else if (what === 'histories') benchHistories()
else if (what === 'isolation') isolation(only)
else if (what === 'pages') await benchPages(only)
else if (what === 'sizes') benchSizes()
else if (what === 'playground') await (await import('./playground.js')).benchPlayground()
else if (what === 'record') await benchRecord(process.argv.slice(3))
else if (what === 'random') benchRandomRuns()
else if (what === 'naive') await benchNaive(process.argv.slice(3))
else if (what === 'threads') benchThreads()
else if (what === 'provable') benchProvable(process.argv.slice(3))
else if (what === 'spark') await benchSpark(process.argv.slice(3))
else if (what === 'versus') await benchVersus(only, pattern)
else if (what === 'peers') await import('./peers/main.js')
else {
  process.stderr.write(
    `expected speed, long [seconds], audit, phases [costs [pattern]|findings [pattern] [seeds] [command]], steps, symbolic [protocol], simulation, simulation-memory [seconds], histories, isolation [anomalies|weak|logs|levels|phantoms|file], pages [once], sizes, playground, replicated, peers [peer …] [small|full|long], random, naive, threads, waiting, ${IMPLEMENTATION_USAGE}, ${LOGS_USAGE}, ${SERVERS_USAGE}, ${RECORD_USAGE}, ${PROVABLE_USAGE}, ${SPARK_USAGE}, ${VERSUS_USAGE}, ${SEEDS_USAGE}, ${FIRST_BUG_USAGE}, bugs [bug], guided [pattern] [seeds] [steps], detection [bug] or shrinking [bug], got ${what}\n`,
  )
  process.exitCode = 254
}
