/** Where the private server differs from a deployment: its addresses, database names, users, locale and type ids. */
import { spawnSync } from 'node:child_process'
import { expect, test } from 'vitest'
import { exhaust } from '../../../../api/index.js'
import { suite } from '../../../../index.js'
import { postgres, simulation } from '../../../simulation/index.js'
import { programPath } from '../sandbox-driver.js'
import { type ScriptOutcome, scriptOutcomes, scriptSimulation } from './scripts.js'

const db = postgres({ setup: 'create table t (n int); alter table t enable row level security; create role tenant' })

/** Each connection is made by another node, after the previous one has closed. */
async function notesOf(...connections: object[]): Promise<string> {
  const protocol = simulation({
    name: 'addresses',
    file: programPath('addresses.mjs'),
    cluster: { app: 2 },
    roles: { db },
    workload: [connections.map((value, i) => ({ f: 'connect', value, at: [`app${i + 1}`] }))] as never,
  })
  const { warnings = [] } = await exhaust(suite(protocol as never, []), { workers: 1 })
  return warnings.map(({ message }) => message).join('\n')
}

test.each([
  [{ database: 'billing' }, 'db is reached under several database names'],
  [{ port: 5433 }, 'db is reached at several hosts or ports'],
  [{ host: 'localhost' }, 'db is reached at several hosts or ports'],
  [{ user: 'web' }, 'ran the user "web" as the superuser, which bypasses row-level security'],
])('a second connection with %j gets a note', { tags: ['long'] }, async (settings, note) => {
  expect(await notesOf({}, settings)).toContain(note)
})

test('one address and database, and a user from setup, get no note', async () => {
  expect(await notesOf({}, { host: 'DB', port: '5432', user: 'tenant' })).not.toMatch(/is reached|superuser/)
})

test('SQL that setup runs after an unknown reverse marker gets a note', { tags: ['long'] }, async () => {
  const setup = '-- !Ups\ncreate table t (n int);\n-- !Downs\ndrop table t'
  const { warnings } = await exhaust(suite(scriptSimulation(postgres({ setup })) as never, []), { workers: 1 })
  expect(warnings!.map(({ message }) => message).join()).toContain('ran the SQL after the comment "-- !Downs" in setup')
})

test("a driver's list of types is the same in each replay after the program has created a table", {
  tags: ['long'],
}, () => {
  const list = "select oid, typarray from pg_type where typtype = 'c' and typnamespace = 'public'::regnamespace"
  const lookUp = "select count(typarray) from pg_type where typname = 'later'"
  const scripts = [['create table later (n int)', list, lookUp]]
  const describe = ({ results }: ScriptOutcome) => results[0]!.slice(1).join(' ')
  // The one listed type is that of the table from setup.
  expect(scriptOutcomes(scriptSimulation(db), { scripts }, describe)).toEqual([expect.stringMatching(/^\d+:\d+ 1$/)])
})

const hasUnicodeLocale = /^C\.utf-?8$/im.test(spawnSync('locale', ['-a'], { encoding: 'utf8' }).stdout ?? '')

test.runIf(hasUnicodeLocale)('letters beyond ASCII have a case, and text sorts by code point', () => {
  const scripts = [["select lower('É'), 'É' ilike 'é' as matches, 'B' < 'a' as precedes"]]
  expect(scriptOutcomes(scriptSimulation(db), { scripts }, ({ results }) => String(results))).toEqual(['é:true:true'])
})

test.each([
  ['shop', "select 1 from information_schema.tables where table_catalog = 'shop'", true],
  ['shop', ['select 1 from pg_database where datname = $1', 'shop'], true],
  ['shop', "select 'shop' from pg_catalog.pg_class limit 1", false],
  ['faultline', "select 1 from pg_database where datname = 'faultline'", false],
])('in the database %s, %j gets a note on its name: %s', async (database, statement, isNoted) => {
  const protocol = scriptSimulation(db, { config: { scripts: [[statement]], connection: { database } } })
  const { warnings = [] } = await exhaust(suite(protocol as never, []), { workers: 1 })
  expect(warnings.some(({ message }) => message.includes(`has no database "${database}"`))).toBe(isNoted)
})

test('a watched query with two columns of one name is refused, even if it has no rows', { tags: ['long'] }, () => {
  const joined = postgres({ setup: 'create table t (n int)', watch: { pairs: 'select * from t, t as u -- all' } })
  expect(() => scriptOutcomes(scriptSimulation(joined), { scripts: [['select 1']] }, String)).toThrow(
    'the query watch.pairs has several columns named "n"',
  )
})
