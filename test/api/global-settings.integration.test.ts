/** `fc.configureGlobal` is for the user's own tests, and changes no result. */
import * as fc from 'fast-check'
import { afterEach, expect, test } from 'vitest'
import { check } from '../../api/index.js'
import { catalogue } from '../../properties/index.js'

const commit = catalogue.find(({ protocol }) => protocol.name === 'two-phase-commit')!

const SETTINGS = {
  seed: 7,
  numRuns: 1,
  maxSkipsPerRun: 0,
  baseSize: 'xsmall',
  defaultSizeToMaxWhenMaxSpecified: true,
  endOnFailure: true,
  examples: [[0]],
} as fc.GlobalParameters

/** Random runs, a shrunk counterexample, generated scenarios and a shrunk scenario. */
async function results(): Promise<string> {
  const planted = { variant: 'impatient-participant', runs: 100, states: 0 }
  const sampled = await check(commit, planted)
  const varied = await check(commit, { ...planted, vary: true, scenarios: 20 })
  expect([sampled.verdict, varied.verdict]).toEqual(['invalid', 'invalid'])
  return JSON.stringify([sampled, sampled.traces, varied], (key, value) => (/seconds|Ms$/.test(key) ? 0 : value))
}

const original = fc.readConfigureGlobal()
afterEach(() => fc.configureGlobal(original))

test('check gives the same result under any global settings, and leaves them in place', async () => {
  const expected = await results()
  fc.configureGlobal(SETTINGS)
  expect(await results()).toBe(expected)
  expect(fc.readConfigureGlobal()).toBe(SETTINGS)
})
