// Runs one query on a connection with the settings that the operation gives.
import pg from 'pg'

export const app = () => ({
  async connect(settings) {
    const client = new pg.Client({ host: 'db', user: 'postgres', database: 'shop', ...settings })
    await client.connect()
    await client.query('select 1')
    await client.end()
  },
})
