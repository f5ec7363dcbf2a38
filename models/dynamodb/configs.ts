/** Configurations of DynamoDB. */
import type { Faults, Fields } from '../../kernel/index.js'
import { connectionFaults } from '../stores/faults.js'
import { type RegisterClients, readAt, writeAt } from '../stores/index.js'
import { registerClientsField } from '../stores/registers.js'

export interface Config {
  table: 'regional' | 'global'
  consistentRead: boolean
  elections: number
  clients: RegisterClients
  faults: Faults
}

const consistentReads: Config = {
  table: 'regional',
  consistentRead: true,
  elections: 0,
  clients: [[writeAt('replica1', 1), readAt('replica3')]],
  faults: { crash: 1, restart: 1 },
}

export const configs = {
  'consistent-reads': consistentReads,
  'eventual-reads': { ...consistentReads, consistentRead: false, faults: {} },
  failover: { ...consistentReads, elections: 1, clients: [[writeAt('replica2', 2), readAt('replica1')]], faults: {} },
  'global-table': {
    ...consistentReads,
    table: 'global',
    clients: [[writeAt('replica1', 1), readAt('replica2')], [writeAt('replica2', 2)]],
    faults: {},
  },
} satisfies Record<string, Config>

export const fields: Fields<Config> = {
  table: {
    about: 'whether the three replicas are the replication group of a partition, or the regions of a global table',
    values: ['regional', 'global'],
  },
  consistentRead: {
    about: 'whether reads go to the leader; in a global table, to the leader within their own region',
    setting: 'ConsistentRead',
    values: [true, false],
  },
  elections: { about: 'number of leader changes in a regional table', least: 0, tried: 2, most: 2 },
  clients: registerClientsField,
  faults: { about: 'fault budgets', budgets: connectionFaults },
}
