/** The subjects of the benchmarks of whole checks. Most lie in the folder of conformance data, and each is copied before it runs. */
import { execFileSync } from 'node:child_process'
import { cpSync, readdirSync, realpathSync, symlinkSync } from 'node:fs'
import { basename, join } from 'node:path'
import { dataFolder } from './histories.js'
import { fromRoot } from './paths.js'

export interface BuggySubject {
  readonly name: string
  /** Whether a search was tuned on it. The others were set aside. */
  readonly isTuned?: boolean
  /** Fills an empty folder for the given command line, and returns the arguments of `check`. */
  readonly setUp: (folder: string, command: string) => string[]
}

function copied(name: string, source: string, args: string, packages = 'node_modules'): BuggySubject {
  const setUp = (folder: string): string[] => {
    cpSync(source, folder, { recursive: true, filter: (path) => basename(path) !== 'node_modules' })
    symlinkSync(realpathSync(fromRoot(packages)), join(folder, 'node_modules'))
    return args.split(' ')
  }
  return { name, setUp }
}

/** Returns the file of the suite. */
export function copyFamily(family: string, folder: string, command: string): string {
  execFileSync(process.execPath, [command, 'init', '.', '--from', family], { cwd: folder })
  symlinkSync(fromRoot('node_modules'), join(folder, 'node_modules'))
  return join(folder, `${family}.check.ts`)
}

const paper = (name: string, config = 'general'): BuggySubject =>
  copied(`papers/${name}`, join(dataFolder, 'papers'), `${name}.ts/published --config ${config}`)

const FAMILIES_OF_EDITS: Readonly<Record<string, string>> = {
  crdt: 'crdt-state',
  leaders: 'multi-leader',
  quorum: 'quorum-store',
  saga: 'order-saga',
  sink: 'idempotent-sink',
}

/** No configuration is named, so all of them share the budgets. */
function variant(file: string): BuggySubject {
  const [name, source] = [`variants/${file}`, join(dataFolder, 'variants')]
  if (!file.endsWith('.diff')) return copied(name, source, file)
  const setUp = (folder: string, command: string): string[] => {
    const suite = copyFamily(FAMILIES_OF_EDITS[file.split('-')[1]!]!, folder, command)
    execFileSync('git', ['apply', '-C1', join(source, file)], { cwd: folder })
    return [suite]
  }
  return { name, setUp }
}

const LIBRARIES = 'real-code/test/libraries/packages'

export const buggySubjects = (): BuggySubject[] => [
  ...[paper('epaxos'), paper('zyzzyva', 'general-twin'), paper('fast-hotstuff')].map((each) => ({
    ...each,
    isTuned: true,
  })),
  ...['chord', 'craq', 'bookkeeper'].map((name) => paper(name)),
  ...readdirSync(join(dataFolder, 'variants'))
    .filter((file) => file.startsWith('bug-'))
    .map(variant),
  ...['commit', 'inbox', 'orset', 'paxos', 'ring', 'saga', 'sync'].map((name) =>
    copied(`designs/${name}`, join(dataFolder, 'designs'), `${name}.ts`),
  ),
  ...['invariant-hides-starvation', 'machine-starves', 'machine-deadlocks', 'stuck-run-not-judged'].map((name) =>
    copied(`liveness/${name}`, join(dataFolder, 'inputs-liveness', name), 'model.ts'),
  ),
  ...['collabs.check.ts/map', 'valtio-yjs.check.ts', 'yjs-orderedtree.check.ts'].map((target) =>
    copied(`libraries/${target}`, fromRoot(LIBRARIES), target, `${LIBRARIES}/node_modules`),
  ),
]
