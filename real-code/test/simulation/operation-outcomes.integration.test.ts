/** How a check treats an operation that throws the error of a library, or that waits for longer than the idle probe. */
import { expect, test } from 'vitest'
import { check } from '../../../api/index.js'
import { suite } from '../../../index.js'
import { observedValues, outcomesAfter, simulateSource } from './inline-program.js'

const ONE_OPERATION = { cluster: { app: 1 }, workload: [[{ f: 'run' }]] }

test.each([
  [false, 'info taken'],
  [true, 'fail taken'],
])('an operation may throw an error that holds instances and cycles (definite: %s)', (definite, outcome) => {
  const source = `export const app = () => ({ run() {
    const error = Object.assign(new Error('taken'), { errors: [new (class Item {})()], definite: ${definite} })
    throw Object.assign(error, { original: error, attempts: [Promise.resolve()] })
  } })`
  expect(observedValues(simulateSource(source, ONE_OPERATION), outcomesAfter(1))).toEqual([outcome])
})

test.each([
  ['random runs', { runs: 2, states: 0 }],
  ['the search', { runs: 1, depth: 1, states: 50 }],
])('a wait that outlasts the idle probe in %s is unknown', async (_, budgets) => {
  const source = `export const app = () => ({ async run() {
    for (let i = 0; i < 30; i++) await new Promise((done) => setTimeout(done, 100))
  } })`
  const protocol = simulateSource(source, { ...ONE_OPERATION, idleRounds: 1, bounds: { timeout: 2 } })
  const { verdict } = await check(suite(protocol as never, []), { ...budgets, guided: 0, workers: 1 })
  expect(verdict).toBe('unknown')
})
