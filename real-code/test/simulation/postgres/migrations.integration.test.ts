/** Runs folders of migrations on one server, and compares the results with those of the real tools. */
import { execFileSync } from 'node:child_process'
import { join } from 'node:path'
import { fileURLToPath } from 'node:url'
import { drizzle } from 'drizzle-orm/node-postgres'
import { migrate } from 'drizzle-orm/node-postgres/migrator'
import * as fc from 'fast-check'
import pg from 'pg'
import { afterAll, beforeAll, expect, test } from 'vitest'
import { exhaust } from '../../../../api/index.js'
import { suite } from '../../../../index.js'
import { drawValues } from '../../../../kernel/draws/index.js'
import { findPostgresqlTool } from '../../../../real-systems/servers/index.js'
import { PostgresqlServer } from '../../../../real-systems/test/servers/postgresql.js'
import {
  allocatePort,
  ServerGroup,
  serverOptions,
  UNPRIVILEGED,
} from '../../../../real-systems/test/servers/process.js'
import { tries } from '../../../../test/harness/thorough.js'
import { postgres } from '../../../simulation/index.js'
import { Backend } from '../../../simulation/servers/postgres/backend.js'
import { resolveSetup } from '../../../simulation/servers/postgres/setup/resolve.js'
import { SqlRunner } from '../../../simulation/servers/postgres/setup/sql-runner.js'
import type { SqlStep } from '../../../simulation/servers/postgres/setup/steps.js'
import {
  ADD_VALUE,
  ENUM,
  INDEX,
  journal,
  LOG_QUERY,
  log,
  OBSERVED_FOLDERS,
  probe,
  USE_VALUE,
} from './migration-folders.js'
import { scriptOutcomes, scriptSimulation } from './scripts.js'
import { writeFolder } from './write-folder.js'

const PASSWORD = 'secret'
const EMPTY = 'drop schema if exists public, drizzle cascade; create schema public; drop role if exists owner'

/** `Backend` sends its password in clear text. */
class PasswordServer extends PostgresqlServer {
  async prepare(): Promise<void> {
    await this.initialize('fsync = off')
    this.writePrivateFile(join(this.folder, 'pg_hba.conf'), 'host all all 127.0.0.1/32 password\n')
  }
}

const group = new ServerGroup()
let port = 0
beforeAll(async () => {
  port = await allocatePort()
  const server = group.add(new PasswordServer({ ...serverOptions(port, UNPRIVILEGED), password: PASSWORD }))
  await server.prepare()
  await server.start()
})
afterAll(() => group.dispose())

async function withBackend<T>(work: (backend: Backend) => Promise<T>): Promise<T> {
  const backend = await Backend.open({ port, password: PASSWORD }, { user: 'postgres' })
  return work(backend).finally(() => backend.close())
}

/** Empties the database, migrates it, and returns the query's first value. */
async function resultOf(migrateAll: () => Promise<void>, query: string): Promise<unknown> {
  await withBackend((backend) => backend.run(EMPTY))
  await migrateAll()
  return withBackend(async (backend) => (await backend.run(query))[0]![0])
}

const setupResultOf = (folder: URL, query = LOG_QUERY): Promise<unknown> =>
  resultOf(
    () =>
      withBackend(async (backend) => {
        for (const step of resolveSetup(folder)) await new SqlRunner(step as SqlStep, backend, true).run()
      }),
    query,
  )

const drizzleResultOf = (folder: URL): Promise<unknown> =>
  resultOf(async () => {
    const client = new pg.Client({ host: '127.0.0.1', port, user: 'postgres', password: PASSWORD })
    await client.connect()
    await migrate(drizzle(client), { migrationsFolder: fileURLToPath(folder) }).finally(() => client.end())
  }, LOG_QUERY)

test.each(OBSERVED_FOLDERS)('matches $tool: $title', async ({ files, observed }) => {
  const result = setupResultOf(writeFolder(files))
  if (typeof observed === 'string') expect(await result).toBe(observed)
  else await expect(result).rejects.toThrow(observed)
})

const drizzleFile = fc
  .array(
    fc.tuple(
      fc.constantFrom(probe('a'), probe('b'), probe('c'), `${log("'lock'")}lock public.log;\n`, 'commit;\n'),
      fc.constantFrom('', '--> statement-breakpoint\n'),
    ),
    { minLength: 1, maxLength: 3 },
  )
  .map((parts) => log("'file'") + parts.flat().join(''))
const drizzleFolder = fc
  .tuple(fc.shuffledSubarray(['1_a', '9_b', '10_c'], { minLength: 1 }), drizzleFile, drizzleFile, drizzleFile)
  .map(([tags, a, b, c]) => ({ 'meta/_journal.json': journal(...tags), '1_a.sql': a, '9_b.sql': b, '10_c.sql': c }))

test("generated folders give the same rows as Drizzle's migrator", { tags: ['long'] }, async () => {
  for (const files of drawValues(drizzleFolder, { seed: 1, count: tries(15, 300) })) {
    const folder = writeFolder(files)
    expect(await setupResultOf(folder), JSON.stringify(files)).toBe(await drizzleResultOf(folder))
  }
})

