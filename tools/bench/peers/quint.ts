/** Runs Quint's simulator with its evaluator in Rust. FAULTLINE_QUINT names its `quint` command, or the `cli.js` behind it. */
import { existsSync, realpathSync, writeFileSync } from 'node:fs'
import { createRequire } from 'node:module'
import { join } from 'node:path'
import { type TimedProcess, timeProcess } from '../timed.js'
import { reportAbsent } from './searches.js'
import { assignmentsOf, type Instance } from './specifications.js'

export interface Quint {
  readonly cli: string
  readonly versions: readonly string[]
}

/** Reports the reason and returns `undefined` if Quint cannot be run, or would first download its evaluator. */
export function findQuint(): Quint | undefined {
  const absent = (reason: string) => void reportAbsent('Quint', reason)
  const given = process.env.FAULTLINE_QUINT
  if (given === undefined) return absent('set FAULTLINE_QUINT to the `quint` command of @informalsystems/quint')
  if (!existsSync(given)) return absent(`FAULTLINE_QUINT names ${given}, which does not exist`)
  const cli = realpathSync(given)
  const load = createRequire(cli)
  const evaluator: string = load('./rust/binaryManager.js').QUINT_EVALUATOR_VERSION
  const program = join(load('./config.js').rustEvaluatorDir(evaluator), 'quint_evaluator')
  if (!existsSync(program)) return absent(`its evaluator is not at ${program}; install it there, or set QUINT_HOME`)
  return { cli, versions: [`Quint ${load('./version.js').version} with evaluator ${evaluator}`] }
}

/** Writes a module that gives a specification its constants, and returns the file's name. */
export function writeQuintInstance(instance: Instance, folder: string): string {
  const { name } = instance
  const module = `module main { import ${name}(${assignmentsOf(instance).join(', ')}).* from "./${name}" }\n`
  writeFileSync(join(folder, 'main.qnt'), module)
  return 'main.qnt'
}

/** Checks the invariant `safe` in random runs, on one thread. */
export function runQuint({ cli }: Quint, file: string, flags: readonly string[], folder: string): TimedProcess {
  const common = ['--backend', 'rust', '--n-threads', '1', '--invariant', 'safe']
  return timeProcess(process.execPath, [cli, 'run', file, ...common, ...flags], folder)
}
