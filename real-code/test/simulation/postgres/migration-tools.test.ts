/** Which tool a folder identifies, which files run, and what is noted or refused. */
import { expect, test } from 'vitest'
import { resolveSetup } from '../../../simulation/servers/postgres/setup/resolve.js'
import type { SqlStep } from '../../../simulation/servers/postgres/setup/steps.js'
import { journal } from './migration-folders.js'
import { writeFolder } from './write-folder.js'

type Files = Record<string, string>

const stepsOf = (files: Files, path = '.') => resolveSetup(new URL(path, writeFolder(files))) as SqlStep[]

/** The tool, and each file's last word with its scope. A bar separates sessions. */
function planOf(files: Files, path?: string): string {
  const steps = stepsOf(files, path)
  const sessions = steps.map(({ migrations }) =>
    migrations.map(({ queries, transaction }) => `${/(\w+)\W*$/.exec(queries.join())![1]}:${transaction}`).join(' '),
  )
  return `${steps[0]!.tool} ${sessions.join(' | ')}`
}

const TERN_DOWN = '\n---- create above / drop below ----\nx'
const DBMATE = '-- migrate:up\na\n-- migrate:down'
const IMAGE = 'docker-entrypoint-initdb.d'
const LIQUIBASE = '--liquibase formatted sql\n--changeset me:1'

test.each<[Files, string, string]>([
  [{ 'db/out/meta/_journal.json': journal('b'), 'db/out/a.sql': 'x', 'db/out/b.sql': 'a' }, '.', 'Drizzle a:explicit'],
  [{ '9_b/migration.sql': 'b', '10_a/migration.sql': 'a', '9_b/down.sql': 'x' }, '.', 'Prisma a:implicit b:implicit'],
  [{ 'sqitch.plan': 'z\ny', 'deploy/y.sql': 'b', 'deploy/z.sql': 'a' }, 'deploy/', 'Sqitch a:none | b:none'],
  [
    {
      'diesel.toml': '',
      'm/9_b/up.sql': 'b',
      'm/10_a/up.sql': 'a',
      'm/9_b/metadata.toml': 'run_in_transaction = false',
    },
    'm',
    'Diesel a:explicit b:implicit',
  ],
  [
    { 'supabase/migrations/9_b.sql': 'b', 'supabase/migrations/10_a.sql': 'a', 'supabase/migrations/x.sql': 'x' },
    'supabase/migrations/',
    'Supabase a:implicit | b:implicit',
  ],
  [
    { 'atlas.sum': 'h1:\n10.sql h1:\n9.sql h1:', '9.sql': '-- atlas:txmode none\n\nb', '10.sql': 'a' },
    '.',
    'Atlas a:implicit | b:none',
  ],
  [
    { '1_a.sql': `'{{1}}' a${TERN_DOWN}`, '2_b.sql': '---- tern: disable-tx ----\nb', 'shared/x.sql': 'x' },
    '.',
    'tern a:explicit | b:none',
  ],
  [
    {
      'docker-entrypoint-initdb.d/9.sql': 'b',
      'docker-entrypoint-initdb.d/10.sql': 'a',
      'docker-entrypoint-initdb.d/x/1.sql': 'x',
    },
    'docker-entrypoint-initdb.d/',
    'the PostgreSQL image a:none | b:none',
  ],
  [{ '1_a.sql': 'a\n-- //@UNDO\nx', 'bootstrap.sql': 'x' }, '.', 'MyBatis Migrations a:implicit'],
  [{ '1.sql': `${LIQUIBASE} dbms:postgresql\na` }, '.', 'Liquibase a:implicit'],
  [{ 'V1__a.sql': 'a', 'V1__a.sql.conf': 'executeInTransaction=false' }, 'V1__a.sql', 'Flyway a:none'],
  [{ '1_a.sql': '-- migrate:up\na\n-- migrate:down\nx' }, '1_a.sql', 'dbmate a:explicit'],
  [{ 'V1__a.sql': 'a', 'R__b.sql': 'b', 'R__b_rollback.sql': 'c' }, '.', 'Flyway a:implicit b:implicit c:implicit'],
  [{ 'V1__a.sql': 'a', 'rollback/V2__b.sql': 'b' }, '.', 'Flyway a:implicit b:implicit'],
  [{ '1_a.up.pgsql': 'a', '2_b.up.sql': 'b' }, '.', 'golang-migrate or sqlx a:implicit b:implicit'],
  [{ '1.sql': 'a', 'R__views.sql': 'b' }, '.', 'undefined a:implicit | b:implicit'],
])('the folder %j, from %s, is planned as %s', (files, path, plan) => {
  expect(planOf(files, path)).toBe(plan)
})

