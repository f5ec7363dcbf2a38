/** Configurations of Snowflake's contract. */
import type { Faults, Fields } from '../../kernel/index.js'
import { connectionFaults } from '../stores/faults.js'
import { appendTo, type PinnedTransactions, readList, transactionAt } from '../stores/index.js'
import { transactionClientsField } from '../stores/transactions.js'

export interface Config {
  readConsistencyMode: 'SESSION' | 'GLOBAL'
  statements: 'one' | 'one-per-table'
  clients: PinnedTransactions
  faults: Faults
}

const global: Config = {
  readConsistencyMode: 'GLOBAL',
  statements: 'one',
  clients: [
    [transactionAt('session1', appendTo('x', 1), appendTo('y', 2))],
    [transactionAt('session2', readList('x'), readList('y'))],
  ],
  faults: {},
}

export const configs = {
  /** Snowflake's default. */
  'session-consistency': { ...global, readConsistencyMode: 'SESSION' },
  'global-consistency': { ...global, faults: { crash: 1, restart: 1 } },
  'two-statements': { ...global, statements: 'one-per-table' },
} satisfies Record<string, Config>

export const fields: Fields<Config> = {
  readConsistencyMode: {
    about: "whether a query is sure to see only its own session's commits, or those of all sessions",
    setting: 'READ_CONSISTENCY_MODE',
    values: ['SESSION', 'GLOBAL'],
  },
  statements: {
    about: 'whether a transaction reads its tables in one statement, or in one each',
    values: ['one', 'one-per-table'],
  },
  clients: transactionClientsField,
  faults: { about: 'fault budgets; the service never crashes', budgets: connectionFaults },
}
