/** The election of ts-safe-redis-leader: the program, with the options and times of the package's README. */
import type { LockContext } from 'faultline/simulation'
import { Redis } from 'ioredis'
import { SafeRedisLeader } from 'ts-safe-redis-leader'

export function connect({ hosts: [host], lost }: LockContext) {
  const redis = new Redis({ host, autoResubscribe: false, lazyConnect: true, maxRetriesPerRequest: 0 })
  redis.on('error', () => {})
  const election = new SafeRedisLeader(redis, 1500, 3000, 'election')
  election.on('demoted', lost)
  election.on('error', () => {})
  // The library stops campaigning after an error.
  const acquire = () =>
    new Promise((resolve) => {
      election.once('elected', () => resolve(true))
      election.once('error', () => resolve(false))
      election.elect()
    })
  return { acquire, release: () => election.shutdown() }
}
