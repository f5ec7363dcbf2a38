/** Measures the CPU time from the start of a check until it prints its counterexample, beside another build. */
import { execFileSync } from 'node:child_process'
import { copyFileSync, existsSync, readdirSync, readFileSync, realpathSync, symlinkSync, writeFileSync } from 'node:fs'
import { join, resolve } from 'node:path'
import { median } from '../measure.js'
import { fromRoot, withTemporaryFolder } from '../paths.js'
import { markdown, writeSection } from '../results.js'
import { secondsUntilCounterexample, WAIT_SECONDS_MAX } from '../stopwatch.js'
import { table } from '../text.js'
import { BENCHMARK_BUGS, type BenchmarkBug } from './bugs.js'

export const FIRST_BUG_USAGE = 'first-bug <built checkout> [seeds] [pattern]'

const SEEDS_DEFAULT = 3

interface Wait {
  readonly seconds: number
  /** The length of the counterexample. Undefined if none was printed. */
  readonly steps: number | undefined
}

/** Writes the user's project, and returns the file to check. */
function writeProject(bug: BenchmarkBug, checkout: string, cwd: string): string {
  const isCopy = 'file' in bug && bug.file.endsWith('.diff')
  if (isCopy) {
    execFileSync(process.execPath, [join(checkout, 'dist/cli/main.js'), 'init', '.', '--from', bug.family], { cwd })
    // A diff belongs to the model that it was written for, so each build gets its own if it has one.
    const diff = existsSync(join(checkout, bug.file)) ? join(checkout, bug.file) : fromRoot(bug.file)
    execFileSync('git', ['apply', '-C1', diff], { cwd, stdio: 'pipe' })
  } else if ('file' in bug) copyFileSync(join(checkout, bug.file), join(cwd, 'mine.ts'))
  else writeFileSync(join(cwd, 'mine.ts'), bug.source)
  symlinkSync(realpathSync(join(checkout, 'node_modules')), join(cwd, 'node_modules'))
  return isCopy ? `${bug.family}.check.ts` : 'mine.ts'
}

function measureWait(bug: BenchmarkBug, checkout: string, seed: number): Wait {
  return withTemporaryFolder((cwd) => {
    const file = writeProject(bug, checkout, cwd)
    const flags = ['--expected', '--bail', '--workers', '1', '--no-database', '--seed', String(seed), '--out', 'traces']
    const seconds = secondsUntilCounterexample([join(checkout, 'dist/cli/main.js'), 'check', file, ...flags], cwd)
    const traces = existsSync(join(cwd, 'traces')) ? readdirSync(join(cwd, 'traces')) : []
    const lengths = traces.map(
      (name): number => JSON.parse(readFileSync(join(cwd, 'traces', name), 'utf8')).steps.length,
    )
    const steps = lengths.length === 0 ? undefined : Math.min(...lengths)
    return { seconds, steps }
  })
}

const secondsText = (waits: readonly Wait[]): string =>
  waits.map(({ seconds, steps }) => (steps === undefined ? `over ${WAIT_SECONDS_MAX}` : seconds.toFixed(1))).join(', ')

const stepsText = (waits: readonly Wait[]): string => waits.map(({ steps }) => steps ?? '-').join(', ')

export function benchFirstBug([given, seedCount, pattern]: readonly string[]): void {
  if (given === undefined) throw new Error(`expected ${FIRST_BUG_USAGE}`)
  const other = resolve(given)
  const seeds = Array.from({ length: Number(seedCount ?? SEEDS_DEFAULT) }, (_, i) => i + 1)
  const results = BENCHMARK_BUGS.filter(({ name }) => new RegExp(pattern ?? '').test(name)).map((bug) => {
    const pairs = seeds.map((seed) => ({
      own: measureWait(bug, fromRoot('.'), seed),
      peer: measureWait(bug, other, seed),
    }))
    const [own, peer] = [pairs.map((pair) => pair.own), pairs.map((pair) => pair.peer)]
    const ratios = pairs.map((pair) => pair.own.seconds / pair.peer.seconds)
    const row = [
      bug.name,
      secondsText(own),
      secondsText(peer),
      median(ratios).toFixed(2),
      stepsText(own),
      stepsText(peer),
    ]
    process.stderr.write(`${row.join(' | ')}\n`)
    return { own, peer, ratios, row }
  })
  const [own, peer] = [results.flatMap((each) => each.own), results.flatMap((each) => each.peer)]
  const worstOf = (waits: readonly Wait[]): number => Math.max(...waits.map(({ seconds }) => seconds))
  const medianStepsOf = (waits: readonly Wait[]): number => median(waits.flatMap(({ steps }) => steps ?? []))
  const commit = execFileSync('git', ['rev-parse', '--short=7', 'HEAD'], { cwd: other, encoding: 'utf8' }).trim()
  const about =
    `CPU seconds from the start of \`check --expected --bail --workers 1\` until it prints a counterexample, with seeds ${seeds.join(', ')}, ` +
    `beside the build at ${commit}. Each bug is a variant or an edited copy, and is checked in all configurations of its family. ` +
    'The way in which the first search shares its work was tuned on four Raft bugs, three of which are in this table.'
  const summary =
    `The median ratio of all checks is ${median(results.flatMap(({ ratios }) => ratios)).toFixed(2)}. ` +
    `The longest wait is ${(worstOf(own) / worstOf(peer)).toFixed(2)} of the other build's. ` +
    `The median counterexample has ${medianStepsOf(own)} steps, against ${medianStepsOf(peer)}.`
  const header = ['bug', 'seconds', `at ${commit}`, 'median ratio', 'steps', `at ${commit}`]
  const rows = results.map(({ row }) => row)
  table(about, header, rows)
  process.stdout.write(`${summary}\n`)
  if (pattern !== undefined) return
  const command = `npm run bench -- first-bug <built checkout> ${seeds.length}`
  writeSection({
    name: 'first-bug',
    title: 'Time to the first counterexample',
    command,
    body: `${about}\n\n${markdown(header, rows)}\n\n${summary}`,
  })
}
