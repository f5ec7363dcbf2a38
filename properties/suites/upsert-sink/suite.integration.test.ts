/** A late write is rare in random runs, so the expectations of the small configurations are tested by search. */
import { expect, test } from 'vitest'
import { exhaustVerdictOf, searchOf } from '../../../explore/exhaustive/index.js'
import { vocabularyOf } from '../../../kernel/index.js'
import { upsertSink } from '../../../models/upsert-sink/index.js'
import { runAndRelease } from '../../../test/searches/release.js'
import { expected, sample } from '../../../test/suites/sampling.js'
import { requiredOutcome } from '../../internal.js'
import { expectationIn, propertiesFor } from '../../kinds/suite.js'
import { upsertSinkSuite as suite } from './suite.js'

const GENERAL = Object.keys(upsertSink.definition.sampledConfigs ?? {})
const SMALL = Object.keys(upsertSink.definition.configs).filter((name) => !GENERAL.includes(name))

const SCENARIOS = [
  { errors: 2, faults: {} },
  { errors: 0, faults: { crash: 1 } },
  { errors: 0, faults: { crash: 1, restart: 1 } },
  { errors: 0, faults: { duplication: 1 } },
  { errors: 0, faults: {}, outOfOrder: true },
]
const COMBINATIONS = ['overwrite', 'versions', 'tombstones'].flatMap((merge) =>
  ['none', 'epoch', 'offset'].flatMap((guard) =>
    [2, 3].flatMap((changes) => SCENARIOS.map((scenario) => ({ ...scenario, merge, guard, changes }))),
  ),
)

function expectAsDeclared(config: string | object): void {
  const properties = propertiesFor(suite, config)
  const report = runAndRelease(searchOf(upsertSink, properties, { system: { config }, untilDecided: true }))
  expect(report.end).toBe('complete')
  for (const property of properties) {
    const declared = requiredOutcome(expectationIn(suite, property, config)) ?? undefined
    if (declared === undefined) continue
    const { verdict } = exhaustVerdictOf(property, report, declared, undefined)
    expect.soft(verdict, property.name).toBe(declared === 'holds' ? 'valid' : 'invalid')
  }
}

test.each(SMALL)('%s violates exactly the expected properties', (config) => expectAsDeclared(config))

test.each(COMBINATIONS)('%j violates exactly the expected properties', { tags: ['long'] }, (config) =>
  expectAsDeclared(config),
)

test.each(GENERAL)('random runs of %s violate what is expected, and reach every sometimes', (config) => {
  const { found, reached } = sample(suite, { config, runs: 100 })
  expect([...found.keys()]).toEqual(expected(suite, config).refuted)
  expect([...reached].sort()).toEqual(expected(suite, config).reached.sort())
})

test('a table that never reports an error leaves two properties unreached', () => {
  const infallible = vocabularyOf(upsertSink).variant(upsertSink, 'infallible', ({ table }) => ({
    table: {
      receive: {
        write: (state, message, context) =>
          table.receive.write(state, message, { ...context, config: { ...context.config, errors: 0 } }),
      },
    },
  }))
  const { reached } = sample(suite, { config: 'tombstones', runs: 200 }, infallible)
  expect(expected(suite, 'tombstones').reached.filter((name) => !reached.has(name))).toEqual([
    'a write reports an error before its effect',
    'a write reports an error after its effect',
  ])
})

test('the contract rejects a row that goes back only once, with the last change', () => {
  const config = { errors: 0, faults: {}, outOfOrder: true, merge: 'overwrite', guard: 'none', changes: 2 }
  const monotonic = suite.properties.filter(({ name }) => name === 'a row never goes back to an earlier state')
  expect(runAndRelease(searchOf(upsertSink, monotonic, { system: { config } })).findings[0]!.length).toBeDefined()
})
