/** simple-redis-mutex with its fencing tokens: the program. */
import type { LockContext } from 'faultline/simulation'
import { createClient } from 'redis'
import { lock, type ReleaseFunc } from 'simple-redis-mutex'

export async function connect({ hosts: [host] }: LockContext) {
  const redis = await createClient({ url: `redis://${host}` })
    .on('error', () => {})
    .connect()
  return {
    acquire: () => lock(redis, 'lock', { timeout: 10_000, failAfter: 500, pollingInterval: 200 }),
    release: (release: ReleaseFunc) => release(),
    token: (release: ReleaseFunc) => release.fencingToken,
  }
}
