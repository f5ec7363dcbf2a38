/**
 * Compares with Quint's simulator, on designs that choose data: the time until a bug is printed. Each is written for both tools, in
 * `random/choices/`. Quint comes from npm; FAULTLINE_QUINT overrides the path of its `cli.js`.
 */
import { spawnSync } from 'node:child_process'
import { copyFileSync, existsSync, mkdirSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { watchLoad } from '../load.js'
import { median } from '../measure.js'
import { COMMAND, peerSource, withTemporaryFolder } from '../paths.js'
import { reportTable } from '../results.js'
import { formatSignificant } from '../spread.js'
import { type TimedProcess, timeProcess } from '../timed.js'
import { reportAbsent } from './searches.js'

const VERSION = '0.35.0'
const MODELS = ['deposits', 'flooding', 'lottery'] as const
const SEEDS = [1, 2, 3]

const HEADER = ['bug', 'Quint, s CPU', 'Faultline, s CPU', 'ratio']
const METHOD =
  `CPU time of the whole process until it has printed the counterexample, on one thread; medians of ${SEEDS.length} seeds, run alternately. ` +
  'Both tools keep their default depth. Quint runs its TypeScript back end, and not the faster one in Rust. Only Faultline shrinks the ' +
  'counterexample. The specifications are in `tools/bench/peers/random/choices/`.'

export async function compareQuint(): Promise<void> {
  const found = findQuint()
  if ('absent' in found) return reportAbsent('Quint', found.absent)
  watchLoad()
  const rows = MODELS.map((model) => {
    const rounds = SEEDS.map((seed) => measureRound(found.cli, model, seed))
    const [theirs, ours] = [median(rounds.map(({ theirs }) => theirs)), median(rounds.map(({ ours }) => ours))]
    return [model, ...[theirs, ours, ours / theirs].map(formatSignificant)]
  })
  const section = { name: 'quint', title: 'Bugs in chosen data, compared with Quint', versions: [`Quint ${VERSION}`] }
  reportTable('peers', { ...section, about: METHOD, header: HEADER, rows }, true)
}

function measureRound(cli: string, model: string, seed: number): { readonly theirs: number; readonly ours: number } {
  // Outside the repository, whose tsconfig.json maps `faultline` to the sources.
  return withTemporaryFolder((folder) => {
    for (const file of [`${model}.qnt`, `${model}.ts`])
      copyFileSync(peerSource(`random/choices/${file}`), join(folder, file))
    const run = (...args: readonly string[]) => timeProcess(process.execPath, [...args, '--seed', String(seed)], folder)
    const theirs = run(
      cli,
      'run',
      `${model}.qnt`,
      '--backend',
      'typescript',
      '--invariant',
      'safe',
      '--max-samples',
      '100000',
    )
    const ours = run(COMMAND, 'check', `${model}.ts`, '--config', 'bug', '--workers', '1')
    return { theirs: secondsToBug(theirs, '[violation]'), ours: secondsToBug(ours, 'VIOLATED') }
  })
}

function secondsToBug({ end, cpu, stdout, stderr }: TimedProcess, violation: string): number {
  if (end === 1 && stdout.includes(violation) && cpu !== undefined) return cpu
  throw new Error(`expected a violation and GNU time, got ${end}: ${(stderr || stdout).trim()}`)
}

/** Installs Quint into a cached temporary folder, or returns the reason why it cannot. */
function findQuint(): { readonly cli: string } | { readonly absent: string } {
  const given = process.env.FAULTLINE_QUINT
  if (given !== undefined)
    return existsSync(given) ? { cli: given } : { absent: `FAULTLINE_QUINT names ${given}, which does not exist` }
  const folder = join(tmpdir(), 'faultline-peers', `quint-${VERSION}`)
  const cli = join(folder, 'node_modules/@informalsystems/quint/dist/src/cli.js')
  if (existsSync(cli)) return { cli }
  mkdirSync(folder, { recursive: true })
  const install = ['install', '--prefix', folder, '--ignore-scripts', `@informalsystems/quint@${VERSION}`]
  const { stderr, error } = spawnSync('npm', install, { encoding: 'utf8' })
  return existsSync(cli)
    ? { cli }
    : { absent: `npm could not install it: ${error?.message ?? stderr.trim().split('\n')[0]}` }
}
