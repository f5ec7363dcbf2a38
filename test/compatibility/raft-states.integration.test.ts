/** The Raft models reach the same node states as in release 0846deb, before they shared one core. */
import { createHash } from 'node:crypto'
import { expect, test } from 'vitest'
import { type AnyProtocol, canonicalText, type State, System, toJson } from '../../kernel/index.js'
import { etcd } from '../../models/etcd/index.js'
import { kraft } from '../../models/kraft/index.js'
import { raft, raftWithLeases } from '../../models/raft/index.js'
import { raftByzantine } from '../../models/raft-byzantine/index.js'
import { raftCombined } from '../../models/raft-combined/index.js'
import { raftMembership } from '../../models/raft-membership/index.js'
import { raftSnapshots } from '../../models/raft-snapshots/index.js'

/** Enumerates every global state, without reductions. Returns the number of node states, and their digest. */
function reachableNodeStates(protocol: AnyProtocol, config: string | object): string {
  const system = new System(protocol, { config })
  const seen = new Map<string, State>([[system.initial.join(), system.initial]])
  const locals = new Set<number>()
  for (const state of seen.values()) {
    for (const node of system.cluster.nodes.keys()) locals.add(state[node]!)
    const events: number[] = []
    system.enabled(state, events, events)
    for (const event of events) {
      const successor = system.successor(state, event, 0)
      seen.set(successor.join(), successor)
    }
  }
  const textOf = (local: number) =>
    `${system.locals.nodeOf(local)} ${canonicalText(toJson(system.locals.stateOf(local)))}`
  const texts = [...new Set([...locals].map(textOf))].sort()
  return `${texts.length} ${createHash('sha256').update(texts.join('\n')).digest('hex').slice(0, 12)}`
}

const write = (value: number) => ({ f: 'write', value, at: 'server1' })
const lease = { electionTimeout: 2, assumedSkew: 1, skew: 1, prompt: true, horizon: 2 }
const leaseRead = { servers: 2, lease, clients: [[{ f: 'read', at: 'server1' }]], faults: { clock: 1 }, timeouts: 2 }
const leaderLeaves = {
  servers: 3,
  members: 3,
  clients: [[{ f: 'remove', value: 'server1', at: 'server1' }]],
  timeouts: 1,
}

const RECORDED: [AnyProtocol, string | object, string][] = [
  [raft, 'catch-up', '80 294930aacb28'],
  [raft, 'lost-read', '117 99327db3c4fb'],
  [raft, 'lost-request', '79 1f3c49868246'],
  [raft, 'one-restart', '142 6fd5899237de'],
  [raft, 'deposed-writer', '67 a2ce264722b8'],
  [raft, 'four-pre-votes', '29 2168786a15a3'],
  [raftWithLeases, leaseRead, '60 68ad236bcaa6'],
  [raftMembership, leaderLeaves, '32 5deda2034feb'],
  [raftSnapshots, { clients: [[write(1), write(2)]] }, '105 93a9df2eab63'],
  [raftByzantine, 'false-acknowledgement', '80 10fe4188b0e5'],
  [raftCombined, 'bootstrap', '239 254bdd17a0c7'],
  [raftCombined, 'every-request', '268 30cbb585537f'],
  [raftCombined, 'stale-snapshot', '76 57e9529567d8'],
  [raftCombined, 'transfer-with-check-quorum', '42 ab37b703ce9d'],
  [raftCombined, 'alone-in-parallel', '25 bd322cb58244'],
  [kraft, 'restart', '56 48b33a7a11a9'],
  [etcd, 'loss', '18 b7ca37edf9fb'],
]

for (const [protocol, config, recorded] of RECORDED)
  test(`${protocol.name} in ${JSON.stringify(config)}`, () => {
    expect(reachableNodeStates(protocol, config)).toBe(recorded)
  })
