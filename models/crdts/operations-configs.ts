/** Configurations of operation-based replication: each data type with faults, and with a wide workload. */
import type { Faults, Fields } from '../../kernel/index.js'
import { networkFaults } from '../shared/faults.js'
import { add, type Clients, clientsField, insert, read, remove, write } from './requests.js'
import type { OperationBasedName } from './types/index.js'
import { generalConfigsOf, wideConfig } from './workloads.js'

export interface OperationsConfig {
  dataType: OperationBasedName
  replicas: number
  /** The operations of each client, in order. */
  clients: Clients
  faults: Faults
}

const common = { replicas: 3, faults: { loss: 1, crash: 1, restart: 1 } }
const cart: Clients = [[add('milk'), remove('milk')], [add('milk'), remove('milk')], [read]]

const DATA_TYPES = ['counter', 'unique-set', 'or-set', 'lww-register', 'list'] as const

export const generalOperationsConfigs: Readonly<Record<string, OperationsConfig>> = generalConfigsOf(
  'or-set',
  DATA_TYPES,
  {},
)

export const operationsConfigs = {
  'or-set': { ...common, dataType: 'or-set', clients: cart },
  counter: {
    ...common,
    dataType: 'counter',
    replicas: 2,
    clients: [
      [add(1), read],
      [add(-1), read],
    ],
  },
  'unique-set': {
    ...common,
    dataType: 'unique-set',
    clients: [[add('milk'), read], [remove('milk'), add('eggs')], [remove('milk')]],
  },
  'lww-register': {
    ...common,
    dataType: 'lww-register',
    clients: [
      [write(1), read],
      [write(2), read],
      [read, read],
    ],
  },
  list: {
    ...common,
    dataType: 'list',
    clients: [[insert('a'), insert('b', 'a')], [insert('c'), remove('a')], [insert('d', 'a')]],
  },
  'counter-wide': { ...wideConfig('pn-counter'), dataType: 'counter', faults: common.faults },
  // A removal that is concurrent with the second addition would delete a reused tag.
  'or-set-wide': {
    ...wideConfig('or-set'),
    clients: [
      [add('milk'), remove('milk'), add('milk')],
      [add('eggs'), remove('milk')],
    ],
  },
  'lww-register-wide': wideConfig('lww-register'),
  'list-wide': wideConfig('list'),
  ...generalOperationsConfigs,
} satisfies Record<string, OperationsConfig>

export const operationsFields: Fields<OperationsConfig> = {
  dataType: { about: 'the replicated data type', values: DATA_TYPES },
  replicas: { about: 'number of replicas', least: 1, most: 64, tried: 3 },
  clients: clientsField,
  faults: { about: 'fault budgets', budgets: networkFaults },
}
