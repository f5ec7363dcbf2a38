/** A correct lease and a correct semaphore, and copies with a textbook bug each. `PLANTED` selects one. */
import type { LockClient, LockContext } from 'faultline/simulation'
import { Redis } from 'ioredis'

const LEASE_MS = 3000
const COUNT = `if redis.call('exists', 'lock') == 1 and redis.call('hexists', 'lock', ARGV[1]) == 0 then return 0 end
  redis.call('hincrby', 'lock', ARGV[1], 1) return redis.call('pexpire', 'lock', ${LEASE_MS})`
const UNCOUNT = `if redis.call('hexists', 'lock', ARGV[1]) == 1 and redis.call('hincrby', 'lock', ARGV[1], -1) == 0
  then redis.call('del', 'lock') end`
const TAKE_SLOT = `for _, slot in ipairs({ 'a', 'b' }) do if redis.call('get', slot) == ARGV[1] then return slot end end
  for _, slot in ipairs({ 'a', 'b' }) do if redis.call('set', slot, ARGV[1], 'NX', 'PX', ${LEASE_MS}) then return slot end end`
const PROLONG = `local won = redis.call('setnx', 'lock', ARGV[1]) redis.call('pexpire', 'lock', ${LEASE_MS}) return won`
const JOIN = `if redis.call('scard', 'slots') == 2 then return 0 end
  redis.call('sadd', 'slots', ARGV[1]) redis.call('pexpire', 'slots', ${LEASE_MS}, unpack(ARGV, 2)) return 1`

interface Commands {
  take(): Promise<unknown>
  free(handle: unknown): Promise<unknown>
  /** A falsy result means that the lock is lost. */
  renew?(): Promise<unknown>
}

export function connect({ hosts: [host], self, lost }: LockContext): LockClient {
  const planted = process.env.PLANTED!
  const redis = new Redis({ host })
  let [owner, attempts, isDemoted] = ['', 0, false]
  const ifOwner = (command: string, key = 'lock') =>
    redis.eval(`return redis.call('get', KEYS[1]) == ARGV[1] and redis.call(${command})`, 1, key, owner)
  const isOwner = async () => (await redis.get('lock')) === owner
  const take = () => redis.set('lock', owner, 'PX', LEASE_MS, 'NX')
  const free = () => ifOwner("'del', KEYS[1]")
  const renew = () => ifOwner(`'pexpire', KEYS[1], ${LEASE_MS}`)
  const freeSlot = (slot: unknown) => ifOwner("'del', KEYS[1]", slot as string)
  const results: unknown[] = []
  const changes: Record<string, Partial<Commands>> = {
    'plain-del': { free: () => redis.del('lock') },
    'get-then-del': { free: async () => (await isOwner()) && redis.del('lock') },
    'no-lease': { take: () => redis.setnx('lock', owner) },
    'setnx-then-expire': { take: async () => (await redis.setnx('lock', owner)) && redis.pexpire('lock', LEASE_MS) },
    'refusal-prolongs': { take: () => redis.eval(PROLONG, 0, owner) },
    'takes-over-blindly': {
      async take() {
        const deadline = String(Date.now() + LEASE_MS)
        if (await redis.setnx('lock', deadline)) return deadline
        return Number((await redis.get('lock')) ?? Infinity) < Date.now() && (await redis.set('lock', deadline))
      },
    },
    'single-use': { take: async () => !results.some(Boolean) && take() },
    'remembers-refusal': { take: async () => results.every(Boolean) && take() },
    'remembers-holding': { take: async () => results.at(-1) || take() },
    'counts-retries': { take: () => redis.eval(COUNT, 0, owner), free: () => redis.eval(UNCOUNT, 0, owner) },
    'renewal-correct': { renew },
    'renewal-extends': { renew: async () => (await isOwner()) && redis.pexpire('lock', LEASE_MS) },
    'renewal-retakes': { renew: () => redis.set('lock', owner, 'PX', LEASE_MS) },
    'renewal-first-term-only': { renew: async () => attempts > 1 || renew() },
    'renewal-takes-free-lock': { renew: async () => (await renew()) || take() },
    'renewal-remembers-holding': { renew, take: async () => (isDemoted && results.at(-1)) || take() },
    'renewal-ends-with-demotion': { renew: async () => isDemoted || renew() },
    'renewal-is-silent': { renew: () => renew().then(() => true) },
    'renewal-goes-on': { renew: async () => (await renew()) || take() },
    'semaphore-correct': { take: () => redis.eval(TAKE_SLOT, 0, owner), free: freeSlot },
    'semaphore-first-lease': { take: () => redis.eval(JOIN, 0, owner, 'NX'), free: () => redis.srem('slots', owner) },
    'semaphore-last-lease': { take: () => redis.eval(JOIN, 0, owner), free: () => redis.srem('slots', owner) },
    'semaphore-counts-first': {
      take: async () => (await redis.keys('*')).length < 2 && (await redis.set(owner, owner, 'PX', LEASE_MS)) && owner,
      free: freeSlot,
    },
  }
  const commands: Commands = { take, free, ...changes[planted] }
  let renewal: NodeJS.Timeout | undefined
  async function renewOrDemote(): Promise<void> {
    if (await commands.renew!()) return
    isDemoted = true
    lost()
  }
  return {
    async acquire() {
      owner = planted === 'constant-token' ? 'locked' : `${self} ${++attempts}`
      if (planted === 'clock-token') owner = `${Date.now()} ${attempts}`
      const handle = await commands.take()
      results.push(handle)
      if (handle && commands.renew) renewal = setInterval(renewOrDemote, LEASE_MS / 3)
      return handle
    },
    async release(handle) {
      if (planted !== 'renewal-goes-on') clearInterval(renewal)
      await commands.free(handle)
    },
  }
}
