/** A planted bug: an advisory lock is released through a pool, while other work has the connection that took it. */
import type { LockContext } from 'faultline/simulation'
import pg from 'pg'

export function connect({ hosts: [host], lost }: LockContext) {
  const pool = new pg.Pool({ host }).on('error', lost)
  return {
    acquire: async () => (await pool.query('select pg_try_advisory_lock(1) as ok')).rows[0].ok,
    release: () => Promise.all([pool.query('select 1'), pool.query('select pg_advisory_unlock(1)')]),
  }
}
