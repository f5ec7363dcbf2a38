/** Configurations of a geo-redundant storage account. */
import type { Faults, Fields } from '../../kernel/index.js'
import { connectionFaults } from '../stores/faults.js'
import { type RegisterClients, readAt, writeAt } from '../stores/index.js'
import { registerClientsField } from '../stores/registers.js'

export interface Config {
  redundancy: 'GRS' | 'RA-GRS'
  failover: boolean
  clients: RegisterClients
  faults: Faults
}

const primaryOnly: Config = {
  redundancy: 'GRS',
  failover: false,
  clients: [[writeAt('region1', 1), readAt('region2')], [readAt('region1')]],
  faults: {},
}

export const configs = {
  'primary-only': { ...primaryOnly, faults: { crash: 1, restart: 1 } },
  'secondary-reads': { ...primaryOnly, redundancy: 'RA-GRS' },
  failover: { ...primaryOnly, failover: true },
} satisfies Record<string, Config>

export const fields: Fields<Config> = {
  redundancy: { about: 'whether the secondary region serves reads (RA-GRS)', values: ['GRS', 'RA-GRS'] },
  failover: { about: 'whether the primary region may be lost, and the account failed over', values: [false, true] },
  clients: registerClientsField,
  faults: { about: 'fault budgets; a crash is an outage that loses no data', budgets: connectionFaults },
}
