import knex from 'knex'

export function app() {
  const db = knex({ client: 'pg', connection: 'postgres://ann:secret@db/shop' })
  return { run: async () => (await db.transaction((tx) => tx('counters').increment('n').returning('n')))[0].n }
}
