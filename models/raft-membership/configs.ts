/** Configuration type and named configurations for Raft with membership changes. */
import type { Faults, Fields, NodeId } from '../../kernel/index.js'
import { faultsField } from '../raft/cluster.js'
import { electedField, type Start } from '../raft/core/state.js'
import { findUnknownNode, idsOf, requestsValidator } from '../shared/requests.js'

export type Request =
  | { f: 'add'; value: NodeId; at?: NodeId }
  | { f: 'remove'; value: NodeId; at?: NodeId }
  | { f: 'write'; value: number; at?: NodeId }

export interface Config extends Start {
  servers: number
  /** Size of the initial cluster, which consists of the first servers. The others can be added later. */
  members: number
  /** The 2015 fix: a leader makes no change until it has committed an entry of its own term. */
  waitsForOwnTerm: boolean
  /** The servers whose election timers may fire; `null`: all. */
  candidates: readonly NodeId[] | null
  clients: readonly (readonly Request[])[]
  faults: Faults
  timeouts: number
}

const add = (value: NodeId, at: NodeId): Request => ({ f: 'add', value, at })
const remove = (value: NodeId, at: NodeId): Request => ({ f: 'remove', value, at })

/** Two successive leaders remove different servers. Majorities of the resulting clusters need not overlap. */
const twoRemoves: Config = {
  servers: 4,
  members: 4,
  elected: true,
  waitsForOwnTerm: true,
  candidates: ['server1', 'server2'],
  clients: [[remove('server4', 'server1')], [remove('server3', 'server2')]],
  faults: {},
  timeouts: 2,
}

export const configs = {
  'two-removes': twoRemoves,
  /** The algorithm as published in the thesis. */
  'before-2015-fix': { ...twoRemoves, waitsForOwnTerm: false },
  'two-adds': {
    ...twoRemoves,
    servers: 5,
    members: 3,
    clients: [[add('server4', 'server1')], [add('server5', 'server1')]],
    timeouts: 1,
  },
  'replace-leader': {
    ...twoRemoves,
    members: 3,
    candidates: null,
    clients: [[add('server4', 'server1'), remove('server1', 'server1')], [{ f: 'write', value: 1, at: 'server1' }]],
    faults: { crash: 1, restart: 1 },
  },
} satisfies Record<string, Config>

export const fields: Fields<Config> = {
  servers: { about: 'number of servers, including non-members', least: 2, tried: 5 },
  members: { about: 'number of initial members', least: 2, tried: 4 },
  elected: electedField,
  waitsForOwnTerm: {
    about: "commit an entry of the leader's own term before changing the membership (the 2015 fix)",
    values: [false, true],
  },
  candidates: { about: 'the servers whose election timers may fire; null: all' },
  clients: {
    about:
      'the operations of each client; a change waits at the server named by at until it is the leader and may apply it',
    flaw: requestsValidator({ add: { value: 'server4' }, remove: { value: 'server1' }, write: { value: 1 } }),
  },
  faults: faultsField,
  timeouts: { about: 'number of election timeouts', least: 0, tried: 4 },
}

export const changesIn = ({ clients }: Config) => clients.flat().filter((request) => request.f !== 'write')

export function conflict(config: Config): string | undefined {
  const { servers, members, candidates, clients } = config
  if (members > servers) return `expected at most ${servers} members, the number of servers, got ${members}`
  const ids = idsOf('server', servers)
  const odd = [...(candidates ?? []), ...changesIn(config).map(({ value }) => value)].find((id) => !ids.includes(id))
  return odd === undefined ? findUnknownNode(clients, ids) : `expected names of servers (${ids.join(', ')}), got ${odd}`
}
