/** Configurations of delta-state replication: data types and the two anti-entropy algorithms. */
import type { Faults, Fields } from '../../kernel/index.js'
import { networkFaults } from '../shared/faults.js'
import { add, type Clients, clientsField, drop, insert, put, read, readKey, remove, write } from './requests.js'
import { dataTypeField, STATE_BASED_TYPES } from './state-configs.js'
import type { StateBasedName } from './types/index.js'
import { generalConfigsOf, wideConfig } from './workloads.js'

export interface DeltaConfig {
  dataType: StateBasedName
  replicas: number
  /** `basic`: broadcast each new delta once. `causal`: send each neighbour its unacknowledged deltas. */
  antiEntropy: 'basic' | 'causal'
  /** The operations of each client, in order. */
  clients: Clients
  faults: Faults
}

const common = { replicas: 3, antiEntropy: 'causal', faults: { loss: 1, crash: 1, restart: 1 } } as const
const cart = [[add('milk'), remove('milk')], [add('milk')]]
const basic = {
  ...common,
  dataType: 'add-wins-set',
  antiEntropy: 'basic',
  clients: [
    [add('milk'), add('eggs')],
    [add('milk'), remove('milk')],
  ],
} as const
/** Only the first client of the wide workload: two writers and their acknowledgements have millions of states. */
function wide(dataType: StateBasedName): DeltaConfig {
  const config = wideConfig(dataType)
  return { ...config, antiEntropy: 'causal', clients: config.clients.slice(0, 1) }
}

const generalCausal = generalConfigsOf('add-wins-set', STATE_BASED_TYPES, { antiEntropy: 'causal' } as const)

export const generalDeltaConfigs: Readonly<Record<string, DeltaConfig>> = {
  ...generalCausal,
  /** It sends each delta once, so it tolerates neither loss nor crashes. */
  'general-basic': { ...generalCausal.general!, antiEntropy: 'basic', faults: { partition: 1, pause: 1 } },
}

export const deltaConfigs = {
  'add-wins-set': { ...common, dataType: 'add-wins-set', clients: cart },
  'one-writer': { ...common, dataType: 'add-wins-set', replicas: 2, clients: [[add('milk'), add('eggs')]] },
  'pn-counter': { ...common, dataType: 'pn-counter', clients: [[add(1), add(1)], [add(-1)]] },
  'mv-register': {
    ...common,
    dataType: 'mv-register',
    clients: [
      [write(1), write(3)],
      [write(2), read],
    ],
  },
  'or-map': {
    ...common,
    dataType: 'or-map',
    clients: [
      [put('milk', 1), drop('milk')],
      [put('milk', 2), readKey('milk')],
    ],
  },
  basic: { ...basic, faults: {} },
  'basic-lossy': {
    ...basic,
    replicas: 2,
    clients: [[add('milk'), add('eggs')], [add('milk')]],
    faults: { loss: 1 },
  },
  'three-replicas': { ...common, dataType: 'g-set', clients: [[add('milk')]], faults: {} },
  'g-counter-wide': wide('g-counter'),
  'pn-counter-wide': wide('pn-counter'),
  'g-set-wide': wide('g-set'),
  '2p-set-wide': wide('2p-set'),
  'or-set-wide': wide('or-set'),
  'add-wins-set-wide': wide('add-wins-set'),
  'lww-register-wide': wide('lww-register'),
  'mv-register-wide': wide('mv-register'),
  'lww-map-wide': wide('lww-map'),
  'or-map-wide': wide('or-map'),
  'list-wide': wide('list'),
  /** A replica counts after it has received another's count. */
  'g-counter': { ...wide('g-counter'), clients: [[add(2)], [add(3)]] },
  /** One removal covers two tags. */
  'or-set': { ...wide('or-set'), clients: [[add('milk'), add('milk'), remove('milk')]] },
  /** Insertions follow another element. */
  list: { ...wide('list'), clients: [[insert('a'), insert('b', 'a'), insert('c', 'a')]] },
  ...generalDeltaConfigs,
} satisfies Record<string, DeltaConfig>

export const deltaFields: Fields<DeltaConfig> = {
  dataType: dataTypeField,
  replicas: { about: 'number of replicas', least: 1, most: 64, tried: 3 },
  antiEntropy: {
    about: 'send each delta once (basic), or until it is acknowledged (causal)',
    values: ['basic', 'causal'],
  },
  clients: clientsField,
  faults: { about: 'fault budgets', budgets: networkFaults },
}
