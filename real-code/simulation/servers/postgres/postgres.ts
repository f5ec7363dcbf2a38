/** A real PostgreSQL as a role of a simulation. */

import { spawnSync } from 'node:child_process'
import { type Json, ModelError } from '../../../../kernel/index.js'
import { findPostgresqlTool } from '../../../../real-systems/servers/index.js'
import { checkCallOptions } from '../../../shared/index.js'
import type { ServerSpec } from '../driver.js'
import { type ServerRole, serverRole } from '../role.js'
import { sessionTimesIn } from './session-times.js'
import { type PostgresSetup, resolveSetup } from './setup/resolve.js'

const MAJOR_VERSION_MIN = 13

/** `Rows` has the type of one row for each query of `watch`. */
export interface PostgresOptions<Rows> {
  /** Creates the schema and the first rows: SQL, the URL of an SQL file or a folder of migrations, a command, or a list of these. */
  readonly setup?: PostgresSetup | readonly PostgresSetup[]
  /** Queries whose committed results properties read as `data`. */
  readonly watch?: { readonly [Name in keyof Rows]: string }
}

type WatchedRows<Rows> = {
  [Name in keyof Rows]: (unknown extends Rows[Name] ? Record<string, unknown> : Rows[Name])[]
}

function installedVersion(): string {
  const { stdout } = spawnSync(findPostgresqlTool('postgres'), ['--version'], { encoding: 'utf8' })
  const version = /\d+(\.\d+)?/.exec(stdout ?? '')?.[0]
  if (version === undefined || Number.parseInt(version, 10) < MAJOR_VERSION_MIN)
    throw new ModelError(
      'postgres',
      `expected PostgreSQL ${MAJOR_VERSION_MIN} or newer, got ${version ?? 'a program that does not start'}`,
    )
  return version
}

/**
 * A private PostgreSQL server. Programs connect to it with their usual driver, using the name of the role as the host.
 *
 *     roles: {
 *       db: postgres<{ accounts: { balance: number } }>({
 *         setup: new URL('migrations/', import.meta.url),
 *         watch: { accounts: 'select balance from accounts order by id' },
 *       }),
 *     }
 */
export function postgres<Rows = Record<never, never>>(
  options: PostgresOptions<Rows> = {},
): ServerRole<WatchedRows<Rows>> {
  checkCallOptions(postgres, 'postgres', options, ['setup', 'watch'])
  const { setup = [], watch = {} } = options
  if (
    typeof watch !== 'object' ||
    Array.isArray(watch) ||
    Object.values(watch).some((query) => typeof query !== 'string')
  )
    throw new ModelError('postgres', `expected watch to map names to queries, got ${JSON.stringify(watch)}`)
  const given = { setup: resolveSetup(setup), watch }
  const specOf = (options: unknown): ServerSpec => ({ kind: 'postgres', options: options as Json })
  return serverRole(specOf(given), installedVersion, (texts) =>
    specOf({ ...given, sessionTimes: sessionTimesIn([...texts, JSON.stringify(given)]) }),
  )
}
