/** The election of ts-safe-redis-leader: the program. */
import type { LockContext } from 'faultline/simulation'
import { Redis } from 'ioredis'
import { SafeRedisLeader } from 'ts-safe-redis-leader'

export function connect({ hosts: [host], lost }: LockContext) {
  // The options and times of the package's README.
  const redis = new Redis({ host, autoResubscribe: false, lazyConnect: true, maxRetriesPerRequest: 0 })
  const election = new SafeRedisLeader(
    redis.on('error', () => {}),
    1500,
    3000,
    'election',
  )
  election.on('demoted', lost)
  election.on('error', () => {})
  return {
    acquire: () =>
      new Promise((resolve) => {
        election.once('elected', () => resolve(true))
        // The library stops campaigning after an error.
        election.once('error', () => resolve(false))
        election.elect()
      }),
    release: () => election.shutdown(),
  }
}
