/** The smallest forms of the worlds in which a shipped suite once blamed its own model. */
import { describe, expect, test } from 'vitest'
import { ScenarioSpace } from '../../explore/vary/index.js'
import { WorldRuns } from '../../explore/vary/world-runs.js'
import { catalogue } from '../../properties/index.js'

const DEPTH = 200
/** The most work that is spent on finding a violation, and the work after which a promise counts as kept. */
const WORK = { violation: 200_000, promise: 3_000 }

function judge(model: string, name: string, config: object) {
  const suite = catalogue.find(({ protocol }) => protocol.name === model)!
  const property = suite.properties.find((each) => each.name === name)!
  const isPromised = new ScenarioSpace(suite, suite.protocol, [property]).promisesIn(config).length > 0
  const runs = new WorldRuns(suite.protocol, [property], config, { depth: DEPTH })
  const failure = runs.sample(1, isPromised ? WORK.promise : WORK.violation)
  return { isPromised, violated: failure?.property?.name }
}

const write = (value: number, fields: object = {}) => ({ f: 'write', value, ...fields })
const read = (fields: object = {}) => ({ f: 'read', ...fields })
const x = { key: 'x' }
const y = { key: 'y' }
const at = (node: string) => ({ at: node })
const restart = { crash: 1, restart: 1 }

interface Case {
  readonly model: string
  readonly cause: string
  readonly property: string
  readonly config: object
  /** Removes the cause, so that the property is promised again. */
  readonly without: object
}

const NO_SILENT_LOSS = 'no acknowledged write is lost silently'
const outranked = [write(2, at('replica2')), write(1, at('replica1'))]
const writesAfterRead = (leader: string) => [
  [write(1, { ...x, at: 'leader2' })],
  [read({ ...x, at: leader }), write(2, { ...x, at: leader }), read({ ...x, at: leader })],
]
const writesThreeTimes = (last: object) =>
  [
    [write(1, x), write(2, x), write(3, last)],
    [read(last), read(x)],
  ].map((requests) => requests.map((request) => ({ ...request, at: 'leader1' })))
const failover = {
  servers: 2,
  hotStandby: false,
  failover: { promotes: 'server2', stopsPrimary: false },
  sessions: { writes: 'server1', reads: ['server1', 'server2'], balance: 'sticky', token: 'timeline-and-lsn' },
  faults: { crash: 1 },
}
const writesAtPromoted = [write(2, { ...y, at: 'server2' })]

const CASES: readonly Case[] = [
  {
    model: 'semi-synchronous',
    cause: 'the promoted server loses power',
    property: 'no acknowledged write is lost',
    config: { timesOut: true, clients: [[write(1, at('server2'))]], faults: restart, syncBinlog: 3 },
    without: { syncBinlog: 1 },
  },
  {
    model: 'cassandra-store',
    cause: "a restart puts a coordinator's timestamps ahead",
    property: NO_SILENT_LOSS,
    config: { commitlogSync: 'batch', clients: [[1, 2, 3].map((n) => write(n, at(`replica${n}`)))], faults: restart },
    without: { faults: {} },
  },
  {
    model: 'cassandra-store',
    cause: 'a coordinator purges a tombstone and restarts',
    property: NO_SILENT_LOSS,
    config: {
      commitlogSync: 'batch',
      replicas: 2,
      readLevel: 1,
      writeLevel: 1,
      timeouts: 8,
      antiEntropy: true,
      clients: [[{ f: 'delete', at: 'replica1' }, write(2, at('replica1'))]],
      faults: restart,
    },
    without: { faults: {} },
  },
  {
    model: 'cassandra-store',
    cause: 'only reads need more replicas than exist',
    property: NO_SILENT_LOSS,
    config: { readLevel: 5, writeLevel: 1, clients: [outranked] },
    without: { writeLevel: 5 },
  },
  {
    model: 'cassandra-store',
    cause: 'a client never reaches its last update',
    property: NO_SILENT_LOSS,
    config: {
      readLevel: 3,
      writeLevel: 1,
      clients: [[...outranked, read(at('replica1')), { f: 'delete', at: 'replica1' }]],
      faults: { loss: 1 },
    },
    without: { faults: {} },
  },
  {
    model: 'quorum-store',
    cause: 'only one of two keys is written once',
    property: 'sequential',
    config: { versions: 'own', clients: [[write(1, x), write(2, x), write(3, x), write(4, y), read(x)]] },
    without: { clients: [[write(1, x), write(4, y), read(x)]] },
  },
  {
    model: 'quorum-store',
    cause: 'a writer reads after giving up',
    property: 'linearizable',
    config: {
      replicas: 2,
      readQuorum: 1,
      giveUp: 1,
      clients: [[write(1, { ...x, at: 'replica1' }), read({ ...x, at: 'replica1' })], [read({ ...x, at: 'replica2' })]],
    },
    without: { giveUp: 0 },
  },
  {
    model: 'multi-leader',
    cause: 'leader10 loses a tie',
    property: 'causal',
    config: { leaders: 10, clients: writesAfterRead('leader10') },
    without: { clients: writesAfterRead('leader2') },
  },
  {
    model: 'multi-leader',
    cause: 'a clock goes back, and there are two keys',
    property: 'monotonic-writes',
    config: { clients: writesThreeTimes(y), faults: { clock: 1 } },
    without: { clients: writesThreeTimes(x) },
  },
  {
    model: 'standby-reads',
    cause: 'a client bypasses its session',
    property: 'read-your-writes',
    config: { ...failover, clients: [[write(1, x), read({ ...x, at: 'server2' })], writesAtPromoted] },
    without: { clients: [[write(1, x), read(x)], writesAtPromoted] },
  },
  {
    model: 'optimistic-commit',
    cause: 'a put is duplicated',
    property: 'what has failed is not in the log',
    config: { clients: [[[['append', 'jan', 1]]]], faults: { duplication: 1 }, recognisesOwn: false, commitRetries: 0 },
    without: { faults: {} },
  },
  {
    model: 'optimistic-commit',
    cause: 'the put of a crashed job is late',
    property: 'a transaction that reads nothing never fails',
    config: {
      clients: [[[['append', 'jan', 1]], [['append', 'jan', 2]]]],
      faults: restart,
      commitRetries: 0,
    },
    without: { commitRetries: 1 },
  },
  {
    model: 'crdt-state',
    cause: 'a client reads the whole map',
    property: 'linearizable',
    config: { dataType: 'lww-map', replicas: 1, faults: {}, clients: [[read(), write(1, x), read(x)]] },
    without: { clients: [[write(1, x), read(x)]] },
  },
]

describe.each(CASES)('$model: $property', ({ model, cause, property, config, without }) => {
  test(`is violated and not promised if ${cause}`, () => {
    expect(judge(model, property, config)).toEqual({ isPromised: false, violated: property })
  })

  test('is promised and kept otherwise', () => {
    expect(judge(model, property, { ...config, ...without })).toEqual({ isPromised: true, violated: undefined })
  })
})
