/** simple-redis-mutex with its fencing tokens: the check. */
import { distributedLock } from 'faultline/simulation'

export const lock = distributedLock({
  name: 'simple-redis-mutex',
  file: 'simple-redis-mutex.ts',
  leaseMs: 10_000,
})
