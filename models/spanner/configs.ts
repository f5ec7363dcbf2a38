/** Configurations of Spanner. */
import type { Faults, Fields } from '../../kernel/index.js'
import { findUnknownNode } from '../shared/requests.js'
import { connectionFaults } from '../stores/faults.js'
import { appendTo, type PinnedTransactions, readList, transactionAt } from '../stores/index.js'
import { transactionClientsField } from '../stores/transactions.js'

export interface Config {
  epsilon: number
  clockError: number
  horizon: number
  clients: PinnedTransactions
  faults: Faults
}

const skewedClocks: Config = {
  epsilon: 1,
  clockError: 1,
  horizon: 4,
  clients: [[transactionAt('group1', appendTo('x', 1))], [transactionAt('group2', readList('x'))]],
  faults: { clock: 1 },
}

export const configs = {
  'skewed-clocks': skewedClocks,
  'two-groups': {
    ...skewedClocks,
    horizon: 3,
    clients: [
      [transactionAt('group2', appendTo('x', 2), appendTo('y', 3))],
      [transactionAt('group2', readList('x'), readList('y'))],
    ],
    faults: { crash: 1, restart: 1 },
  },
  'clock-beyond-epsilon': { ...skewedClocks, epsilon: 0 },
} satisfies Record<string, Config>

export const fields: Fields<Config> = {
  epsilon: { about: 'the uncertainty that TrueTime reports, in ticks either way', least: 0, tried: 1 },
  clockError: { about: 'how far clock faults can really move a clock, in ticks either way', least: 1, tried: 2 },
  horizon: { about: 'the last tick; each commit waits for 2 × epsilon + 1 ticks', least: 1, tried: 8 },
  clients: transactionClientsField,
  faults: { about: 'fault budgets', budgets: { ...connectionFaults, clock: 2 } },
}

/** The ticks that one client spends in commit wait. With fewer, a write stays pending, and a pass would be vacuous. */
export function minimumHorizon({ epsilon, clients }: Config): number {
  const writes = clients.map((client) => client.filter(({ value }) => value.some(([f]) => f === 'append')).length)
  return (2 * epsilon + 1) * Math.max(0, ...writes)
}

export const conflict = (config: Config): string | undefined =>
  config.horizon < minimumHorizon(config)
    ? `expected a horizon of at least ${minimumHorizon(config)}, so that every commit wait can end, got ${config.horizon}`
    : findUnknownNode(config.clients, ['group1', 'group2'])
