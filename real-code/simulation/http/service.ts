/** Declares a role that runs the entry file of a web service. */
import { type ErasedRole, ModelError } from '../../../kernel/index.js'
import { describeValue } from '../../../kernel/value/index.js'
import { ProgramState } from '../nodes/node-state.js'
import type { ProgramNodeState, ServiceRole } from '../types.js'
import { expectKnownOptions } from './options.js'

export interface HttpServiceOptions {
  /** The file that calls `listen()`: a path from the file that calls `simulation`, or a URL. */
  readonly entry: string | { readonly href: string }
  /** Its `process.env`, on top of the simulation's `env`. With either, a file such as `.env` counts as absent. */
  readonly env?: Readonly<Record<string, string | undefined>>
  /** The number of processes, unless `cluster` gives one. A request may reach any of them. Default: 1. */
  readonly replicas?: number
  /** The port of its API, if it listens on several. Default: the first on which it listens. */
  readonly port?: number
}

export const declaredServices = new WeakMap<ErasedRole, HttpServiceOptions>()

export function expectEnvironment(place: string, env: unknown): void {
  const isText = (value: unknown) => typeof value === 'string' || value === undefined
  if (env !== undefined && (typeof env !== 'object' || env === null || !Object.values(env).every(isText)))
    throw new ModelError(place, "expected env to be an object of strings, such as { POOL_SIZE: '2' }")
}

/**
 * A role whose nodes are processes that run an entry file, unmodified. Requests and faults begin once all of them listen.
 *
 *     roles: { api: httpService({ entry: 'src/main.ts', env: { DATABASE_URL: 'postgres://db/wallet' } }) }
 * @throws ModelError for an unknown or invalid option
 */
export function httpService(options: HttpServiceOptions): ServiceRole<Record<never, never>, ProgramNodeState<unknown>> {
  expectKnownOptions('httpService', options, ['entry', 'env', 'replicas', 'port'])
  const { entry, env, replicas = 1, port = 1 } = options
  if (typeof entry !== 'string' && typeof entry?.href !== 'string')
    throw new ModelError(
      'httpService',
      `expected entry to be the path or the URL of a file, got ${describeValue(entry)}`,
    )
  for (const [name, value] of Object.entries({ replicas, port }))
    if (!Number.isInteger(value) || value < 1)
      throw new ModelError(
        'httpService',
        `expected ${name} to be a whole number of at least 1, got ${describeValue(value)}`,
      )
  expectEnvironment('httpService', env)
  const definition: ErasedRole = { init: () => ProgramState() }
  declaredServices.set(definition, options)
  return { definition } as never
}
