/** Configurations of CockroachDB. */
import type { Faults, Fields } from '../../kernel/index.js'
import { connectionFaults } from '../stores/faults.js'
import { appendTo, type PinnedTransactions, readList, transactionAt } from '../stores/index.js'
import { transactionClientsField } from '../stores/transactions.js'

export interface Config {
  maxOffset: number
  clockOffset: number
  clients: PinnedTransactions
  faults: Faults
}

const singleKey: Config = {
  maxOffset: 1,
  clockOffset: 1,
  clients: [[transactionAt('node1', appendTo('x', 1))], [transactionAt('node2', readList('x'))]],
  faults: { clock: 1, crash: 1, restart: 1 },
}

export const configs = {
  'single-key': singleKey,
  /** Two writes to different keys, one after the other, and a concurrent reader of both. */
  'causal-reverse': {
    ...singleKey,
    clients: [
      [transactionAt('node1', appendTo('x', 1)), transactionAt('node2', appendTo('y', 2))],
      [transactionAt('node1', readList('x'), readList('y'))],
    ],
    faults: { clock: 1 },
  },
  /** The read of y pushes the writer's timestamp after it has left an intent on x. */
  'pushed-writer': {
    ...singleKey,
    clients: [
      [transactionAt('node2', appendTo('x', 3), appendTo('y', 4)), transactionAt('node1', readList('x'))],
      [transactionAt('node2', readList('y'))],
    ],
    faults: { clock: 1 },
  },
  'clock-beyond-max-offset': { ...singleKey, maxOffset: 0, faults: { clock: 1 } },
} satisfies Record<string, Config>

export const fields: Fields<Config> = {
  maxOffset: { about: 'the maximum clock offset that nodes assume, in ticks', least: 0, tried: 2 },
  clockOffset: { about: 'how far clock faults can really move a clock ahead, in ticks', least: 1, tried: 2 },
  clients: transactionClientsField,
  faults: { about: 'fault budgets', budgets: { ...connectionFaults, clock: 2 } },
}
