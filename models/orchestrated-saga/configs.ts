/** Configuration type and named configurations for the orchestrated saga. */
import type { Faults, Fields } from '../../kernel/index.js'
import { everyFault, networkFaults } from '../shared/faults.js'
import type { Step } from './messages.js'

export interface Config {
  price: number
  wallet: number
  /** Steps that may be rejected nondeterministically: a blocked wallet, an unavailable dish, no partner nearby. */
  mayRefuse: readonly Step[]
  /**
   * Recovery of an open saga after an orchestrator crash. `forward`: resume the unfinished step in the log. `backward`:
   * abort and compensate, unless the pivot has begun.
   */
  recovery: 'forward' | 'backward'
  /** Whether the orchestrator may abort on a deadline, before the pivot begins. */
  deadline: boolean
  faults: Faults
  /** Timeout budget. */
  timeouts: number
  /** Number of concurrent sagas. Each has its own orchestrator and order, and all share the wallet. Default: 1. */
  sagas?: number
  /** Number of items in stock; each order takes one. Default: no limit. */
  stock?: number
  /** Number of attempts of each compensation that may fail before one succeeds. Default: 0. */
  compensationFailures?: number
}

const noFaults: Config = {
  price: 250,
  wallet: 500,
  mayRefuse: ['charge', 'reserve', 'assign'],
  recovery: 'forward',
  deadline: false,
  faults: {},
  timeouts: 0,
}
const crash: Faults = { crash: 1, restart: 1 }
const twoSagas: Config = { ...noFaults, sagas: 2, price: 300, wallet: 600, mayRefuse: ['assign'] }

/** The wallet covers both orders, and they compete for one item. */
const general: Config = {
  ...noFaults,
  sagas: 2,
  stock: 1,
  mayRefuse: ['assign'],
  compensationFailures: 2,
  faults: everyFault,
  timeouts: 8,
}

export const generalConfigs = {
  general,
  'general-backward': { ...general, recovery: 'backward', mayRefuse: ['charge', 'reserve', 'assign'] },
  /** A deadline ends most sagas early, so there is only one. */
  'general-deadline': { ...general, sagas: 1, deadline: true, timeouts: 4 },
} satisfies Record<string, Config>

export const configs = {
  calm: noFaults,
  lossy: { ...noFaults, faults: { loss: 1, duplication: 1 }, timeouts: 2 },
  deadline: { ...noFaults, deadline: true, timeouts: 2 },
  'forward-recovery': { ...noFaults, faults: crash, timeouts: 1 },
  'backward-recovery': { ...noFaults, mayRefuse: [], recovery: 'backward', faults: crash, timeouts: 1 },
  /** A crash is permanent. */
  'crash-for-good': { ...noFaults, faults: { crash: 1, restart: 0 } },
  trouble: {
    ...noFaults,
    recovery: 'backward',
    deadline: true,
    // The lost message also stands for one that the crash loses, which keeps this proof small.
    faults: { ...crash, loss: 1, duplication: 1, unsent: 0 },
    timeouts: 3,
  },
  /** A retry can be lost too. */
  'two-losses': { ...noFaults, mayRefuse: ['assign'], faults: { loss: 2 }, timeouts: 2 },
  'failing-compensation': {
    ...noFaults,
    mayRefuse: ['assign'],
    compensationFailures: 2,
    faults: { loss: 1, duplication: 1 },
    timeouts: 1,
  },
  /** The wallet and the stock cover both orders exactly. */
  'two-sagas': { ...twoSagas, stock: 2 },
  'last-item': { ...twoSagas, stock: 1 },
  /** The wallet is one rupee short of the second order. */
  'short-wallet': { ...twoSagas, wallet: 599, mayRefuse: ['reserve'] },
  /** A command is repeated after it has emptied the wallet or the stock. */
  'exact-retried': { ...noFaults, wallet: 250, stock: 1, mayRefuse: ['assign'], timeouts: 1 },
  ...generalConfigs,
} satisfies Record<string, Config>

/** Excludes `cook`, which cannot fail once the items are reserved. */
const REFUSABLE: readonly Step[] = ['charge', 'reserve', 'assign']

export const fields: Fields<Config> = {
  price: { about: 'price of the order, in rupees', least: 1, tried: 500 },
  wallet: { about: "the customer's initial balance", least: 0, tried: 500 },
  mayRefuse: {
    about: 'steps that a service may reject nondeterministically',
    tried: [['charge'], ['assign']],
    flaw: (steps) => {
      const odd = steps.find((step) => !REFUSABLE.includes(step))
      return odd === undefined ? undefined : `a list of ${REFUSABLE.join(', ')}, got ${JSON.stringify(odd)}`
    },
  },
  recovery: {
    about: 'whether an open saga resumes (forward) or is compensated (backward) after a crash',
    values: ['forward', 'backward'],
  },
  deadline: { about: 'let the orchestrator abort the saga on a deadline', values: [true, false] },
  faults: { about: 'fault budgets', budgets: networkFaults },
  timeouts: { about: 'timeout budget', least: 0, tried: 3 },
  sagas: { about: 'number of concurrent sagas, which share the wallet and the stock', least: 1, tried: 2 },
  stock: { about: 'number of items in stock; each order takes one', least: 0, tried: 2 },
  compensationFailures: { about: 'number of attempts of each compensation that may fail', least: 0, tried: 2 },
}

/** Removes one step from `mayRefuse`. */
export function withOneLess(config: Config): Config[] {
  const { mayRefuse } = config
  return mayRefuse.map((step) => ({ ...config, mayRefuse: mayRefuse.filter((other) => other !== step) }))
}
