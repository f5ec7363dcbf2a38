/** The leader election of node-resque's scheduler: the check. */
import { distributedLock } from 'faultline/simulation'

export const leader = distributedLock({ name: 'node-resque', file: 'node-resque.ts', leaseMs: 10_000 })
