import { expect, test } from 'vitest'
import { ignoredPathTest } from './ignored-paths.js'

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
