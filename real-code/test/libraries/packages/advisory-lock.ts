/** PostgreSQL's advisory locks, which end with their connection: the program. */
import type { LockContext } from 'faultline/simulation'
import pg from 'pg'

export async function connect({ hosts: [host], lost }: LockContext) {
  const client = new pg.Client({ host })
  await client.on('error', lost).connect()
  return {
    acquire: () => client.query('select pg_advisory_lock(1)'),
    release: () => client.query('select pg_advisory_unlock(1)'),
  }
}
