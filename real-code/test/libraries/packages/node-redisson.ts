/** node-redisson's reentrant lock: the program. */
import type { LockContext } from 'faultline/simulation'
import { Redisson } from 'node-redisson'

export function connect({ hosts: [host] }: LockContext) {
  const lock = new Redisson({ redis: { options: { host } } }).getLock('lock')
  return { acquire: () => lock.tryLock(0, 60_000), release: () => lock.unlock() }
}
