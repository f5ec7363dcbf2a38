/**
 * Compares the keys that can survive generated commands with those of trying every millisecond for every command.
 * @module-tag long
 */
import * as fc from 'fast-check'
import { expect, test } from 'vitest'
import { drawValues } from '../../../kernel/draws/index.js'
import { tries } from '../../../test/harness/thorough.js'
import { outcomesOf } from './redis-scripts.js'

const KEYS = ['a', 'b', 'c']
const CLOCK = { horizon: 1, tickMs: 20 }
const END_MS = (CLOCK.horizon + 1) * CLOCK.tickMs

const writeOf = (isRenewal: fc.Arbitrary<boolean>) =>
  fc.record({ isRenewal, key: fc.constantFrom(...KEYS), ttlMs: fc.integer({ min: 2, max: 12 }) })
const writes = fc.tuple(writeOf(fc.constant(false)), writeOf(fc.constant(false)), writeOf(fc.boolean()))
const scripts = drawValues(fc.noBias(writes), { seed: 1, count: tries(6, 200) })
type Write = (typeof scripts)[number][number]

/** Each outcome lists the keys that are alive before each write, and at the end. */
function survivorsOf([write, ...rest]: readonly Write[], fromMs = 0, deadlines: Record<string, number> = {}): string[] {
  const outcomes = new Set<string>()
  for (let nowMs = fromMs; nowMs < END_MS; nowMs++) {
    const alive = KEYS.filter((key) => (deadlines[key] ?? 0) > nowMs).join('')
    if (write === undefined) outcomes.add(alive)
    else {
      const isIgnored = write.isRenewal && !alive.includes(write.key)
      const next = isIgnored ? deadlines : { ...deadlines, [write.key]: nowMs + write.ttlMs }
      for (const later of survivorsOf(rest, nowMs, next)) outcomes.add(`${alive}/${later}`)
    }
  }
  return [...outcomes].sort()
}

const READ = `MGET|${KEYS.join('|')}`
const commandOf = ({ isRenewal, key, ttlMs }: Write) =>
  isRenewal ? `PEXPIRE|${key}|${ttlMs}` : `SET|${key}|${key}|PX|${ttlMs}`

test.each(scripts.map((writes) => [writes.map(commandOf), writes] as const))('%j', (commands, writes) => {
  const script = [...commands.flatMap((command) => ['MULTI', READ, command, 'EXEC']), READ]
  const survivors = outcomesOf([[script]], { clock: CLOCK }).map((bytes) =>
    bytes
      .split(`*${KEYS.length}`)
      .slice(1)
      .map((reply) => reply.replace(/[^abc]/g, ''))
      .join('/'),
  )
  expect([...new Set(survivors)].sort()).toEqual(survivorsOf(writes))
})
