/** The catalogue's models and expectations must also be right in generated scenarios. */
import { expect, test } from 'vitest'
import { Sampler } from '../../../explore/index.js'
import {
  hasFailed,
  isUnexpected,
  ScenarioChecker,
  ScenarioSpace,
  summariseScenarios,
} from '../../../explore/vary/index.js'
import { oneIn, splitCases } from '../../../test/harness/long-cases.js'
import { isThorough } from '../../../test/harness/thorough.js'
import { catalogue } from '../../catalogue.js'
import { requiredOutcome } from '../../internal.js'
import { expectationIn } from '../../kinds/suite.js'

/** Fixed, so that a failure belongs to the commit that caused it. `check --vary --seed` explores other scenarios. */
const SEED = 1
const SCENARIOS = isThorough ? 100 : 15
const RUNS = isThorough ? 50 : 20

splitCases(catalogue, oneIn(6), (cases) => {
  test.each(cases.map((suite) => [suite.protocol.name, suite] as const))('%s', (_, suite) => {
    const checker = new ScenarioChecker(new ScenarioSpace(suite, suite.protocol, suite.properties))
    const results = Array.from({ length: SCENARIOS }, (_, index) =>
      checker.check({ seed: SEED, index, runs: RUNS, depth: 200 }),
    )
    const failures = results
      .filter(hasFailed)
      .map(({ scenario, error, verdicts }) => ({ scenario, error, violated: verdicts.filter(isUnexpected) }))
    expect(failures).toEqual([])
    const { counts } = summariseScenarios(suite.properties, results)
    expect(counts.passed + counts.refuted + counts.undeclared).toBeGreaterThan(SCENARIOS / 3)
  })
})

const write = (value: number, at?: string) => ({ f: 'write', key: 'x', value, at })
const read = (at: string) => ({ f: 'read', key: 'x', at })
const add = (value: string | number, at?: string) => ({ f: 'add', value, at })
const keyless = ({ key: _, ...operation }: { readonly key: string }) => operation
const oneAppend = { jobs: 1, retries: 2, clients: [[[['append', 'jan', 1]]]] }
const library = { brokers: 1, minInsyncReplicas: 1, access: 'library', faults: {}, timeouts: 0 }

/** Shrunk scenarios that are too rare for the sample above, each with the outcome that the runs must confirm. */
test.each<[string, string, 'holds' | 'refuted', object]>([
  [
    'multi-leader',
    'all leaders that are up hold the same',
    'holds',
    { leaders: 3, conflicts: 'siblings', clients: [1, 2, 3].map((n) => [write(n, `leader${n}`)]) },
  ],
  [
    'multi-leader',
    'no acknowledged write is lost silently',
    'refuted',
    { conflicts: 'siblings', clients: [[add('milk', 'leader1'), add('eggs', 'leader1')]] },
  ],
  [
    'crdt-state',
    'an update does not arrive before what its source had',
    'holds',
    { replicas: 3, faults: {}, dataType: 'lww-map', clients: ['x', 'y', 'x'].map((key, i) => [{ ...write(i), key }]) },
  ],
  [
    'kafka-replication',
    'at most once',
    'holds',
    { ...library, clients: [[{ f: 'send', value: 1 }, { f: 'receive' }], [{ f: 'receive' }]] },
  ],
  [
    'kafka-replication',
    'no acknowledged record is lost',
    'refuted',
    {
      brokers: 2,
      timeouts: 0,
      faults: { crash: 2, restart: 2, unsynced: 1 },
      clients: [[{ f: 'append', value: 1, at: 'broker1' }]],
    },
  ],
  [
    'dynamo-store',
    'linearizable',
    'refuted',
    {
      object: 'register',
      faults: { duplication: 1 },
      clients: [[keyless(write(1)), keyless(write(2)), { f: 'read' }]],
    },
  ],
  [
    'streaming-replication',
    'no acknowledged write is lost',
    'refuted',
    { synchronousCommit: 'off', failover: null, faults: { crash: 1 }, clients: [[write(1, 'server1')]] },
  ],
  ['streaming-replication', 'read-your-writes', 'refuted', { clients: [[write(1, 'server1'), read('server2')]] }],
  [
    'streaming-replication',
    'servers that follow one another hold the same WAL',
    'refuted',
    {
      servers: 3,
      failover: { promotes: 'furthest', stopsPrimary: false },
      faults: { crash: 1 },
      clients: [[write(1, 'server1')]],
    },
  ],
  ['replica-set', 'no acknowledged write is lost', 'refuted', { clients: [[keyless(write(1, 'member2'))]] }],
  [
    'optimistic-commit',
    'a transaction that reads nothing never fails',
    'refuted',
    { listing: 'eventual', commitRetries: 1, jobs: 2, clients: [1, 2].map((n) => [[['append', 'jan', n]]]) },
  ],
  ['optimistic-commit', 'what has failed is not in the log', 'holds', { ...oneAppend, commitRetries: 0 }],
  [
    'optimistic-commit',
    'what has failed is not in the log',
    'refuted',
    { ...oneAppend, commitRetries: 0, listing: 'eventual' },
  ],
  [
    'cassandra-store',
    'every operation is answered',
    'refuted',
    {
      writeLevel: 1,
      timeouts: 4,
      faults: { loss: 1 },
      clients: [
        [
          { f: 'delete', at: 'replica1' },
          { f: 'read', at: 'replica2' },
        ],
      ],
    },
  ],
  [
    'daily-revenue',
    'the revenue equals the orders',
    'refuted',
    { customers: [[{ f: 'publish', value: 'A' }]], asks: 0, timeouts: 2, faults: { crash: 1 } },
  ],
  [
    'wallet',
    'after a top-up every node shows the new balance (linearizable)',
    'refuted',
    { routing: 'leader', key: 'of the wish', impatient: true, apps: [[add(50), { f: 'read' }], [add(150)]] },
  ],
])('%s: "%s" has the expected outcome: %s', (name, title, outcome, fields) => {
  const suite = catalogue.find(({ protocol }) => protocol.name === name)!
  const property = suite.properties.find((each) => each.name === title)!
  const config = JSON.parse(JSON.stringify(fields)) as object
  const sampler = new Sampler(suite.protocol, [property], { config })
  const [finding] = sampler.batch({ seed: SEED, start: 0, count: 500, depth: 200, open: [title] }).findings
  expect(finding!.run === undefined ? 'holds' : 'refuted').toBe(outcome)
  expect(requiredOutcome(expectationIn(suite, property, config)) ?? undefined).toBe(outcome)
})
