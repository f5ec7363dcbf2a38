import pg from 'pg'

export function app() {
  const pool = new pg.Pool({ connectionString: 'postgres://ann:secret@db/shop' })
  return { run: async () => (await pool.query('update counters set n = n + $1 returning n', [1])).rows[0].n }
}
