/** The leader election of node-resque's scheduler: the program. */
import type { LockContext } from 'faultline/simulation'
import { Scheduler } from 'node-resque'

export async function connect({ hosts: [host] }: LockContext) {
  const scheduler = new Scheduler({ connection: { host }, leaderLockTimeout: 10 })
  scheduler.on('error', () => {})
  await scheduler.connect()
  return { acquire: () => scheduler.tryForLeader(), release: () => scheduler.releaseLeaderLock() }
}
