/** The report of `check` says what became of an expectation that a variant inherits from a shipped suite. */
import { expect, test } from 'vitest'
import { model, quickly } from './run.js'

test.each([
  ['unchanged', 0, ', expected (inherited from quorum-store): R + W = 2'],
  ['tooFew', 1, 'does not apply: this counterexample depends on the replaced rule writeQuorum'],
  ['corrected', 0, '(the expected violation of quorum-store was not found)'],
  ['restated', 1, 'but a violation was expected: reads may be stale'],
])('the suite %s exits with %i', async (name, code, text) => {
  const ended = await quickly(['check', `${model('inheriting.ts')}/${name}`, '--expected', '--runs', '100'])
  expect(ended.stdout.replaceAll(/\s+/g, ' ')).toContain(text)
  expect(ended.code).toBe(code)
})
