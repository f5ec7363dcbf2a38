/**
 * Folders of migrations that record how they were run, with the records that each real tool left on an empty PostgreSQL 15.
 * Versions: drizzle-orm 0.45.4 and 1.0.0-rc.4, Flyway 11.8.2, dbmate 2.36.0, goose 3.24.1, sql-migrate 1.7.1,
 * golang-migrate 4.18.1, node-pg-migrate 9.0.0, Sqitch 1.3.1, and Prisma's schema engine 8.1 (which was given the list of folders).
 */

export interface ObservedFolder {
  readonly tool: string
  readonly title: string
  readonly files: Readonly<Record<string, string>>
  /** The rows of `log`, or the error of the tool. */
  readonly observed: string | RegExp
}

export const LOG_QUERY = "select string_agg(entry, ' ' order by id) as entries from public.log"

const LOG_TABLE = 'create table if not exists public.log (id serial, entry text);\n'
export const log = (entry: string): string => `${LOG_TABLE}insert into public.log (entry) values (${entry});\n`
const ifSet = (setting: string, label: string): string =>
  `case when current_setting('${setting}', true) like '%probe%' then '${label}' end`

/**
 * Logs its name, followed by `+transaction` if it shares one with an earlier file, `+setting` and `+path` if the session
 * settings of an earlier file still apply, and `+autocommit` if each of its statements commits.
 */
export const probe = (name: string): string =>
  `${log(`concat('${name}', ${ifSet('test.local', '+transaction')}, ${ifSet('test.session', '+setting')}, ${ifSet('search_path', '+path')})`)}
set local test.local = 'probe';
set test.session = 'probe';
set search_path = public, probe;
update public.log set entry = entry || '+autocommit' where id = lastval() and current_setting('test.local') = '';
`

export const INDEX = 'create index concurrently on public.log (id);\n'
export const ENUM = "create type mood as enum ('sad');\n"
export const ADD_VALUE = "alter type mood add value 'glad';\n"
export const USE_VALUE = log("'glad'::mood")

export const journal = (...tags: string[]): string =>
  JSON.stringify({ entries: tags.map((tag, idx) => ({ idx, when: idx + 1, tag, breakpoints: true })) })
const dbmate = (sql: string, options = ''): string => `-- migrate:up${options}\n${sql}-- migrate:down\nselect 1 / 0;\n`
const goose = (sql: string): string => `-- +goose Up\n${sql}-- +goose Down\nselect 1 / 0;\n`
const headed = (sql: string): string => `-- Up Migration\n${sql}-- Down Migration\nselect 1 / 0;\n`

