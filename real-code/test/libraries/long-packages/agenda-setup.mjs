/** Installs the schema of Agenda. */
import { PostgresBackend } from '@agendajs/postgres-backend'

const backend = new PostgresBackend({ connectionString: process.env.DATABASE_URL })
await backend.connect()
await backend.disconnect()
