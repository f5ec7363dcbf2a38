/** The contracts of the sagas and the sink compare a client's response with what becomes of its request. */
import { expect, test } from 'vitest'
import { model, quickly } from '../run.js'

const exhaustOf = (name: string, config: string) =>
  quickly(['exhaust', `${model('failed-requests.ts')}/${name}`, '--config', config, '--workers', '1'])

test.each([
  ['sinkFails', 'one-run', 'was told that run 1 failed'],
  ['orchestratorFails', 'deadline', 'was told that the order has failed'],
  ['shopFailsAndPlaces', 'two-in-stock', 'was told that placing it had failed'],
  ['shopAcknowledgesAndDrops', 'two-in-stock', 'stays unknown to the order service forever'],
])('%s is caught', async (name, config, explanation) => {
  const { code, stdout } = await exhaustOf(name, config)
  expect(stdout).toContain(explanation)
  expect(code).toBe(1)
})

test.each([
  ['sinkAbandons', 'one-run'],
  ['orchestratorAbandons', 'deadline'],
  ['shopRefuses', 'two-in-stock'],
])('%s is proved', async (name, config) => {
  const { code, stdout } = await exhaustOf(name, config)
  expect(stdout).toContain('Proved for this scope')
  expect(code).toBe(0)
})