test.each<[Files, string]>([
  [{ 'meta/_journal.json': journal('a', 'b'), 'a.sql': 'a' }, 'lists b.sql, which does not exist'],
  [{ 'meta/_journal.json': '<<<<<<<', 'a.sql': 'a' }, 'is not JSON'],
  [{ 'meta/_journal.json': journal(), 'a.sql': 'a' }, 'has no migration that Drizzle runs'],
  [{ 'a/meta/_journal.json': journal('1'), 'a/1.sql': 'a', 'b/2.sql': 'b' }, 'covers only a part'],
  [{ '1_a/migration.sql': 'a', '10_b/migration.sql': 'b' }, "depends on Prisma's version"],
  [{ '1_a/migration.sql': 'set local search_path = shop; a' }, 'only some versions of Prisma'],
  [{ '1_a/migration.sql': 'a;\n-- migrate:down\nx' }, 'marked as a reverse, which Prisma would run'],
  [{ 'V1__a.sql': '-- UP\na;\n-- DOWN\nx' }, 'marked as a reverse, which Flyway would run'],
  [{ 'V1__a.sql': 'a', 'V1.0__b.sql': 'b' }, 'has the same version'],
  [{ 'V1__a.sql': `select '$\{tenant}'` }, `has the placeholder $\{tenant}`],
  [{ 'V1__a.sql': 'a', 'V1__a.sql.conf': 'shouldExecute=false' }, 'uses shouldExecute=false'],
  [{ '1_a.postgres.up.sql': 'a', '1_a.mysql.up.sql': 'x' }, 'is named for another database'],
  [{ '1.sql': '-- !Ups\na;\n-- !Downs\nx' }, 'uses -- !Downs'],
  [{ '1.a.sql': '-- depends: 2.b\na', '2.b.sql': 'b' }, 'depends on 2.b'],
  [{ '1_a.up.sql': 'a', '2_b.sql': 'b' }, 'is run by sqlx, but not by golang-migrate'],
  [{ '1_a.sql': DBMATE, '2_b.sql': 'b' }, 'has 0 lines "-- migrate:up"'],
  [{ '1_a.sql': 'x;\n-- Up Migration\na' }, 'has SQL above its first marker'],
  [{ '1_a.sql': '-- +goose Up\n-- +goose ENVSUB ON\na' }, 'uses -- +goose ENVSUB ON'],
  [{ '1_a.sql': `select '{{ .tenant }}'${TERN_DOWN}` }, 'uses {{ .tenant }}'],
  [{ '1_a.sql': `select '$\{tenant}'\n-- //@UNDO` }, `uses $\{tenant}`],
  [{ 'sqitch.plan': 'a\n@v1\na [a@v1]', 'deploy/a.sql': 'a' }, 'reworks or reverts the change a'],
  [{ 'atlas.sum': 'h1:\n1.sql h1:', '1.sql': 'a', '2.sql': 'b' }, 'is missing from atlas.sum'],
  [{ 'atlas.sum': 'h1:\n1.sql h1:', '1.sql': '-- atlas:checkpoint\n\na' }, 'uses -- atlas:checkpoint'],
  [{ 'changelog.xml': '<databaseChangeLog>', '1.sql': 'a' }, 'is a Liquibase changelog'],
  [{ '1.sql': `${LIQUIBASE} context:test\na` }, 'uses context:test'],
  [{ 'V1__a.sql': `-- $\{a comment}\na` }, `has the placeholder $\{a comment}`],
  [{ 'V1__a.sql': 'a', 'R__b.sql': 'b', 'old/R__b.sql': 'b' }, 'has the same version'],
  [{ 'V1__a.sql': 'a', 'R__b.py': '' }, 'is run by Flyway, but is not plain SQL'],
  [{ '1_a.sql': DBMATE, '1_b.sql': DBMATE }, 'has the same version as 1_a.sql, which dbmate rejects'],
  [{ '1_a.sql': '-- migrate:up\na' }, 'needs one line "-- migrate:down"'],
  [{ '1_a.sql': '-- migrate:down\n-- migrate:up\na' }, 'needs one line "-- migrate:down"'],
  [{ '1_a.sql': `/* a */\n${DBMATE}` }, 'above its first marker'],
  [{ '1_a.up.sql': 'a', '01_b.up.sql': 'b' }, 'has the same version'],
  [{ '1_a.up.sql': 'a', '2_b.up.txt': 'b' }, 'is not plain SQL'],
  [{ '1_a.sql': '-- +goose Up\ndo $$ begin a;\nend $$;' }, 'would cut at a semicolon'],
  [{ '1_a.sql': '-- +goose Up\na;\nb\n' }, 'without a semicolon'],
  [{ '1_a.sql': `a${TERN_DOWN}`, '3_b.sql': 'b' }, 'follows a gap'],
  [{ '1_a.sql': '-- Up Migration\na', 'seed.js': '' }, 'is run by node-pg-migrate'],
  [{ '1_a.sql': '-- Up Migration\na', '1_a_rollback.sql': 'x' }, 'is named as a reverse'],
  [{ [`${IMAGE}/a.sql`]: 'a', [`${IMAGE}/seed.sh`]: '' }, 'is run by the PostgreSQL image'],
  [{ [`${IMAGE}/a.sql`]: 'a', [`${IMAGE}/seed.sql.zst`]: '' }, 'is run by the PostgreSQL image'],
  [{ [`${IMAGE}/a.sql`]: 'a', [`${IMAGE}/B.sql`]: 'b' }, "depends on the image's locale"],
  [{ 'a.sql': 'a', 'seed.sh': 'psql -c "select 1"' }, 'may change the database'],
  [{ 'a.sql': 'create database a;\n\\c a\nx;\n\\c b\n' }, 'connects to the databases a and b'],
  [{ 'a.sql': '\\connect a\n' }, 'which it does not create'],
  [{ 'a.sql': 'create table t ();\ncreate database a;\n\\c a\n' }, 'has statements for another database'],
])('the folder %j is refused, since it %s', (files, problem) => {
  expect(() => stepsOf(files)).toThrow(problem)
  expect(() => stepsOf(files)).toThrow('setup: { command:')
})

