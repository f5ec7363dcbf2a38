/** A real Redis as a role of a simulation. */

import { ModelError } from '../../../../kernel/index.js'
import { checkCallOptions } from '../../../shared/index.js'
import { type ServerRole, serverRole } from '../role.js'
import { installedRedisVersion } from './version.js'

/** A line as for `redis-cli`, such as `SET greeting "good day"`, or its words. */
type RedisCommand = string | readonly (string | number)[]

/** `Replies` has the type of the reply to each command of `watch`. */
export interface RedisOptions<Replies> {
  /** Commands that create the first keys: a list, or text with one on each line. */
  readonly setup?: string | readonly RedisCommand[]
  /** Commands whose replies properties read as `data`. A hash is a map, and a missing value is `null`. */
  readonly watch?: { readonly [Name in keyof Replies]: RedisCommand }
  /** The database in which `setup` and `watch` run. Default: 0. */
  readonly database?: number
}

const WORD = /\s*(?:"((?:[^"\\]|\\.)*)"|'([^']*)'|([^\s"']\S*))(?=\s|$)/gy
const ESCAPES: Readonly<Record<string, string>> = { n: '\n', r: '\r', t: '\t' }

function splitCommand(option: string, command: unknown): string[] {
  const isWord = (word: unknown) => typeof word === 'string' || typeof word === 'number'
  if (Array.isArray(command) && command.length > 0 && command.every(isWord)) return command.map(String)
  const words = typeof command === 'string' ? [...command.matchAll(WORD)] : []
  if (words.length === 0 || words.map(([text]) => text).join('') !== (command as string).trimEnd())
    throw new ModelError(
      'redis',
      `expected a command in ${option}, as a line with balanced quotes or a list of words, got ${JSON.stringify(command)}`,
    )
  return words.map(([, double, single, bare]) => single ?? bare ?? double!.replace(/\\(.)/g, (_, c) => ESCAPES[c] ?? c))
}

/**
 * A private Redis server. Programs connect to it with their usual client, using the name of the role as the host.
 *
 *     roles: {
 *       cache: redis<{ stock: string | null }>({ setup: 'SET stock 1', watch: { stock: 'GET stock' } }),
 *     }
 */
export function redis<Replies = Record<never, never>>(options: RedisOptions<Replies> = {}): ServerRole<Replies> {
  checkCallOptions(redis, 'redis', options, ['setup', 'watch', 'database'])
  const { setup = [], watch = {}, database = 0 } = options
  if (typeof watch !== 'object' || watch === null || Array.isArray(watch))
    throw new ModelError('redis', `expected watch to map names to commands, got ${JSON.stringify(watch)}`)
  const commands: unknown =
    typeof setup === 'string' ? setup.split(/\r?\n/).filter((line) => line.trim() !== '') : setup
  if (!Array.isArray(commands))
    throw new ModelError('redis', `expected setup to be text or a list of commands, got ${JSON.stringify(setup)}`)
  const spec = {
    database,
    setup: commands.map((command) => splitCommand('setup', command)),
    watch: Object.fromEntries(Object.entries(watch).map(([name, each]) => [name, splitCommand(`watch.${name}`, each)])),
  }
  return serverRole({ kind: 'redis', options: spec }, installedRedisVersion)
}
