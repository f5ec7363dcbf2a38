/** Configurations of Elasticsearch. */
import type { Faults, Fields } from '../../kernel/index.js'
import { findUnknownNode, idsOf } from '../shared/requests.js'
import { connectionFaults } from '../stores/faults.js'
import { type RegisterClients, readAt, writeAt } from '../stores/index.js'
import { registerClientsField } from '../stores/registers.js'

export interface Config {
  copies: number
  waitForActiveShards: number
  timeouts: number
  clients: RegisterClients
  faults: Faults
}

const healthy: Config = {
  copies: 2,
  waitForActiveShards: 1,
  timeouts: 0,
  clients: [[writeAt('node1', 1), readAt('node2')]],
  faults: { crash: 1, restart: 1 },
}
const failover: Config = { ...healthy, timeouts: 2, faults: {} }

export const configs = {
  healthy,
  /** A reader asks the primary and then the replica, while a write is under way. */
  'concurrent-reads': { ...healthy, clients: [[writeAt('node1', 1)], [readAt('node1'), readAt('node2')]], faults: {} },
  failover,
  'wait-for-all': { ...failover, waitForActiveShards: 2 },
} satisfies Record<string, Config>

export const fields: Fields<Config> = {
  copies: { about: 'number of copies of the shard, the primary included', least: 2, tried: 3 },
  waitForActiveShards: {
    about: 'number of copies that must be active before a write starts',
    setting: 'wait_for_active_shards',
    least: 1,
    tried: 2,
  },
  timeouts: { about: 'how often the master may suspect the primary, or the primary a replica', least: 0, tried: 3 },
  clients: registerClientsField,
  faults: { about: 'fault budgets; the master never crashes', budgets: { ...connectionFaults, loss: 1 } },
}

export const conflict = ({ copies, waitForActiveShards, clients }: Config): string | undefined =>
  waitForActiveShards > copies
    ? `expected waitForActiveShards to be at most the ${copies} copies, got ${waitForActiveShards}`
    : findUnknownNode(clients, idsOf('node', copies))
