/** A quick guard. Several witnesses and expected violations are too rare for a few runs, and are left to `check`. */
import { expect, test } from 'vitest'
import { catchVariant, expected, sample } from '../../../test/suites/sampling.js'
import { raftCombinedSuite as suite } from './suite.js'

const RUNS = 5

test.each(Object.keys(suite.protocol.definition.configs))('%s: violates no property that should hold', (config) => {
  const { found, steps } = sample(suite, { config, runs: RUNS })
  const { refuted } = expected(suite, config)
  expect([...found.keys()].filter((name) => !refuted.includes(name))).toEqual([])
  expect(steps).toBeGreaterThan(RUNS)
})

test.each(suite.variants.map(({ protocol, shortest }) => [protocol.variant!, shortest!] as const))(
  '%s is caught by its property, in a short run',
  (variant, shortest) => {
    const caught = catchVariant(suite, variant)
    expect(caught, 'not caught').toBeDefined()
    expect(caught!.after).toBeLessThanOrEqual(shortest + 2)
  },
)
