/** redis-semaphore's Redlock semaphore: the check. */
import { distributedLock } from 'faultline/simulation'

export const lock = distributedLock({
  name: 'redis-semaphore',
  file: 'redis-semaphore.ts',
  servers: 3,
  limit: 2,
  leaseMs: 10_000,
})
