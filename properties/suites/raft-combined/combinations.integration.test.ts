/** The features must work in every combination: no property that is expected to hold may be violated. */
import * as fc from 'fast-check'
import { expect, test } from 'vitest'
import { Sampler } from '../../../explore/index.js'
import { drawValues } from '../../../kernel/draws/index.js'
import { raftCombined } from '../../../models/raft-combined/index.js'
import { tries } from '../../../test/harness/thorough.js'
import { expectationIn, propertiesFor } from '../../kinds/suite.js'
import { raftCombinedSuite as suite } from './suite.js'

const COMBINATIONS = tries(15, 400)
const RUNS = tries(10, 20)

const idsUpTo = (count: number) => Array.from({ length: count }, (_, i) => `server${i + 1}`)

function clientsOf(servers: number) {
  const server = fc.constantFrom(...idsUpTo(servers))
  const leader = fc.constantFrom('server1', 'server1', 'server2')
  const requests = fc.oneof(
    fc.constantFrom([{ f: 'write' }], [{ f: 'write' }, { f: 'read' }]),
    fc.record({ f: fc.constantFrom('add', 'addLearner', 'remove', 'transfer'), value: server }).map((one) => [one]),
    fc.subarray(idsUpTo(servers), { minLength: 1 }).map((value) => [{ f: 'reconfigure', value }]),
    server.map((value) => ['addLearner', 'add'].map((f) => ({ f, value }))),
    server.map((value) => [
      { f: 'remove', value },
      { f: 'reset', at: value },
      ...['rejoin', 'add'].map((f) => ({ f, value })),
    ]),
  )
  const client = fc
    .array(fc.tuple(leader, requests), { minLength: 1, maxLength: 2 })
    .map((groups) => groups.flatMap(([at, group]) => group.map((request) => ({ at, ...request }))))
  return fc
    .array(client, { minLength: 1, maxLength: 3 })
    .map((clients) =>
      clients.map((each, c) => each.map((one, i) => (one.f === 'write' ? { ...one, value: 10 * c + i } : one))),
    )
}

const budget = fc.nat(1)
const combinations = fc
  .integer({ min: 2, max: 5 })
  .chain((servers) =>
    fc.record({
      servers: fc.constant(servers),
      members: fc.integer({ min: 1, max: servers }),
      elected: fc.constantFrom(true, true, false),
      changes: fc.constantFrom('single-server', 'joint'),
      snapshotCount: fc.nat(3),
      preVote: fc.boolean(),
      checkQuorum: fc.boolean(),
      heartbeats: fc.boolean(),
      sync: fc.constantFrom('before-sending', 'leader-in-parallel', 'leader-in-parallel', 'background'),
      candidates: fc.constantFrom(null, [], ['server1', 'server2']),
      clients: clientsOf(servers),
      faults: fc
        .record({
          crash: fc.nat(2),
          restart: fc.nat(2),
          unsynced: budget,
          loss: budget,
          duplication: budget,
          partition: budget,
        })
        .map((faults) => ({ ...faults })),
      terms: fc.integer({ min: 1, max: 4 }),
      timeouts: fc.integer({ min: 2, max: 14 }),
    }),
  )
  .map((config) => JSON.parse(JSON.stringify(config)))
  .filter((config) => raftCombined.definition.conflict!(config) === undefined)

test('random combinations of features raise no false alarm', () => {
  const reached = new Set<string>()
  const sampled = drawValues(fc.noBias(combinations), { seed: 1, count: COMBINATIONS })
  for (const config of sampled) {
    const properties = propertiesFor(suite, config).filter(
      (property) => expectationIn(suite, property, config).type === 'holds',
    )
    const open = properties.map(({ name }) => name)
    const sampler = new Sampler(raftCombined, properties, { config })
    for (const { property, run, stall } of sampler.batch({ seed: 1, start: 0, count: RUNS, depth: 150, open })
      .findings) {
      if (properties[open.indexOf(property)]!.kind !== 'sometimes')
        expect.soft(run ?? stall?.run, `${property} in ${JSON.stringify(config)}`).toBeUndefined()
      else if (run !== undefined) reached.add(property)
    }
  }
  expect(reached.size).toBeGreaterThan(4)
})

test.each([
  [{ clients: [[{ f: 'reconfigure', value: ['server1'] }]] }, 'expected changes to be joint'],
  [{ clients: [[{ f: 'transfer', value: 'server2' }]], terms: 1 }, 'expected at least 2 terms'],
  [{ clients: [[{ f: 'rejoin', value: 'server2' }]] }, 'expected a reset operation at server2'],
  [{ clients: [[{ f: 'add', value: 'server9' }]] }, 'expected names of servers'],
  [{ members: 4 }, 'expected at most 3 members'],
  [{ elected: false, members: 1 }, 'there would be no leader'],
])('refuses an impossible combination: %j', (config, message) => {
  expect(() => new Sampler(raftCombined, [], { config })).toThrow(message)
})
