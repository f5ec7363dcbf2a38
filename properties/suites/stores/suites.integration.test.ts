/** Searches every named configuration of the database products completely, and compares with the expectations. */
import { expect, test } from 'vitest'
import { protocolChecker } from '../../../explore/exhaustive/model/protocol-instance.js'
import { configs as spannerConfigs, conflict as spannerConflict } from '../../../models/spanner/configs.js'
import { runAndRelease } from '../../../test/searches/release.js'
import { requiredOutcome } from '../../internal.js'
import { expectationIn, propertiesFor } from '../../kinds/suite.js'
import { adlsGeoSuite } from '../adls-geo/suite.js'
import { bigQuerySuite } from '../bigquery/suite.js'
import { citusSuite } from '../citus/suite.js'
import { cockroachDbSuite } from '../cockroachdb/suite.js'
import { dynamoDbSuite } from '../dynamodb/suite.js'
import { elasticsearchSuite } from '../elasticsearch/suite.js'
import { hbaseSuite } from '../hbase/suite.js'
import { icebergCatalogSuite } from '../iceberg-catalog/suite.js'
import { snowflakeSuite } from '../snowflake/suite.js'
import { spannerSuite } from '../spanner/suite.js'
import { NO_LOSS, NO_STALE_READS } from './index.js'

const suites = [
  spannerSuite,
  cockroachDbSuite,
  hbaseSuite,
  elasticsearchSuite,
  dynamoDbSuite,
  citusSuite,
  icebergCatalogSuite,
  snowflakeSuite,
  bigQuerySuite,
  adlsGeoSuite,
]

const cases = suites.flatMap((suite) =>
  Object.entries(suite.protocol.definition.configs).map(
    ([name, config]) => [suite.protocol.name, name, suite, config] as const,
  ),
)

test.each(cases)('%s %s meets its expectations in an exhaustive search', (_, __, suite, config) => {
  const properties = propertiesFor(suite, config)
  const { findings, end } = runAndRelease(
    protocolChecker(suite.protocol, properties, {
      system: { config },
      untilDecided: true,
    }),
  )
  expect(end).toBe('complete')
  for (const property of properties) {
    const { length, undecided } = findings.find((finding) => finding.property === property.name)!
    const found = undecided ?? ((length === undefined) === (property.kind === 'sometimes') ? 'refuted' : 'holds')
    expect.soft(found, property.name).toBe(requiredOutcome(expectationIn(suite, property, config)))
  }
})

test('Spanner refuses a horizon that ends before a commit wait does', () => {
  const config = spannerConfigs['skewed-clocks']
  const writer = config.clients[0]!
  expect(spannerConflict({ ...config, epsilon: 2 })).toMatch('a horizon of at least 5')
  expect(spannerConflict({ ...config, epsilon: 2, horizon: 5 })).toBeUndefined()
  expect(spannerConflict({ ...config, clients: [[...writer, ...writer]] })).toMatch('a horizon of at least 6')
})

test('Citus serves a stale read after a worker fails during COMMIT PREPARED, and keeps the write', () => {
  const config = citusSuite.protocol.definition.configs.recovery!
  const { findings } = runAndRelease(
    protocolChecker(citusSuite.protocol, propertiesFor(citusSuite, config), {
      system: { config: { ...config, recoveries: 0 } },
      untilDecided: true,
    }),
  )
  const violated = findings.filter(({ length }) => length !== undefined).map(({ property }) => property)
  expect(violated).toContain('no stale reads')
  expect(violated).not.toContain('no acknowledged write is lost')
})

test.each([
  { steps: [['r', 'x', null]], applicable: [] },
  {
    steps: [
      ['append', 'x', 1],
      ['r', 'y', null],
    ],
    applicable: [NO_LOSS],
  },
  {
    steps: [
      ['append', 'x', 1],
      ['r', 'x', null],
    ],
    applicable: [NO_STALE_READS, NO_LOSS],
  },
])('durability and freshness apply only to a workload that could violate them: $steps', ({ steps, applicable }) => {
  const [named] = Object.values(snowflakeSuite.protocol.definition.configs)
  const clients = steps.map((step) => [{ f: 'txn', value: [step] }])
  const names = propertiesFor(snowflakeSuite, { ...named!, clients } as never).map(({ name }) => name)
  expect(names.filter((name) => name === NO_LOSS || name === NO_STALE_READS)).toEqual(applicable)
})

test('a register store claims no durability for a workload without writes', () => {
  const config = { ...dynamoDbSuite.protocol.definition.configs.failover!, clients: [[{ f: 'read', at: 'replica1' }]] }
  expect(propertiesFor(dynamoDbSuite, config as never).map(({ name }) => name)).not.toContain(NO_LOSS)
})
