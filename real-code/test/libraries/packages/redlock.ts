/** Redlock on two servers: the program. */
import { type Lock, Redlock } from '@sesamecare-oss/redlock'
import type { LockContext } from 'faultline/simulation'
import { Redis } from 'ioredis'

export function connect({ hosts }: LockContext) {
  const redlock = new Redlock(
    hosts.map((host) => new Redis({ host })),
    { retryCount: 1 },
  )
  return { acquire: () => redlock.acquire(['lock'], 60_000), release: (lock: Lock) => lock.release() }
}
