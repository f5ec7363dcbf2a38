import { expect, test } from 'vitest'
import { System } from '../../../kernel/index.js'
import { catalogue } from '../../../properties/index.js'
import { writeAndReadAt } from '../../../real-systems/claims/statements/workloads.js'
import { replayTrace } from '../../../traces/index.js'
import { availabilityOf } from './availability.js'

const named = (name: string) => catalogue.find(({ protocol }) => protocol.name === name)!.protocol
const cassandra = named('cassandra-store')
const REPLICAS = ['replica1', 'replica2', 'replica3']
const levels = (readLevel: number, writeLevel: number, at = REPLICAS) => ({
  readLevel,
  writeLevel,
  clients: writeAndReadAt(at),
})

test('a quorum store is available exactly if the side of the client has enough replicas for both levels', () => {
  for (const cutOff of [['replica1'], ['replica1', 'replica2']])
    for (const read of [1, 2, 3])
      for (const write of [1, 2, 3]) {
        const { verdict } = availabilityOf(cassandra, { config: levels(read, write, ['replica1']), cutOff })
        expect(verdict, `R=${read}, W=${write}, ${cutOff}`).toBe(
          Math.max(read, write) <= cutOff.length ? 'valid' : 'invalid',
        )
      }
})

test('an available system states the nodes and partitions that were tried', () => {
  expect(availabilityOf(cassandra, { config: levels(1, 1) })).toEqual({
    verdict: 'valid',
    bounds: expect.stringContaining('6 operations at replica1, replica2, replica3; 3 partitions'),
  })
})

test('the trace shows the operation that blocks, and replays', () => {
  const config = levels(2, 1)
  const found = availabilityOf(cassandra, { config })
  if (found.verdict !== 'invalid') return expect.unreachable()
  expect(found.trace.why.join(' ')).toMatch(/never heals.*read gets no answer.*in no run with it/)
  const system = new System(cassandra, { config, faults: { partition: 1, heal: 0, timeout: 4 } })
  expect(replayTrace(found.trace, system).length).toBe(found.trace.steps.length)
})

test('a node that refuses writes is unavailable, and the partition is not blamed for it', () => {
  const config = { failover: null, clients: [[{ f: 'write', key: 'x', value: 1, at: 'server2' }]] }
  expect(availabilityOf(named('streaming-replication'), { config })).toMatchObject({
    verdict: 'invalid',
    trace: { why: expect.arrayContaining([expect.stringContaining('without a partition too')]) },
  })
})

test('a client that may choose its node cannot escape to the majority', () => {
  expect(availabilityOf(named('quorum-store'), { config: 'abd' }).verdict).toBe('invalid')
})

test('a protocol that declares only bridge partitions is split too', () => {
  const config = { clients: writeAndReadAt(['leader1', 'leader2'], { key: 'x' }) }
  expect(availabilityOf(named('multi-leader'), { config }).verdict).toBe('valid')
})

test('an operation that fails only in some runs, after a timeout, is undecided', () => {
  const config = { sessionExpires: true, clients: [[{ f: 'write', value: 1, at: 'server1' }]] }
  expect(availabilityOf(named('hbase'), { config, cutOff: ['server2'] })).toEqual({
    verdict: 'unknown',
    reason: expect.stringContaining('does not succeed in every run'),
  })
})

test('is unknown without clients, or if the node to cut off does not exist', () => {
  expect(availabilityOf(cassandra, { config: { clients: [] } }).verdict).toBe('unknown')
  expect(availabilityOf(cassandra, { config: levels(1, 1), cutOff: ['replica9'] }).verdict).toBe('unknown')
})
