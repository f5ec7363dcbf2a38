/** Configurations of ZooKeeper's lock recipe. */
import type { Fields } from '../../kernel/index.js'
import { type LockConfig, lockFields } from '../shared/fenced-counter.js'

export interface Config extends LockConfig {
  connectionLosses: number
}

const stable: Config = { workers: 2, expiries: 0, fencing: false, connectionLosses: 1 }

export const configs = {
  'stable-sessions': stable,
  'session-expiry': { ...stable, expiries: 1, connectionLosses: 0 },
  fenced: { workers: 3, expiries: 1, fencing: true, connectionLosses: 0 },
} satisfies Record<string, Config>

export const fields: Fields<Config> = {
  ...lockFields,
  connectionLosses: { about: 'how often a create may succeed without its reply arriving', least: 0, tried: 2 },
}
