/** Every replication suite notices a design that is safe but stalls, and does not blame its own model. */
import { describe, expect, test } from 'vitest'
import { Sampler } from '../../../explore/index.js'
import { type AnyProtocol, vocabularyOf } from '../../../kernel/index.js'
import { etcd } from '../../../models/etcd/index.js'
import { kafkaReplication } from '../../../models/kafka-replication/index.js'
import { kraft } from '../../../models/kraft/index.js'
import { multiPaxos } from '../../../models/multi-paxos/index.js'
import { raftWithLeases } from '../../../models/raft/index.js'
import { raftByzantine } from '../../../models/raft-byzantine/index.js'
import { raftMembership } from '../../../models/raft-membership/index.js'
import { raftSnapshots } from '../../../models/raft-snapshots/index.js'
import { replicaSet } from '../../../models/replica-set/index.js'
import { zookeeper } from '../../../models/zookeeper/index.js'
import { catalogue } from '../../index.js'
import { propertiesFor } from '../../kinds/index.js'
import { CATCHES_UP } from '../../oracles/catch-up.js'

/** What the conditions below read of a state, a message or a context. */
type Fields = Readonly<Record<string, unknown>>
type Condition = (input: { state: Fields; message: Fields; self: string }) => boolean
type Handler = (state: Fields, message: Fields, context: { self: string }) => unknown

/** The variant in which a role ignores the messages of one type that satisfy the condition. */
function ignoring(protocol: object, role: string, type: string, isIgnored: Condition = () => true): AnyProtocol {
  const { variant, next } = vocabularyOf(protocol as typeof etcd)
  const changes = (base: Record<string, { receive: Record<string, Handler> }>) => {
    const handler: Handler = (state, message, context) =>
      isIgnored({ state, message, self: context.self })
        ? next(state)
        : base[role]!.receive[type]!(state, message, context)
    return { [role]: { receive: { [type]: handler } } }
  }
  return variant(protocol as typeof etcd, `ignores-${type.toLowerCase()}`, changes as never) as unknown as AnyProtocol
}

const suiteOf = ({ name }: AnyProtocol) => catalogue.find(({ protocol }) => protocol.name === name)!
const catchUpIn = (protocol: AnyProtocol, config: string | object) =>
  propertiesFor(suiteOf(protocol), config).filter(({ name }) => name === CATCHES_UP)

function findingIn(protocol: AnyProtocol, config: string | object, count: number) {
  const request = { seed: 1, start: 0, count, depth: 300, open: [CATCHES_UP], until: [CATCHES_UP] }
  return new Sampler(protocol, catchUpIn(protocol, config), { config }).batch(request).findings[0]!
}

const atThird: Condition = ({ self }) => self.endsWith('3')
const isRefusal: Condition = ({ message }) => message.success === false

const STALLS: readonly (readonly [config: string, protocol: AnyProtocol])[] = [
  ['slow-follower', ignoring(raftSnapshots, 'server', 'installSnapshot')],
  ['two-adds', ignoring(raftMembership, 'server', 'appended', isRefusal)],
  ['bounded-skew', ignoring(raftWithLeases, 'server', 'appendEntries', atThird)],
  ['honest', ignoring(raftByzantine, 'server', 'appended', isRefusal)],
  ['linearizable', ignoring(etcd, 'server', 'appendEntries', atThird)],
  ['failover', ignoring(kraft, 'server', 'diverging')],
  ['sync-failover', ignoring(zookeeper, 'server', 'ackEpoch', ({ state }) => state.phase !== 'discovery')],
  ['sync-failover', ignoring(zookeeper, 'server', 'newEpoch', atThird)],
  ['follower-reads', ignoring(zookeeper, 'server', 'commit')],
  ['failover', ignoring(multiPaxos, 'server', 'accepted', ({ message }) => message.ballot !== 1)],
  ['w1', ignoring(replicaSet, 'member', 'oplog', atThird)],
  ['durable', ignoring(kafkaReplication, 'broker', 'diverging')],
  ['end-offsets', ignoring(kafkaReplication, 'broker', 'leaderAndIsr', atThird)],
]

test.each(STALLS.map(([config, protocol]) => ({ config, protocol })))(
  '$protocol.name/$protocol.variant stalls in $config',
  ({ config, protocol }) => expect(findingIn(protocol, config, 500).run).toBeDefined(),
)

describe.each([...new Set(STALLS.map(([, protocol]) => suiteOf(protocol).protocol))])('$name', (protocol) => {
  const configs = Object.keys(protocol.definition.configs).filter((config) => catchUpIn(protocol, config).length > 0)
  test.each(configs)('catches up in %s', (config) => {
    const { run, stall, nonVacuousRuns } = findingIn(protocol, config, 40)
    expect({ run, stall }).toEqual({})
    expect(nonVacuousRuns).toBeGreaterThan(0)
  })
})

test('a leader of Multi-Paxos needs no vote beyond a quorum', () => {
  const { run, stall } = findingIn(ignoring(multiPaxos, 'server', 'accept', atThird), { timeouts: 0 }, 40)
  expect({ run, stall }).toEqual({})
})
