// postgres.js asks the server to describe a statement before it binds the values.
import postgres from 'postgres'

export function app() {
  const sql = postgres('postgres://db/app')
  return { save: () => sql`insert into nosuch values (${1})`.then(Boolean, () => false) }
}
