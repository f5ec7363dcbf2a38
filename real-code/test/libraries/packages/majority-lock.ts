/** A lock on a majority of servers. Its fencing token is their highest counter, which another majority may not know. */
import type { LockClient, LockContext } from 'faultline/simulation'
import { Redis } from 'ioredis'

const TAKE = `return redis.call('set', 'lock', ARGV[1], 'NX', 'PX', 3000) and redis.call('incr', 'counter')`
const FREE = `return redis.call('get', 'lock') == ARGV[1] and redis.call('del', 'lock')`

export function connect({ hosts, self }: LockContext): LockClient {
  const servers = hosts.map((host) => new Redis({ host }))
  let attempts = 0
  const run = (script: string) => Promise.all(servers.map((each) => each.eval(script, 0, `${self} ${attempts}`)))
  return {
    async acquire() {
      attempts++
      const counters = (await run(TAKE)).filter(Boolean).map(Number)
      if (counters.length > servers.length / 2) return Math.max(...counters)
      await run(FREE)
      return false
    },
    release: () => run(FREE),
    token: Number,
  }
}
