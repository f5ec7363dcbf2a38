/** Agenda on PostgreSQL: the program. */
import { PostgresBackend } from '@agendajs/postgres-backend'
import { Agenda } from 'agenda'
import pg from 'pg'

export async function app() {
  const connectionString = 'postgres://db/app'
  const pool = new pg.Pool({ connectionString })
  const agenda = new Agenda({ backend: new PostgresBackend({ connectionString, ensureSchema: false }) })
  agenda.on('error', () => {})
  agenda.define('mail', async (job) => void (await pool.query('insert into sent values ($1)', [job.attrs.data.to])))
  await agenda.start()
  return {
    now: async (to: string) => void (await agenda.now('mail', { to })),
    unique: async (to: string) =>
      void (await agenda.create('mail', { to }).unique({ 'data.to': to }, { insertOnly: true }).save()),
  }
}
