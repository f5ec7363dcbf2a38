/** redis-lock: the check. */
import { distributedLock } from 'faultline/simulation'

export const lock = distributedLock({ name: 'redis-lock', file: 'redis-lock.ts', leaseMs: 5000 })
