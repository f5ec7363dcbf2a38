/** Runs SQL scripts, one for each node, under every interleaving. */
import { execFileSync } from 'node:child_process'
import { type AnyProtocol, type AnyView, System, viewOf } from '../../../../kernel/index.js'
import { findPostgresqlTool } from '../../../../real-systems/servers/index.js'
import { simulation } from '../../../simulation/index.js'
import { fieldIn, reachableStates } from '../inline-program.js'
import { programPath } from '../sandbox-driver.js'

/** SQL for the simple protocol, SQL and its values for the extended one, a wait for a notification, or the notifications so far. */
export type ScriptStatement =
  string | readonly unknown[] | { readonly notification: true } | { readonly received: true }
export type SqlScripts = readonly (readonly ScriptStatement[])[]

interface ScriptConfig {
  readonly scripts: SqlScripts
  readonly connection?: object
}

export const majorVersion = (): number =>
  Number(/\d+/.exec(execFileSync(findPostgresqlTool('postgres'), ['--version'], { encoding: 'utf8' })))

export const scriptSimulation = (db: object, options: object = {}): AnyProtocol =>
  simulation({
    name: 'scripts',
    file: programPath('sql-scripts.mjs'),
    config: { scripts: [[]], connection: {} } as ScriptConfig,
    cluster: ({ scripts }) => ({ app: scripts.length }),
    roles: { db: db as never },
    workload: ({ scripts }) =>
      scripts.map((_, value) => [{ f: 'run', value, at: [scripts.length === 1 ? 'app' : `app${value + 1}`] }]),
    ...options,
  }) as unknown as AnyProtocol

export interface ScriptOutcome {
  /** For each script, the result of each statement; `undefined` if its node crashed. */
  readonly results: (string[] | undefined)[]
  readonly data: Record<string, Record<string, unknown>[]>
}

export function scriptViews(
  protocol: AnyProtocol,
  config: ScriptConfig,
  faults: Record<string, number> = {},
): AnyView[] {
  const system = new System(protocol, { config, faults })
  return reachableStates(system).map((state) => viewOf(system, state))
}

/** The distinct descriptions of the states in which all scripts have ended, sorted. */
export function scriptOutcomes(
  protocol: AnyProtocol,
  config: ScriptConfig,
  describe: (outcome: ScriptOutcome) => string,
  faults?: Record<string, number>,
): string[] {
  const texts = scriptViews(protocol, config, faults).flatMap((view) => {
    const ends = view.history.filter(({ type }) => type !== 'invoke')
    if (ends.length < config.scripts.length) return []
    const results = config.scripts.map((_, i) => {
      const end = ends.find(({ process }) => Number(process) % config.scripts.length === i)!
      return end.type === 'ok' ? (JSON.parse(JSON.stringify(end.value)) as string[]) : undefined
    })
    return describe({ results, data: fieldIn(view, 'db', 'data') })
  })
  return [...new Set(texts)].sort()
}
