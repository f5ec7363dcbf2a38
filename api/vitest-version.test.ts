import { readFileSync } from 'node:fs'
import { expect, test } from 'vitest'
import { PACKAGE } from '../runner/platform/index.js'
import { expectSupportedVitest } from './vitest-version.js'

test('the package installs beside any Vitest, and only the adapter asks for a newer one', () => {
  expect(JSON.parse(readFileSync(PACKAGE, 'utf8')).peerDependencies.vitest).toBe('*')
  expect(() => expectSupportedVitest('2.1.9')).toThrow('expected Vitest 3 or newer for testSuite, got 2.1.9')
  expect(() => expectSupportedVitest('10.0.0')).not.toThrow()
})
