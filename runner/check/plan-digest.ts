/**
 * Computes a digest of what the arguments of a check resolved to: its targets, configurations, properties, expectations
 * and simulated programs. Each shard records it, and `merge` refuses shards whose digest differs from its own.
 *
 * Comparing the model's source files would not be enough. They may read the environment, or name a program to simulate
 * without importing it.
 */
import { createHash } from 'node:crypto'
import { configName, expected, type Target } from '../loading/targets.js'
import { allProperties } from './target-outcome.js'

export function planDigest(targets: readonly Target[]): string {
  const described = targets.map((target) => [
    target.name,
    configName(target),
    target.protocol.definition.configs,
    target.protocol.definition.runtime?.sourceDigest,
    [...allProperties(target), ...(target.scripts ?? [])].map((each) => [each.name, expected(target, each)]),
  ])
  const text = JSON.stringify(described, (_, value: unknown) => (typeof value === 'bigint' ? String(value) : value))
  return createHash('sha256').update(text).digest('hex')
}
