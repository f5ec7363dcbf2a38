import postgres from 'postgres'

export function app() {
  const sql = postgres('postgres://ann:secret@db/shop')
  return { run: async () => (await sql.begin((tx) => tx`update counters set n = n + ${1} returning n`))[0].n }
}
