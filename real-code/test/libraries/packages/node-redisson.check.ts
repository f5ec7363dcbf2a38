/** node-redisson's reentrant lock: the check. */
import { distributedLock } from 'faultline/simulation'

export const lock = distributedLock({ name: 'node-redisson', file: 'node-redisson.ts', leaseMs: 60_000 })
