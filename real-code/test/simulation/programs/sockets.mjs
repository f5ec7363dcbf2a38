import { createRequire } from 'node:module'

// Each role loads only its own driver.
const require = createRequire(import.meta.url)

export const pool = ({ config }) => {
  const { Pool } = require('pg')
  const db = new Pool({ host: 'db', user: 'ann', ...config })
  return {
    run: async () => (await db.query('select 1')).rowCount,
    exhaust: async () => [await db.connect(), await db.connect()].length,
  }
}

export const statements = ({ config }) => ({
  async run() {
    const client = new (require('pg').Client)({ host: 'db', user: 'ann' })
    await client.connect()
    for (const statement of config.statements) await client.query(statement)
  },
})

export const ioredis = ({ show, config: { url = 'redis://ann:secret@cache/3', ...options } }) => {
  const Redis = require('ioredis')
  const client = new Redis(url, options).on('error', () => {})
  client.on('message', (_, text) => Object.assign(show, { heard: text }))
  return { transact: () => client.multi().incr('n').exec(), subscribe: () => client.subscribe('c') }
}

export const nodeRedis = ({ show, config }) => {
  const client = require('redis').createClient({ url: 'redis://cache', ...config })
  client.on('error', () => {}).connect()
  return {
    transact: () => client.multi().incr('n').exec(),
    subscribe: () => client.subscribe('c', (text) => Object.assign(show, { heard: text })),
  }
}
