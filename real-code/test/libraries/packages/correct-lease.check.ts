/** A correct lease with renewal and fencing tokens: the check. */
import { distributedLock } from 'faultline/simulation'

export const lock = distributedLock({
  name: 'correct-lease',
  file: 'correct-lease.ts',
  leaseMs: 3000,
  renews: true,
})
