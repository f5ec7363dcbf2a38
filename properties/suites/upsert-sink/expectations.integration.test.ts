/**
 * Each combination of merge, guard and cause of disorder violates exactly the properties that the suite predicts.
 * @module-tag long
 */
import { expect, test } from 'vitest'
import { exhaustVerdictOf, searchOf } from '../../../explore/exhaustive/index.js'
import { requiredOutcome } from '../../internal.js'
import { expectationIn, propertiesFor } from '../../kinds/suite.js'
import { upsertSinkSuite as suite } from './suite.js'

const SCENARIOS = [
  { errors: 2, faults: {} },
  { errors: 0, faults: { crash: 1 } },
  { errors: 0, faults: { crash: 1, restart: 1 } },
  { errors: 0, faults: { duplication: 1 } },
  { errors: 0, faults: {}, outOfOrder: true },
]
const configs = ['overwrite', 'versions', 'tombstones'].flatMap((merge) =>
  ['none', 'epoch', 'offset'].flatMap((guard) =>
    [2, 3].flatMap((changes) => SCENARIOS.map((scenario) => ({ ...scenario, merge, guard, changes }))),
  ),
)

test.each(configs)('%j contradicts no expectation', (config) => {
  const properties = propertiesFor(suite, config)
  const report = searchOf(suite.protocol, properties, { system: { config }, untilDecided: true }).run()
  expect(report.end).toBe('complete')
  for (const property of properties) {
    const expected = requiredOutcome(expectationIn(suite, property, config)) ?? undefined
    if (expected === undefined) continue
    const { verdict } = exhaustVerdictOf(property, report, expected, undefined)
    expect.soft(verdict, property.name).toBe(expected === 'holds' ? 'valid' : 'invalid')
  }
})