export const OBSERVED_FOLDERS: readonly ObservedFolder[] = [
  {
    tool: 'Drizzle',
    title: 'the journal gives the list and the order',
    files: {
      'meta/_journal.json': journal('0001_b', '0000_a'),
      '0000_a.sql': probe('a').replaceAll(';\n', ';--> statement-breakpoint\n'),
      '0001_b.sql': probe('b'),
      '0002_unlisted.sql': probe('x'),
    },
    observed: 'b a+transaction+setting+path',
  },
  {
    tool: 'Drizzle',
    title: 'a breakpoint ends a statement, and other comments mean nothing',
    files: {
      'meta/_journal.json': journal('0000_a'),
      '0000_a.sql': `${log("'a'").slice(0, -2)}\n--> statement-breakpoint\n-- down\n${log("'b'")}`,
    },
    observed: 'a b',
  },
  {
    tool: 'Drizzle',
    title: 'a concurrent index',
    files: { 'meta/_journal.json': journal('0000_a', '0001_b'), '0000_a.sql': probe('a'), '0001_b.sql': INDEX },
    observed: /CREATE INDEX CONCURRENTLY cannot run inside a transaction block/,
  },
  {
    tool: 'Drizzle',
    title: 'a COMMIT ends the transaction of all files',
    files: {
      'meta/_journal.json': journal('0000_a', '0001_b'),
      '0000_a.sql': `${probe('a')}commit;--> statement-breakpoint\n${INDEX}`,
      '0001_b.sql': probe('b'),
    },
    observed: 'a b+setting+path',
  },
  {
    tool: 'Drizzle 1',
    title: 'folders with snapshots',
    files: {
      '20240101000000_a/migration.sql': probe('a'),
      '20240101000000_a/snapshot.json': '{}',
      '20240102000000_b/migration.sql': probe('b'),
      '20240102000000_b/snapshot.json': '{}',
      'seed.sql': probe('x'),
    },
    observed: 'a b+transaction+setting+path',
  },
  {
    tool: 'Prisma',
    title: 'folders in text order',
    files: {
      'migration_lock.toml': 'provider = "postgresql"',
      '9_b/migration.sql': `begin;\n${probe('b')}commit;\n`,
      '10_a/migration.sql': `begin;\n${probe('a')}commit;\n`,
      '11_index/migration.sql': INDEX + INDEX,
      '10_a/extra.sql': probe('x'),
    },
    observed: 'a b+setting+path',
  },
  {
    tool: 'Flyway',
    title: 'versions, repeatable migrations and callbacks',
    files: {
      'beforeMigrate.sql': log("'before'"),
      'V1__a.sql': probe('a'),
      'old/V1_1__b.sql': probe('b'),
      'V9__c.sql': probe('c'),
      'V10__d.sql': probe('d'),
      'U10__d.sql': probe('x'),
      '.hidden/V11__x.sql': probe('x'),
      'R__9.sql': log("'r9'"),
      'R__10.sql': log("'r10'"),
      'R__a_b.sql': log("'ra_b'"),
      'R__a1.sql': log("'ra1'"),
      'R__a.sql': log("'ra'"),
      'afterMigrate.sql': probe('after'),
      'afterMigrate__more.sql': probe('more'),
    },
    observed: 'before a b+setting c+setting d+setting r10 r9 ra ra_b ra1 after more+setting',
  },
  {
    tool: 'Flyway',
    title: 'files outside a transaction',
    files: {
      'V1__a.sql': probe('a'),
      'V1__a.sql.conf': 'executeInTransaction=false\n',
      'V2__index.sql': INDEX,
      'V3__b.sql': log(`'$\{b}'`),
      'V3__b.sql.conf': '# A template\nplaceholderReplacement=false\n',
    },
    observed: `a+autocommit $\{b}`,
  },
  {
    tool: 'Flyway with mixed=true',
    title: 'a concurrent index among other statements',
    files: { 'V1__a.sql': probe('a') + INDEX, 'V2__b.sql': probe('b') },
    observed: 'a+autocommit b+setting',
  },
  {
    tool: 'dbmate',
    title: 'top-level files in text order',
    files: {
      '9_b.sql': dbmate(probe('b')),
      '10_a.sql': dbmate(probe('a')),
      'seed.sql': probe('x'),
      'old/1_x.sql': dbmate(probe('x')),
    },
    observed: 'a b+setting+path',
  },
  {
    tool: 'dbmate',
    title: 'transaction:false',
    files: { '1_a.sql': dbmate(probe('a'), ' transaction:false'), '2_b.sql': dbmate(INDEX, ' transaction:false') },
    observed: 'a',
  },
  {
    tool: 'dbmate',
    title: 'a new enum value that its file uses',
    files: { '1_a.sql': dbmate(ENUM), '2_b.sql': dbmate(ADD_VALUE + USE_VALUE) },
    observed: /unsafe use of new value "glad"/,
  },
  {
    tool: 'goose',
    title: 'top-level files by number, and NO TRANSACTION',
    files: {
      '9_a.sql': goose(probe('a')),
      '10_b.sql': `-- +goose NO TRANSACTION\n${goose(probe('b') + INDEX)}`,
      '11_c.sql': `-- +goose NO TRANSACTION\n${goose(`-- +goose StatementBegin\n${probe('c')}-- +goose StatementEnd\n`)}`,
      'old/1_x.sql': goose(probe('x')),
    },
    observed: 'a b+setting+path+autocommit c+setting+path',
  },
  {
    tool: 'goose',
    title: 'a concurrent index',
    files: { '1_a.sql': goose(probe('a')), '2_b.sql': goose(INDEX) },
    observed: /CREATE INDEX CONCURRENTLY cannot run inside a transaction block/,
  },
  {
    tool: 'sql-migrate',
    title: 'files by number, then the others, and notransaction',
    files: {
      '9_a.sql': `-- +migrate Up\n${probe('a')}-- +migrate Down\nselect 1 / 0;\n`,
      '10_b.sql': `-- +migrate Up notransaction\n${probe('b')}${INDEX}`,
      'c.sql': `${log("'x'")}-- +migrate Up\n${probe('c')}`,
    },
    observed: 'a b+setting+path+autocommit c+setting+path',
  },
  {
    tool: 'golang-migrate',
    title: 'files by number, each as one query',
    files: {
      '9_a.up.sql': probe('a'),
      '9_a.down.sql': probe('x'),
      '10_b.up.sql': probe('b'),
      '11_index.up.sql': INDEX,
      '12_c.up.sql': `begin;\n${ENUM}commit;\n${probe('c')}`,
      'seed.sql': probe('x'),
    },
    observed: 'a b+setting+path c+setting+path',
  },
  {
    tool: 'node-pg-migrate',
    title: 'files by number, in one transaction',
    files: { '9_a.sql': headed(probe('a')), '10_b.sql': probe('b'), 'old/1_x.sql': headed(probe('x')) },
    observed: 'a b+transaction+setting+path',
  },
  {
    tool: 'node-pg-migrate with --no-single-transaction',
    title: 'a new enum value that a later file uses',
    files: { '1_a.sql': headed(ENUM + probe('a')), '2_b.sql': headed(ADD_VALUE), '3_c.sql': headed(USE_VALUE) },
    observed: 'a glad',
  },
  {
    tool: 'Sqitch',
    title: 'the plan gives the list and the order',
    files: {
      'sqitch.plan': `%syntax-version=1.0.0\n%project=shop\n\n# A comment\n${['b', '@v1', 'tables/a [b]'].map((change) => `${change} 2024-01-01T00:00:00Z A <a@example.com> # note\n`).join('')}`,
      'deploy/b.sql': probe('b'),
      'deploy/tables/a.sql': `begin;\n${probe('a')}commit;\n`,
      'deploy/unlisted.sql': probe('x'),
      'revert/b.sql': probe('x'),
      'verify/b.sql': probe('x'),
    },
    observed: 'b+autocommit a',
  },
]
