/** Configuration type and named configurations for concurrent commits on a PostgreSQL primary. */
import type { Fields, NodeId } from '../../kernel/index.js'
import { type TransactionRequest, validateTransactions } from '../shared/list-append.js'
import { findUnknownNode, idsOf, requestsValidator } from '../shared/requests.js'
import type { SynchronousCommit } from '../streaming-replication/configs.js'
import { fields as replication } from '../streaming-replication/fields.js'

export interface Config {
  standbys: number
  synchronousCommit: SynchronousCommit
  /** How many standbys a commit waits for. */
  synchronousStandbys: number
  /** `proc-array`: as in PostgreSQL. `wal-order`: as with commit sequence numbers, which have been proposed for it. */
  visibility: 'proc-array' | 'wal-order'
  clients: readonly (readonly TransactionRequest[])[]
}

const writer = (key: string, value: number): TransactionRequest[] => [
  { f: 'txn', value: [['append', key, value]], at: 'primary' },
]
const reader = (at: NodeId): TransactionRequest[] => [
  { f: 'txn', value: ['x', 'y'].map((key) => ['r', key, null]), at },
]

/** Two clients write a row each, and on each of these servers a client reads both rows. */
export const readersAt = (...servers: readonly NodeId[]): Config['clients'] => [
  writer('x', 1),
  writer('y', 2),
  ...servers.map(reader),
]

const longFork: Config = {
  standbys: 1,
  synchronousCommit: 'on',
  synchronousStandbys: 0,
  visibility: 'proc-array',
  clients: readersAt('primary', 'standby'),
}

export const configs = {
  'long-fork': longFork,
  'primary-only': { ...longFork, clients: readersAt('primary', 'primary') },
  'standbys-only': { ...longFork, standbys: 2, clients: readersAt('standby1', 'standby2') },
  'wal-order': { ...longFork, visibility: 'wal-order' },
} satisfies Record<string, Config>

export const fields: Fields<Config> = {
  standbys: { about: 'number of hot standbys', least: 0, tried: 2 },
  synchronousCommit: replication.synchronousCommit,
  synchronousStandbys: {
    about: 'number of standbys a commit waits for',
    setting: { name: 'synchronous_standby_names', means: { '': 0, 'ANY 1 (*)': 1, '*': 1, 'ANY 2 (*)': 2 } },
    least: 0,
    tried: 2,
  },
  visibility: {
    about: 'order in which the primary makes commits visible: as their backends finish (PostgreSQL), or in WAL order',
    values: ['proc-array', 'wal-order'],
  },
  clients: {
    about: 'the transactions of each client; at names the server that runs each',
    flaw: (clients) =>
      requestsValidator({ txn: { value: [['r', 'x', null]], at: 'primary' } })(clients) ??
      validateTransactions(clients.map((requests) => requests.map(({ value }) => value))),
  },
}

export const conflict = ({ standbys, synchronousStandbys, clients }: Config): string | undefined =>
  synchronousStandbys > standbys
    ? `expected commits to wait for at most ${standbys} standbys, got ${synchronousStandbys}`
    : findUnknownNode(clients, ['primary', ...idsOf('standby', standbys)])

export const standbysAwaited = ({ synchronousCommit, synchronousStandbys }: Config): number =>
  synchronousCommit === 'off' || synchronousCommit === 'local' ? 0 : synchronousStandbys
