/**
 * Identifies what a check's arguments resolved to. The model's sources alone do not: they may read the environment, or name
 * a program to simulate without importing it.
 */
import { createHash } from 'node:crypto'
import { configName, expected, type Target } from '../loading/targets.js'

export function planDigest(targets: readonly Target[]): string {
  const described = targets.map((target) => [
    target.name,
    configName(target),
    target.protocol.definition.configs,
    target.protocol.definition.runtime?.sourceDigest,
    [...target.properties, ...(target.notSampled ?? []), ...(target.scripts ?? [])].map((property) => [
      property.name,
      expected(target, property),
    ]),
  ])
  const text = JSON.stringify(described, (_, value: unknown) => (typeof value === 'bigint' ? String(value) : value))
  return createHash('sha256').update(text).digest('hex')
}
