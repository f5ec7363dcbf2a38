/** No report says "no faults" of a configuration in which nodes may report errors. */
import { expect, test } from 'vitest'
import { flowed } from '../traces/flowed.js'
import { quickly } from './run.js'

const configWith = (errors: number): string[] => [
  ...['--config', JSON.stringify({ errors, faults: {}, participants: 1 })],
  ...['--bounds', '{"timeout":0}', '--workers', '1'],
]

async function reportOf(...command: string[]): Promise<string> {
  const { stdout } = await quickly(command)
  return flowed(stdout)
}

test('a search and its counterexample name the errors', async () => {
  const bug = 'xa-commit/transient-error-is-final'
  const report = await reportOf('exhaust', bug, '--verbose', ...configWith(1))
  expect(report).toMatch(/errors (≤|<=) 1 per node/)
  expect(report).toContain('no other fault and no timeout')
  expect(report).toContain('no faults other than errors allowed')
})

test.each([
  [1, /errors (≤|<=) 1 per node/],
  [0, /no faults/],
])('a comparison with errors=%i states its faults', async (errors, words) => {
  const comparison = ['check', 'xa-commit', '--against', 'recovers-foreign-branch', '--runs', '5']
  expect(await reportOf(...comparison, ...configWith(errors))).toMatch(words)
})
