/** Expectations must also be right in configurations that have no name. Each one here is searched completely. */
import { expect, test } from 'vitest'
import { exhaustVerdictOf, searchOf } from '../../../explore/exhaustive/index.js'
import { runAndRelease } from '../../../test/searches/release.js'
import { requiredOutcome } from '../../internal.js'
import { expectationIn, propertiesFor } from '../../kinds/suite.js'
import type { Suite } from '../../kinds/suite-types.js'
import { consumerGroupSuite } from '../consumer-group/suite.js'
import { multiLeaderSuite } from '../multi-leader/suite.js'
import { streamCheckpointsSuite } from '../stream-checkpoints/suite.js'

test.each<[string, Suite, object]>([
  ['a late upsert of a restarted consumer', consumerGroupSuite, { sink: 'upsert', timeouts: 0 }],
  ['a late increment of a restarted consumer', consumerGroupSuite, { sink: 'increment', timeouts: 0 }],
  [
    'a group that never receives a record',
    consumerGroupSuite,
    { sink: 'transaction', autoOffsetReset: 'latest', isolationLevel: 'read_uncommitted', faults: {} },
  ],
  ['a job that never reads', streamCheckpointsSuite, { sink: 'upsert', timeouts: 0 }],
  ['a job with one timeout', streamCheckpointsSuite, { sink: 'increment', timeouts: 1 }],
])('%s contradicts no expectation', (_, suite, config) => {
  const properties = propertiesFor(suite, config)
  const report = runAndRelease(searchOf(suite.protocol, properties, { system: { config }, untilDecided: true }))
  expect(report.end).toBe('complete')
  for (const property of properties) {
    const expected = requiredOutcome(expectationIn(suite, property, config)) ?? undefined
    if (expected === undefined) continue
    const { verdict } = exhaustVerdictOf(property, report, expected, undefined)
    expect.soft(verdict, property.name).not.toBe(expected === 'holds' ? 'invalid' : 'valid')
  }
})

test('an unknown outcome is no expectation in an unnamed configuration, and must hold in a named one', () => {
  const level = multiLeaderSuite.properties.find(({ name }) => name === 'writes-follow-reads')!
  expect(expectationIn(multiLeaderSuite, level, 'general')).toMatchObject({ type: 'may-be-violated' })
  expect(expectationIn(multiLeaderSuite, level, 'general-ring')).toEqual({ type: 'holds' })
  const unknown = { ...level, expectation: {}, refutedBecause: () => null }
  expect(expectationIn(multiLeaderSuite, unknown, { leaders: 7 })).toEqual({ type: 'undeclared' })
  expect(expectationIn(multiLeaderSuite, unknown, 'general')).toEqual({ type: 'holds' })
})
