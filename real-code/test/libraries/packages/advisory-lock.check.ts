/** PostgreSQL's advisory locks, which end with their connection: the check. */
import { distributedLock, postgres } from 'faultline/simulation'

export const lock = distributedLock({ name: 'advisory-lock', file: 'advisory-lock.ts', server: postgres() })
