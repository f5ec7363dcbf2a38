/** redis-semaphore's Redlock semaphore: the program. */
import type { LockContext } from 'faultline/simulation'
import { Redis } from 'ioredis'
import { RedlockSemaphore } from 'redis-semaphore'

export function connect({ hosts }: LockContext) {
  const clients = hosts.map((host) => new Redis({ host }))
  const semaphore = new RedlockSemaphore(clients, 'lock', 2, { acquireAttemptsLimit: 1, refreshInterval: 0 })
  return { acquire: () => semaphore.tryAcquire(), release: () => semaphore.release() }
}
