import { expect, test } from 'vitest'
import { EntryReader } from './entries.js'
import { ignoredPathTest } from './ignored-paths.js'
import { areEquivalent } from './renaming.js'

test.each([
  ['version', ['db', 'orders', 'version'], true],
  ['orders.version', ['db', 'orders', 'version'], true],
  ['orders.version', ['db', 'users', 'version'], false],
  ['version', ['cache', 'wallet.version'], false],
  ['cache:*', ['kv', 'balance.cache:1'], false],
  ['cache:*', ['kv', 'cache:a.b'], true],
  ['events', ['db', 'billing.events'], false],
  ['billing.events', ['db', 'billing.events'], true],
  ['status', ['reply', 'status'], false],
  ['body', ['reply', 'body'], false],
  ['reply.body', ['reply', 'body'], true],
  ['status', ['reply', 'body', 'status'], true],
])('ignoring %s applies to %j: %s', (name, path, isIgnored) => expect(ignoredPathTest([name])(path)).toBe(isIgnored))

const HEX = '6368756e6b206e756d6265722031'

test.each([
  ['two hashes', `${HEX}0a`, `${HEX}0b`, true],
  ['two values of bytea', `\\x${HEX}0a`, `\\x${HEX}0b`, false],
  ['encoded data of two lengths', HEX, HEX + HEX, false],
])('%s are equivalent: %s, %s, %s', (_, one, other, isEquivalent) => {
  const rowOf = (data: string) => new EntryReader([], new Map()).row(['db', 'files'], { data })
  expect(areEquivalent(rowOf(one), rowOf(other), 0)).toBe(isEquivalent)
})
