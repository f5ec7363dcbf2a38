/** Configurations of etcd's mutex. */
import type { LockConfig } from '../shared/fenced-counter.js'

const stable: LockConfig = { workers: 3, expiries: 0, fencing: false }

export const configs = {
  'stable-leases': stable,
  'lease-expiry': { workers: 2, expiries: 1, fencing: false },
  fenced: { workers: 2, expiries: 2, fencing: true },
} satisfies Record<string, LockConfig>
