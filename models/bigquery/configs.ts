/** Configurations of BigQuery's contract. */
import type { Faults, Fields } from '../../kernel/index.js'
import { connectionFaults } from '../stores/faults.js'
import { appendTo, type PinnedTransactions, readList, transactionAt } from '../stores/index.js'
import { transactionClientsField } from '../stores/transactions.js'

export interface Config {
  statement: 'UPDATE' | 'INSERT'
  clients: PinnedTransactions
  faults: Faults
}

const updates: Config = {
  statement: 'UPDATE',
  clients: [
    [transactionAt('session1', readList('x'), appendTo('x', 1)), transactionAt('session1', readList('x'))],
    [transactionAt('session2', readList('x'), appendTo('x', 2))],
  ],
  faults: {},
}

export const configs = {
  report: {
    ...updates,
    clients: [
      [transactionAt('session1', appendTo('x', 3), appendTo('y', 4))],
      [transactionAt('session2', readList('x'), readList('y'))],
    ],
  },
  updates,
  inserts: { ...updates, statement: 'INSERT' },
  'write-skew': {
    ...updates,
    clients: [
      [
        transactionAt('session1', readList('x'), appendTo('y', 5)),
        transactionAt('session1', readList('x'), readList('y')),
      ],
      [transactionAt('session2', readList('y'), appendTo('x', 6))],
    ],
  },
} satisfies Record<string, Config>

export const fields: Fields<Config> = {
  statement: {
    about: 'whether an append changes existing rows, which can conflict, or only adds rows',
    values: ['UPDATE', 'INSERT'],
  },
  clients: transactionClientsField,
  faults: { about: 'fault budgets; the service never crashes', budgets: connectionFaults },
}
