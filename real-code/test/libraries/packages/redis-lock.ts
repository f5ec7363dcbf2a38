/** redis-lock: the program. */
import type { LockContext } from 'faultline/simulation'
import redisLock from 'redis-lock'
import { createClient } from 'redis-old'

export async function connect({ hosts: [host] }: LockContext) {
  const redis = await createClient({ url: `redis://${host}` })
    .on('error', () => {})
    .connect()
  const lock = redisLock(redis)
  return { acquire: () => lock('job', 5000), release: (release: () => Promise<void>) => release() }
}
