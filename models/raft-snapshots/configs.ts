/** Configuration type and named configurations for Raft with snapshots. */
import type { Faults, Fields } from '../../kernel/index.js'
import { faultsField } from '../raft/cluster.js'
import { at, type Request, read, write } from '../raft/configs.js'
import { electedField, type Start } from '../raft/core/state.js'
import { requestsValidator } from '../shared/requests.js'

export interface Config extends Start {
  servers: number
  snapshotCount: number
  /** When the in-memory consistent index advances to an entry. `before-apply`: etcd 3.5.0 to 3.5.2. */
  consistentIndex: 'with-data' | 'before-apply'
  clients: readonly (readonly Request[])[]
  faults: Faults
  /** The highest term, which bounds elections. Other timers need no bound: they fire at most once per entry. */
  terms: number
}

/** The leader may compact the first write before it sends the second to a follower that has not responded. */
const slowFollower: Config = {
  servers: 3,
  elected: true,
  snapshotCount: 2,
  consistentIndex: 'with-data',
  clients: [at('server1', write(1), write(2), read)],
  faults: {},
  terms: 1,
}
const restart: Config = { ...slowFollower, faults: { crash: 1, restart: 1 } }

export const configs = {
  'slow-follower': slowFollower,
  'late-snapshot': {
    ...slowFollower,
    clients: [at('server1', ...[1, 2, 3, 4].map(write))],
    faults: { duplication: 1 },
  },
  'new-leader': { ...restart, clients: [at('server1', write(1), write(2)), at('server2', write(3), read)], terms: 2 },
  'etcd-3-5-0': { ...restart, snapshotCount: 100_000, consistentIndex: 'before-apply' },
  'etcd-3-5-3': { ...restart, snapshotCount: 100_000 },
} satisfies Record<string, Config>

export const fields: Fields<Config> = {
  servers: { about: 'number of servers', least: 2, tried: 4 },
  elected: electedField,
  snapshotCount: {
    about: 'compact the log once the saved database covers this many entries',
    setting: 'snapshot-count',
    least: 1,
    tried: 3,
  },
  consistentIndex: {
    about:
      'whether the consistent index advances together with the data, or before an entry is applied (etcd 3.5.0 to 3.5.2)',
    values: ['with-data', 'before-apply'],
  },
  clients: {
    about: 'the operations of each client; at names the server that receives each',
    flaw: requestsValidator({ read: {}, write: { value: 1 } }),
  },
  faults: faultsField,
  terms: { about: 'the last term in which a server may stand for election', least: 1, tried: 3 },
}
