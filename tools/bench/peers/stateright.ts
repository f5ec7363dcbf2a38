/** Compares with Stateright (Rust). Its crate includes the examples, which are built unmodified. */
import { spawnSync } from 'node:child_process'
import { cpSync, existsSync, mkdirSync, renameSync, rmSync, writeFileSync } from 'node:fs'
import { availableParallelism, tmpdir } from 'node:os'
import { dirname, join } from 'node:path'
import { type TimedProcess, timeProcess } from '../timed.js'
import type { Counts, FaultlineSearch } from './ours.js'
import { report, reportAbsent, type Search, type Size } from './searches.js'

export const STATERIGHT_VERSION = '0.31.0'
const EXAMPLES = ['2pc', 'paxos', 'single-copy-register', 'linearizable-register'] as const
type Example = (typeof EXAMPLES)[number]

const targets: Readonly<Record<Example, (n: number) => FaultlineSearch>> = {
  '2pc': (rms) => ({ target: 'specs/two-phase-commit', config: { rms } }),
  paxos: (clients) => ({ target: 'specs/paxos-register', config: { servers: 3, clients } }),
  'single-copy-register': (clients) => ({ target: 'specs/single-copy-register', config: { servers: 1, clients } }),
  'linearizable-register': (clients) => ({ target: 'specs/abd-register', config: { servers: 3, clients } }),
}

const search = (example: Example, n: number, more: Partial<Search> = {}): Search => ({
  name: `${example} ${n}`,
  theirs: [example, 'check', String(n)],
  ours: targets[example](n),
  rounds: 3,
  ...more,
})

/**
 * Stateright's symmetry reduction sorts only the resource managers' states, so its count depends on the search order.
 */
const symmetric = (rms: number, ourDistinct: number): Search =>
  search('2pc', rms, {
    name: `2pc ${rms}, symmetry`,
    theirs: ['2pc', 'check-sym', String(rms)],
    ours: { ...targets['2pc'](rms), reductions: 'symmetry' },
    ourDistinct,
  })

export const staterightSearches: Readonly<Record<Size, readonly Search[]>> = {
  small: [
    search('2pc', 5),
    search('2pc', 6),
    symmetric(5, 314),
    symmetric(10, 3_300),
    search('paxos', 2),
    search('single-copy-register', 2),
    search('single-copy-register', 3),
    search('linearizable-register', 1),
  ],
  full: [
    search('paxos', 3),
    search('paxos', 6, { rounds: 1 }),
    search('single-copy-register', 4),
    search('2pc', 8),
    search('2pc', 9, { rounds: 1 }),
  ],
  long: [search('linearizable-register', 2, { rounds: 1 }), search('2pc', 10, { rounds: 1 })],
}

const methods: Readonly<Record<Size, string>> = {
  full:
    `Whole processes on Stateright's own examples, each with a thread per processor (${availableParallelism()}). Medians of three ` +
    'alternating runs; one run for searches above 9 million states. Stateright polls once a second for the end of its ' +
    'search, so up to a second of its wall time is idle. It stores 64-bit fingerprints; Faultline stores exact states.',
  small:
    "As for the large searches. Stateright's wall time here is its polling interval, so compare CPU time, which for " +
    'Faultline is mostly start-up. A ratio is unknown where Stateright takes under 0.01 s. With symmetry, Stateright ' +
    '(first count) finds more states than there are orbits; Faultline must find exactly the orbits.',
  long: 'As for the large searches, with one run each.',
}

export async function compareStateright(size: Size, names: readonly string[]): Promise<void> {
  const built = build()
  if ('absent' in built) return reportAbsent('Stateright', built.absent)
  report({
    peer: 'Stateright',
    size,
    versions: [`Stateright ${STATERIGHT_VERSION}`, built.rust],
    searches: staterightSearches[size],
    names,
    runTheirs: ([example, ...args]) => {
      const run = timeProcess(join(built.examples, example!), args, tmpdir())
      return { ...run, counts: countsOfStateright(run) }
    },
    method: () => methods[size],
  })
}

