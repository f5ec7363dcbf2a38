/** Redlock on two servers: the check. */
import { distributedLock } from 'faultline/simulation'

export const lock = distributedLock({ name: 'redlock', file: 'redlock.ts', servers: 2, leaseMs: 60_000 })
