/** A correct lease with renewal and fencing tokens: the program. */
import type { LockContext } from 'faultline/simulation'
import { Redis } from 'ioredis'

const IF_OWNER = "if redis.call('get', KEYS[1]) ~= ARGV[1] then return 0 end "
const ACQUIRE = "return redis.call('set', KEYS[1], ARGV[1], 'NX', 'PX', 3000) and redis.call('incr', KEYS[2])"

export function connect({ hosts: [host], self, lost }: LockContext) {
  const redis = new Redis({ host })
  let [owner, attempts] = ['', 0]
  const ifOwner = (script: string) => redis.eval(IF_OWNER + script, 1, 'lock', owner)
  let renewal: NodeJS.Timeout
  return {
    async acquire() {
      // A release that is repeated after a broken connection must not free the next acquisition.
      owner = `${self} ${++attempts}`
      const token = await redis.eval(ACQUIRE, 2, 'lock', 'token', owner)
      const renew = async () => (await ifOwner("return redis.call('pexpire', KEYS[1], 3000)")) || lost()
      if (token) renewal = setInterval(renew, 1000)
      return token
    },
    release() {
      clearInterval(renewal)
      return ifOwner("return redis.call('del', KEYS[1])")
    },
    token: Number,
  }
}
