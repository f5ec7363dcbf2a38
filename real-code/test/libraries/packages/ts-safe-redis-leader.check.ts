/** The election of ts-safe-redis-leader: the check. */
import { distributedLock } from 'faultline/simulation'

export const lock = distributedLock({
  name: 'ts-safe-redis-leader',
  file: 'ts-safe-redis-leader.ts',
  leaseMs: 1500,
  renews: true,
})
