/** Runs TLC (Java), and compares exhaustive searches with it. FAULTLINE_TLC names its `tla2tools.jar`. */
import { spawnSync } from 'node:child_process'
import { existsSync, mkdirSync, writeFileSync } from 'node:fs'
import { join, resolve } from 'node:path'
import { withTemporaryFolder } from '../paths.js'
import { type TimedProcess, timeProcess } from '../timed.js'
import type { Counts } from './ours.js'
import { report, reportAbsent, type Search, type Size } from './searches.js'
import { assignmentsOf, type Instance, instanceOf, SPECIFICATIONS, withModels } from './specifications.js'

/** The collector is the one that TLC asks for. Its default heap, a quarter of the memory, would make it slower and larger. */
const JAVA_FLAGS = ['-XX:+UseParallelGC', '-Xmx1g']

export interface Tlc {
  readonly jar: string
  readonly versions: readonly string[]
}

/** Reports the reason and returns `undefined` if TLC cannot be run. */
export function findTlc(): Tlc | undefined {
  const absent = (reason: string) => void reportAbsent('TLC', reason)
  const given = process.env.FAULTLINE_TLC
  if (given === undefined) return absent('set FAULTLINE_TLC to a tla2tools.jar from github.com/tlaplus/tlaplus')
  if (!existsSync(given)) return absent(`FAULTLINE_TLC names ${given}, which does not exist`)
  const java = spawnSync('java', ['-version'], { encoding: 'utf8' })
  if (java.status !== 0) return absent('no Java')
  const jar = resolve(given)
  const { stdout } = withTemporaryFolder((folder) => startTlc(jar, ['-help'], folder))
  const version = /Version (\d[\d.]*\d)/.exec(stdout)?.[1]
  if (version === undefined) return absent(`${given} does not print a version of TLC`)
  return { jar, versions: [`TLC ${version}`, `Java ${/"(.*)"/.exec(java.stderr)?.[1]}`] }
}

function startTlc(jar: string, args: readonly string[], folder: string): TimedProcess {
  // Unless this file in the user's home forbids it, TLC looks for a server that collects its statistics.
  mkdirSync(join(folder, '.tlaplus'), { recursive: true })
  writeFileSync(join(folder, '.tlaplus', 'esc.txt'), 'NO_STATISTICS\n')
  const folders = [`-Duser.home=${folder}`, `-Djava.io.tmpdir=${folder}`]
  return timeProcess('java', [...JAVA_FLAGS, ...folders, '-cp', jar, 'tlc2.TLC', ...args], folder)
}

/** Checks the invariant with one worker. `folder` holds the specifications. */
export function runTlc({ jar }: Tlc, instance: Instance, flags: readonly string[], folder: string): TimedProcess {
  const constants = assignmentsOf(instance, (value) => String(value).toUpperCase()).join(' ')
  writeFileSync(join(folder, `${instance.name}.cfg`), `INIT Init\nNEXT Next\nINVARIANT Safe\nCONSTANTS ${constants}\n`)
  // `-deadlock` allows a state without a successor.
  const common = ['-workers', '1', '-deadlock', '-noGenerateSpecTE']
  return withTemporaryFolder((states) =>
    startTlc(jar, [...common, '-metadir', states, ...flags, `${instance.name}.tla`], folder),
  )
}

export function countsOfTlc({ stdout, stderr, end }: Pick<TimedProcess, 'stdout' | 'stderr' | 'end'>): Counts | string {
  const done = /^([\d,]+) states generated, ([\d,]+) distinct states found, 0 states left on queue/m.exec(stdout)
  const number = (digits: string) => Number(digits.replaceAll(',', ''))
  if (end === 0 && done && stdout.includes('No error has been found'))
    return { generated: number(done[1]!), distinct: number(done[2]!) }
  const error = /^Error: .*$/m.exec(stdout)?.[0] ?? `${stdout}\n${stderr}`.trim().split('\n').at(-1)
  return `expected a search without error, got ${typeof end === 'number' ? `exit code ${end}` : end} and "${error}"`
}

const searchesOf = (size: 'small' | 'full'): Search[] =>
  SPECIFICATIONS.map((specification) => {
    const { name, constants } = instanceOf(specification, size)
    return {
      name: [name, ...Object.values(specification[size])].join(' '),
      theirs: [name, JSON.stringify(constants)],
      ours: { target: `${name}.ts`, config: constants, workers: 1 },
      rounds: 1,
    }
  })

export const tlcSearches: Readonly<Record<Size, readonly Search[]>> = {
  small: searchesOf('small'),
  full: searchesOf('full'),
  long: [],
}

const METHOD =
  'One run of each whole process, with one worker. The specifications in `tools/bench/peers/specifications/` hold messages in Sets, ' +
  `functions in Maps and sequences in Lists; the numbers are their constants. TLC runs with \`${JAVA_FLAGS.join(' ')}\`. ` +
  'It stores 64-bit fingerprints; Faultline stores exact states.'

export function compareTlc(size: Size, names: readonly string[]): void {
  const tlc = findTlc()
  if (tlc === undefined) return
  withModels('specifications', (folder) =>
    report({
      peer: 'TLC',
      size,
      versions: tlc.versions,
      searches: tlcSearches[size].map((search) => ({
        ...search,
        ours: { ...search.ours, target: join(folder, search.ours.target) },
      })),
      names,
      runTheirs: ([name, constants]) => {
        const run = runTlc(tlc, { name: name!, constants: JSON.parse(constants!) }, [], folder)
        return { ...run, counts: countsOfTlc(run) }
      },
      method: () => (size === 'full' ? METHOD : 'As for the large searches. Start-up dominates in both tools.'),
    }),
  )
}
