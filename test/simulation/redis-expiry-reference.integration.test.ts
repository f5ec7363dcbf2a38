/** Compares the keys that can survive generated commands with those of trying every millisecond for every command. */
import fc from 'fast-check'
import { expect, test } from 'vitest'
import { tries } from '../thorough.js'
import { outcomesOf } from './redis-scripts.js'

const KEYS = ['a', 'b', 'c']
const CLOCK = { horizon: 3, tickMs: 8 }
const END_MS = (CLOCK.horizon + 1) * CLOCK.tickMs

const writeOf = (isRenewal: fc.Arbitrary<boolean>) =>
  fc.record({ isRenewal, key: fc.constantFrom(...KEYS), ttlMs: fc.integer({ min: 2, max: 12 }) })
const scripts = fc.sample(fc.tuple(writeOf(fc.constant(false)), writeOf(fc.constant(false)), writeOf(fc.boolean())), {
  seed: 1,
  numRuns: tries(6, 200),
  unbiased: true,
})
type Write = (typeof scripts)[number][number]

function survivorsOf([write, ...rest]: readonly Write[], fromMs = 0, deadlines: Record<string, number> = {}): string[] {
  const outcomes = new Set<string>()
  for (let nowMs = fromMs; nowMs < END_MS; nowMs++) {
    const isAlive = (key: string) => (deadlines[key] ?? 0) > nowMs
    if (write === undefined) outcomes.add(KEYS.filter(isAlive).join(''))
    else {
      const next =
        write.isRenewal && !isAlive(write.key) ? deadlines : { ...deadlines, [write.key]: nowMs + write.ttlMs }
      for (const outcome of survivorsOf(rest, nowMs, next)) outcomes.add(outcome)
    }
  }
  return [...outcomes].sort()
}

const commandOf = ({ isRenewal, key, ttlMs }: Write) =>
  isRenewal ? `PEXPIRE|${key}|${ttlMs}` : `SET|${key}|${key}|PX|${ttlMs}`

test.each(scripts.map((writes) => [writes.map(commandOf), writes] as const))('%j', (commands, writes) => {
  const survivors = outcomesOf([[[...commands, `MGET|${KEYS.join('|')}`]]], { clock: CLOCK }).map((bytes) =>
    bytes.slice(bytes.lastIndexOf('*')).replace(/[^abc]/g, ''),
  )
  expect([...new Set(survivors)].sort()).toEqual(survivorsOf(writes))
})
