/** The version of the installed Redis. */
import { spawnSync } from 'node:child_process'
import { ModelError } from '../../../../kernel/index.js'
import { findRedisTool } from '../../../../real-systems/servers/index.js'

export const isValkey = (version: string): boolean => version.includes('+valkey.')

export function installedRedisVersion(): string {
  const { stdout } = spawnSync(findRedisTool('redis-server'), ['--version'], { encoding: 'utf8' })
  const [version, major, minor] = /(?<=v=)(\d+)\.(\d+)\.\d+/.exec(stdout ?? '') ?? []
  if (version === undefined || Number(major) < 6 || (major === '6' && Number(minor) < 2))
    throw new ModelError('redis', `expected Redis 6.2 or newer, got ${version ?? 'a program that does not start'}`)
  // Valkey tells its clients that it is Redis 7.2.4.
  return stdout.startsWith('Valkey') ? `7.2.4+valkey.${version}` : version
}
