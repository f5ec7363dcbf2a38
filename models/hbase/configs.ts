/** Configurations of HBase. */
import type { Faults, Fields } from '../../kernel/index.js'
import { connectionFaults } from '../stores/faults.js'
import { type RegisterClients, readAt, writeAt } from '../stores/index.js'
import { registerClientsField } from '../stores/registers.js'

export interface Config {
  sessionExpires: boolean
  clients: RegisterClients
  faults: Faults
}

export const configs = {
  restart: {
    sessionExpires: false,
    clients: [[writeAt('server1', 1), readAt('server2')], [readAt('server1')]],
    faults: { crash: 1, restart: 1 },
  },
  /** The second client still has the old location of the region. */
  'expired-session': {
    sessionExpires: true,
    clients: [[writeAt('server2', 2)], [writeAt('server1', 3), readAt('server1')]],
    faults: {},
  },
  'stale-location': {
    sessionExpires: true,
    clients: [[writeAt('server2', 2), readAt('server2')], [readAt('server1')]],
    faults: {},
  },
} satisfies Record<string, Config>

export const fields: Fields<Config> = {
  sessionExpires: {
    about: "whether the first server's ZooKeeper session may expire, as after a crash, a long pause or a partition",
    values: [false, true],
  },
  clients: registerClientsField,
  faults: { about: 'fault budgets; the master and HDFS never crash', budgets: connectionFaults },
}
