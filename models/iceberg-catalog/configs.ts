/** Configurations of an Iceberg table. */
import type { Faults, Fields } from '../../kernel/index.js'
import { connectionFaults } from '../stores/faults.js'
import { appendTo, type PinnedTransactions, readList, transactionAt } from '../stores/index.js'
import { transactionClientsField } from '../stores/transactions.js'

export interface Config {
  isolation: 'serializable' | 'snapshot'
  /** The statement that adds rows to a partition which it has not read. Default: MERGE. */
  statement?: 'MERGE' | 'INSERT'
  timeouts: number
  clients: PinnedTransactions
  faults: Faults
}

const serializable: Config = {
  isolation: 'serializable',
  timeouts: 0,
  clients: [
    [transactionAt('writer1', readList('x'), appendTo('y', 1)), transactionAt('writer1', readList('x'), readList('y'))],
    [transactionAt('writer2', readList('y'), appendTo('x', 2))],
  ],
  faults: {},
}

export const configs = {
  serializable,
  snapshot: { ...serializable, isolation: 'snapshot' },
  'insert-select': { ...serializable, statement: 'INSERT' },
  'commit-timeout': {
    ...serializable,
    timeouts: 1,
    clients: [
      [transactionAt('writer1', appendTo('x', 3))],
      [transactionAt('writer2', appendTo('x', 4)), transactionAt('writer2', readList('x'))],
    ],
  },
} satisfies Record<string, Config>

export const fields: Fields<Config> = {
  isolation: {
    about: 'whether a commit fails on every concurrent change to a partition that it read, or only if both rewrite one',
    // Iceberg has one level for each command, and the statement of this model is a MERGE.
    setting: 'write.merge.isolation-level',
    values: ['serializable', 'snapshot'],
  },
  statement: {
    about:
      'whether rows are added by a MERGE, whose reads are validated, or by an INSERT ... SELECT, whose reads are not',
    values: ['MERGE', 'INSERT'],
  },
  timeouts: { about: 'how often a writer stops waiting for the response to its commit', least: 0, tried: 2 },
  clients: transactionClientsField,
  faults: { about: 'fault budgets; the catalog never crashes', budgets: { ...connectionFaults, loss: 1 } },
}