export function countsOfStateright({
  stdout,
  stderr,
  end,
}: Pick<TimedProcess, 'stdout' | 'stderr' | 'end'>): Counts | string {
  const done = /^Done\. states=(\d+), unique=(\d+), /m.exec(stdout)
  if (end === 0 && done) return { generated: Number(done[1]), distinct: Number(done[2]) }
  const last = `${stdout}\n${stderr}`.trim().split('\n').at(-1)
  return `expected a line "Done. states=…, unique=…", got ${typeof end === 'number' ? `exit code ${end}` : end} and "${last}"`
}

interface BuiltExamples {
  readonly examples: string
  readonly rust: string
}

/** Builds the examples in a cached temporary folder, or returns the reason why it cannot. */
function build(): BuiltExamples | { readonly absent: string } {
  const rust = spawnSync('rustc', ['--version'], { encoding: 'utf8' })
  if (rust.status !== 0) return { absent: 'no Rust compiler' }
  const folder = join(tmpdir(), 'faultline-peers', `stateright-${STATERIGHT_VERSION}`)
  const source = join(folder, 'source')
  if (!existsSync(source)) {
    process.stdout.write(`Fetching and building Stateright ${STATERIGHT_VERSION}, which takes minutes, once.\n`)
    const crate = fetch(join(folder, 'project'))
    if ('absent' in crate) return crate
    // Copy, then rename, so that an interrupted copy is never mistaken for a complete one.
    const copy = `${source}-${process.pid}`
    cpSync(crate.folder, copy, { recursive: true })
    renameSync(copy, source)
  }
  const target = join(folder, 'target')
  // `--locked` uses the crate's own dependency versions. The build is incremental.
  const args = [
    'build',
    '--release',
    '--locked',
    '--target-dir',
    target,
    ...EXAMPLES.flatMap((each) => ['--example', each]),
  ]
  const made = spawnSync('cargo', args, { cwd: source, encoding: 'utf8' })
  if (made.status !== 0) return { absent: `its examples could not be built: ${errorOf(made.stderr ?? '')}` }
  return { examples: join(target, 'release', 'examples'), rust: rust.stdout.trim().split(' (')[0]! }
}

/** Fetches the crate through a stub project that depends on it, and returns its folder. */
function fetch(project: string): { readonly folder: string } | { readonly absent: string } {
  rmSync(project, { recursive: true, force: true })
  mkdirSync(project, { recursive: true })
  writeFileSync(join(project, 'lib.rs'), '')
  writeManifest(project, '[lib]\npath = "lib.rs"')
  const args = ['metadata', '--format-version', '1']
  const { status, stdout, stderr } = spawnSync('cargo', args, { cwd: project, encoding: 'utf8', maxBuffer: 2 ** 28 })
  if (status !== 0) return { absent: `cargo could not fetch it: ${errorOf(stderr ?? '')}` }
  const { packages } = JSON.parse(stdout) as { packages: { name: string; manifest_path: string }[] }
  return { folder: dirname(packages.find(({ name }) => name === 'stateright')!.manifest_path) }
}

function writeManifest(project: string, target: string): void {
  const header = '[package]\nname = "faultline-peers"\nversion = "0.0.0"\nedition = "2024"'
  writeFileSync(
    join(project, 'Cargo.toml'),
    `${header}\n\n${target}\n\n[dependencies]\nstateright = "=${STATERIGHT_VERSION}"\n`,
  )
}

/** Builds a program of one file that uses Stateright, in a cached temporary folder. */
export function buildStaterightProgram(source: string): { readonly program: string; readonly rust: string } {
  const project = join(tmpdir(), 'faultline-peers', `stateright-${STATERIGHT_VERSION}`, 'program')
  mkdirSync(project, { recursive: true })
  writeManifest(project, `[[bin]]\nname = "program"\npath = ${JSON.stringify(source)}`)
  const made = spawnSync('cargo', ['build', '--release'], { cwd: project, encoding: 'utf8' })
  if (made.status !== 0)
    throw new Error(`expected cargo to build ${source}, got: ${errorOf(made.stderr ?? 'no cargo')}`)
  const rust = spawnSync('rustc', ['--version'], { encoding: 'utf8' }).stdout.split(' (')[0]!
  return { program: join(project, 'target', 'release', 'program'), rust }
}

const errorOf = (stderr: string): string =>
  /^error.*$/m.exec(stderr)?.[0] ?? stderr.trim().split('\n').at(-1) ?? 'no reason given'