test('Drizzle migrations that cannot share a transaction run as if deployed one at a time', async () => {
  const files = { 'meta/_journal.json': journal('a', 'b', 'c'), 'a.sql': ENUM, 'b.sql': ADD_VALUE, 'c.sql': USE_VALUE }
  expect(await setupResultOf(writeFolder(files))).toBe('glad')
})

const DEFERRED = 'create table t (id int primary key, next int references t deferrable initially deferred);'

test.each([
  ['a transaction and a session for each file', [probe('a'), probe('b')], 'a b'],
  ['a lone LOCK', [log("'a'"), 'lock log'], 'a'],
  [
    'a deferred constraint',
    [`${DEFERRED} insert into t values (1, 2); insert into t values (2, 1); ${log("'a'")}`],
    'a',
  ],
  ['a concurrent index', [probe('a') + INDEX], 'a+autocommit'],
  ['a new enum value', [ENUM, ADD_VALUE + USE_VALUE], 'glad'],
  ['pending trigger events', [DEFERRED, `insert into t values (1, 1); alter table t add n int; ${log("'a'")}`], 'a'],
  ['a commit in a DO block', [`${log("'a'")} do $$ begin commit; end $$`], 'a'],
  ['its own transaction', [`${log("'a'")} begin; ${log("'x'")} rollback; ${INDEX}`], 'a'],
  ['an open transaction', [`begin; ${log("'a'")}`, INDEX], 'a'],
  ['a prepared statement', [`prepare p as select; ${log("'a'")} vacuum log`], 'a'],
])('a folder of no tool runs with %s', async (_, texts, expected) => {
  const files = Object.fromEntries(texts.map((text, i) => [`${i}.sql`, text]))
  expect(await setupResultOf(writeFolder(files))).toBe(expected)
})

test('a file that is repeated without a transaction consumes each sequence value once, under any role', async () => {
  const files = {
    '1_a.up.sql': `${log("'a'")} create sequence hidden; create role owner; grant all on schema public to owner;
      alter table log owner to owner; set role owner`,
    '2_b.up.sql': `insert into public.log (entry) values (current_user); ${INDEX}`,
  }
  expect(await setupResultOf(writeFolder(files), "select string_agg(id || entry, ' ') from log")).toBe('1a 2owner')
})

test('the empty search path of a dump does not reach the next file', async () => {
  const files = { '1_a.up.sql': "select set_config('search_path', '', false)", '2_b.up.sql': 'create table t ()' }
  expect(await setupResultOf(writeFolder(files), "select 'public.t'::regclass")).toBe('t')
})

test("an error names its file, and one that the tool's transaction causes names the tool", async () => {
  await expect(setupResultOf(writeFolder({ '1.sql': `${log("'a'")} lock log; table typo` }))).rejects.toThrow(
    /1\.sql fails: relation "typo" does not exist/,
  )
  await expect(
    setupResultOf(writeFolder({ '1_a.sql': `-- migrate:up\n${log("'a'")}${INDEX}-- migrate:down` })),
  ).rejects.toThrow(/1_a\.sql fails: .*dbmate runs it in a transaction.*setup: \{ command/)
})

test('dbmate cannot run a concurrent index among other statements, even without its transaction', async () => {
  const files = { '1_a.sql': `-- migrate:up transaction:false\n${log("'a'")}${INDEX}-- migrate:down` }
  await expect(setupResultOf(writeFolder(files))).rejects.toThrow('cannot run inside a transaction block')
})

test('a dump with --create loads, and later files get the settings of its database', { tags: ['long'] }, async () => {
  await withBackend(async (backend) => {
    await backend.run('create database "my-shop"')
    await backend.run('alter database "my-shop" set search_path = shop')
    await backend.run('grant connect on database "my-shop" to pg_monitor')
  })
  const shop = await Backend.open({ port, password: PASSWORD }, { user: 'postgres', database: 'my-shop' })
  await shop.run('create schema shop; create table items as select 1 as id').finally(() => shop.close())
  const args = ['--create', '--clean', '-h', '127.0.0.1', '-p', String(port), '-U', 'postgres', 'my-shop']
  const dump = execFileSync(findPostgresqlTool('pg_dump'), args, { encoding: 'utf8', env: { PGPASSWORD: PASSWORD } })
  const setup = writeFolder({ '1.sql': dump, '2.sql': 'insert into items values (2)' })
  const db = postgres({ setup, watch: { items: 'select id from shop.items order by id' } })
  const outcomes = scriptOutcomes(scriptSimulation(db), { scripts: [['select 1']] }, ({ data }) => JSON.stringify(data))
  expect(outcomes).toEqual(['{"items":[{"id":1},{"id":2}]}'])
})

test('a result names a file that the tool does not run', async () => {
  const setup = writeFolder({ 'meta/_journal.json': journal('a'), 'a.sql': 'select 1', 'b.sql': 'select 1 / 0' })
  const { warnings } = await exhaust(suite(scriptSimulation(postgres({ setup })) as never, []), { workers: 1 })
  expect(warnings!.map(({ message }) => message).join()).toMatch(/did not run \S*b\.sql, since Drizzle does not/)
})
