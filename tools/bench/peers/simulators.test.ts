import { readFileSync } from 'node:fs'
import { expect, test } from 'vitest'
import { withFigures } from '../readme.js'
import { markdown } from '../results.js'
import { cpuAfter, splitCosts, tablesOf } from './simulators.js'
import { keyOfItf } from './twins.js'

test("the README's table gets the ratios to TLC, losses included", () => {
  const figures = [
    [2, 4, 1],
    [2, 1, 6],
  ] as const
  const section = tablesOf([{ name: 'until printed', unit: 's CPU', figures }])
    .map(({ header, rows }) => markdown(header, rows))
    .join('\n\n')
  const readme = readFileSync(new URL('../../../README.md', import.meta.url), 'utf8')
  expect(withFigures(readme, (name) => (name === 'peers-bugs' ? section : ''))).toContain(
    'for 2 bugs | TLC | 0.5 to 3 | 1.8 |\n',
  )
})

test('separates the fixed from the marginal cost, and refuses times that noise has reversed', () => {
  const { fixed, marginal } = splitCosts([1.1, 2.2, 0.8], [3.5, 7, 8])
  expect(fixed).toEqual([1, 2, 0.5].map((seconds) => expect.closeTo(seconds)))
  expect(marginal).toEqual([1, 2, 3].map((milliseconds) => expect.closeTo(milliseconds)))
  expect(() => splitCosts([1, 2, 3], [2, 3, 2.9])).toThrow('take longer')
})

test('a process that did other work than expected gives no figure', () => {
  const run = { cpu: 2, stdout: '[ok] No violation found', stderr: '', end: 0 }
  expect(cpuAfter('[ok]', run)).toBe(2)
  expect(() => cpuAfter('[violation]', run)).toThrow('No violation found')
  expect(() => cpuAfter('[ok]', { ...run, cpu: undefined })).toThrow('GNU time')
})

test("states of Quint's traces are equal whatever their index and the order of their sets, but lists have an order", () => {
  const keyOf = (index: number, set: string[], list: string[]) =>
    keyOfItf({ '#meta': { index }, votes: { '#set': set }, log: list })
  expect(keyOf(0, ['a', 'b'], ['a', 'b'])).toBe(keyOf(1, ['b', 'a'], ['a', 'b']))
  expect(keyOf(0, ['a', 'b'], ['a', 'b'])).not.toBe(keyOf(0, ['a', 'b'], ['b', 'a']))
  expect(keyOf(0, ['a', 'b'], [])).not.toBe(keyOf(0, ['a'], []))
})
