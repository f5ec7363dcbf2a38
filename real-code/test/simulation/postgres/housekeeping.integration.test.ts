/** What the user is told about the statements that a library sends in the background. */
import { mkdirSync, symlinkSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, test } from 'vitest'
import { REPOSITORY } from '../../../../test/cli/docs-project.js'
import { faultline, folder } from '../../../../test/cli/run.js'
import { flowed } from '../../../../test/traces/flowed.js'

/** The polls keep a run from coming to rest by chance. */
const libraryWith = (sql: string): string => `exports.start = (pool) => {
  for (const ms of [10, 11, 12]) setInterval(() => pool.query('select 1'), ms)
  setTimeout(() => pool.query(${JSON.stringify(sql)}), 3_600_000)
}`

const PROGRAM = `import pg from 'pg'
import janitor from 'janitor'
export function app() {
  const pool = new pg.Pool({ host: 'db' })
  janitor.start(pool)
  return { save: async (sql) => void (await pool.query(sql)) }
}`

async function check({ background = 'select 1', operation = 'select 2' }) {
  const cwd = folder()
  const model = `import { always, suite } from 'faultline'
    import { postgres, simulation } from 'faultline/simulation'
    const workload = [[{ f: 'save', value: ${JSON.stringify(operation)} }]]
    const app = simulation({ name: 'app', file: 'app.mjs', cluster: { app: 1 }, roles: { db: postgres() }, workload })
    export const checks = suite(app, [always('saving succeeds', ({ history }) => history.every(({ error }) => !error))])`
  mkdirSync(join(cwd, 'node_modules/janitor'), { recursive: true })
  symlinkSync(join(REPOSITORY, 'node_modules/pg'), join(cwd, 'node_modules/pg'))
  writeFileSync(join(cwd, 'node_modules/janitor/index.js'), libraryWith(background))
  writeFileSync(join(cwd, 'app.mjs'), PROGRAM)
  writeFileSync(join(cwd, 'app.check.mjs'), model)
  const command = 'check app.check.mjs --workers 1 --no-database --runs 2 --states 0'
  const { code, stdout, stderr } = await faultline(command, { cwd })
  return { code, text: flowed(stdout + stderr) }
}

const REFUSED = 'select pg_postmaster_start_time() as started'

test('a refusal names its statement and its package, after only the steps that led to rest', {
  tags: ['long'],
}, async () => {
  const { code, text } = await check({ background: REFUSED })
  expect(code, text).toBe(254)
  expect(text).toContain(`Statement: ${REFUSED} Sent by: app > janitor > pg-pool`)
  expect(text).toMatch(
    /at fault: 1 client1 invokes save at app 2 deliver request from app to db 3 deliver response from db to app $/,
  )
})

test("a refusal names the line of the user's own statement", { tags: ['long'] }, async () => {
  const { text } = await check({ operation: REFUSED })
  expect(text).toContain('Sent by: app > app.mjs:6 > pg-pool')
})

test('a library may read locks and statistics, and the result says what it sees', async () => {
  const { code, text } = await check({ background: 'select count(*) from pg_locks, pg_stat_user_tables' })
  expect(code, text).toBe(0)
  expect(text).toMatch(/collects no statistics.*in pg_locks .* Faultline's own sessions/)
})