test('a changelog in the parent folder governs only the folders that it names', () => {
  const files = { 'changelog.yaml': 'databaseChangeLog: changes/1.sql', 'changes/1.sql': 'a', 'seeds/1.sql': 'b' }
  expect(() => stepsOf(files, 'changes/')).toThrow('is a Liquibase changelog')
  expect(planOf(files, 'seeds/')).toBe('undefined b:implicit')
  expect(planOf(files, 'changes/1.sql')).toBe('undefined a:implicit')
})

test.each<[Files, RegExp]>([
  [{ '9_a.sql': 'a', '10_b.sql': 'b' }, /^ran \S*9_a.sql before 10_b.sql/],
  [
    { '1.sql': 'set local role web; a', '2.sql': 'set local role web; b' },
    /^applied the SET LOCAL of \S*1.sql [^\n]*$/,
  ],
  [{ '1.sql': "select set_config('search_path', 'shop', true); a" }, /^applied the SET LOCAL/],
  [{ '1.sql': 'set search_path = shop; a', '2.sql': 'b' }, /^reset the search_path that \S*1.sql sets/],
  [{ '1_a.up.sql': 'a', '1_a.down.sql': 'x', 'seed.sql': 'x', 'test.sql': 'x' }, /^did not run \S*seed.sql and 1 more/],
  [{ '09.sql': "set local lock_timeout = '1s'; a", '10.sql': 'begin; set local role web; b; commit' }, /^$/],
  [{ '1.sql': 'set role web; a; reset role', '2.sql': 'set search_path = a', '3.sql': 'set search_path = b' }, /^$/],
  [{ '1.sql': `${LIQUIBASE}\na` }, /found no changelog/],
  [{ '1.sql': 'a', 'seed.ts': '', 'rows.csv': '' }, /^ran only the SQL files .*rows.csv, \S*seed.ts/],
  [{ 'db/1_a.up.sql': 'a', 'seed.ts': '', 'README.md': '', '.gitkeep': '' }, /^ran only .* not \S*seed.ts\. /],
  [{ '1_a.sql': 'a', '1_a_rollback.sql': 'x' }, /^took \S*1_a_rollback.sql for the reverse/],
  [{ 'V1__a.sql': 'a; create index concurrently on t (a)' }, /Flyway may reject/],
  [{ 'users/1.sql': 'a', 'orders/2.sql': 'b' }, /^$/],
])('the notes on %j match %s', (files, notes) => {
  const steps = stepsOf(files)
  expect(steps.flatMap((step) => step.notes).join('\n')).toMatch(notes)
})
