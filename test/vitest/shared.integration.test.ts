/** The results of the tests that share a check, and of those that a filter selects, in a run of Vitest. */
import { readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, test } from 'vitest'
import { createLinkedProject, vitest } from '../cli/docs-project.js'

const SUITES = `import { always, sometimes } from 'faultline'
import { each, oneOf, range, variables } from 'faultline/machine'
import { machineSuite } from 'faultline/properties'
import { testSuite } from 'faultline/vitest'

const KEYS = ['a', 'b', 'c', 'd']
const { machine, forSome } = variables(({ top }) => ({ n: each(KEYS, oneOf(...range(0, top))) }))
const counters = (name, configs) => machine({
  name,
  configs,
  init: () => ({ n: 0 }),
  actions: ({ top, throws }) => ({
    Add: forSome(KEYS, (key) => ({ n }) => {
      if (throws) throw new Error('broken action')
      return n.get(key) < top && { n: n.set(key, n.get(key) + 1) }
    }),
  }),
})
const low = always('low', ({ n }) => n.get('a') < 2)
const natural = always('natural', ({ n }) => n.get('a') >= 0)

testSuite(machineSuite(counters('failing', { tiny: { top: 1 }, bad: { top: 2 }, late: { top: 1 } }), [low]))
testSuite(machineSuite(counters('throwing', { good: { top: 1, throws: false }, bad: { top: 1, throws: true } }), [low]))
const large = (name) => machineSuite(counters(name, { large: { top: 7 } }), [natural], { proved: ['large'] })
testSuite(large('proved'), { runs: 10 })
testSuite(large('unproved'), { runs: 10, states: 100 })
`

interface Result {
  readonly status: string
  readonly fullName: string
  readonly failureMessages: readonly string[]
}

async function resultsUnder(...filter: string[]): Promise<Result[]> {
  const cwd = createLinkedProject()
  writeFileSync(join(cwd, 'shared.test.js'), SUITES)
  await vitest(cwd, '--reporter=json', '--outputFile=results.json', ...filter)
  return JSON.parse(readFileSync(join(cwd, 'results.json'), 'utf8')).testResults[0].assertionResults
}

const lineOf = ({ status, fullName }: Result): string => `${status} ${fullName}`

test('each test keeps its result, and one that a violation left unfinished is skipped', async () => {
  const results = await resultsUnder()
  expect(results.map(lineOf)).toEqual([
    "passed failing tiny: 'low' holds",
    "failed failing bad: 'low' holds",
    "skipped failing late: 'low' holds",
    "passed throwing good: 'low' holds",
    "failed throwing bad: 'low' holds",
    "passed proved large: 'natural' holds",
    "failed unproved large: 'natural' holds",
  ])
  expect(results[4]!.failureMessages[0]).toContain('broken action')
  expect(results.at(-1)!.failureMessages[0]).toContain('the suite requires a proof')
})

test('a test that a filter selects is finished, whatever the other configurations violate', async () => {
  const results = (await resultsUnder('-t', 'late:|unproved')).filter(({ status }) => status !== 'skipped')
  expect(results.map(lineOf)).toEqual(["passed failing late: 'low' holds", "failed unproved large: 'natural' holds"])
})
