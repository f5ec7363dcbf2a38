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

export const ioredis = ({ show }) => {
  const Redis = require('ioredis')
  const client = new Redis('redis://ann:secret@cache/3').on('error', () => {})
  client.on('message', (_, text) => Object.assign(show, { heard: text }))
  return { transact: () => client.multi().incr('n').exec(), subscribe: () => client.subscribe('c') }
}

export const nodeRedis = ({ show }) => {
  const client = require('redis').createClient({ url: 'redis://cache' })
  client.on('error', () => {}).connect()
  return {
    transact: () => client.multi().incr('n').exec(),
    subscribe: () => client.subscribe('c', (text) => Object.assign(show, { heard: text })),
  }
}
