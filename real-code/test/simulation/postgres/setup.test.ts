/** The files of `setup`, and the reading of SQL text. */
import { expect, test } from 'vitest'
import { SchemaFeatures } from '../../../simulation/servers/postgres/features.js'
import { resolveSetup } from '../../../simulation/servers/postgres/setup/resolve.js'
import { possibleReverseMarkersIn } from '../../../simulation/servers/postgres/setup/reverse.js'
import { splitQuery } from '../../../simulation/servers/postgres/statements.js'
import { describeRowChanges, ROW_WORDING } from '../../../simulation/servers/row-changes.js'
import { writeFolder } from './write-folder.js'

const migrationsOf = (files: Record<string, string | Buffer>): string[] =>
  resolveSetup(writeFolder(files))
    .flatMap((step) => ('migrations' in step ? step.migrations : []))
    .map(({ queries }) => queries.join(';').trim())

test.each([
  ['numbers', { '10_c.sql': 'c', '2_b.up.sql': 'b', '2_b.down.sql': 'x', '1_a.sql': '\ufeffa\n-- migrate:down\nx' }],
  [
    'folders',
    { '2024_b/migration.sql': 'b', '2023_a/up.sql': 'a', '2023_a/down.sql': 'x', '2025/c.sql': 'c', 'lock.toml': 'x' },
  ],
  ['versions', { 'R__c.sql': 'c', 'V1.1__b.sql': 'b', 'V1__a.sql': 'a', 'U1__a.sql': 'x' }],
  ['suffixes', { '1_a.sql': 'a', '1_a_rollback.sql': 'x', '2_b-up.sql': 'b', '2_b-down.sql': 'x', '3.sql': 'c' }],
  ['descriptions', { '1_rollback.sql': 'a', '2_slim_down.sql': 'b', '3-count-down.sql': 'c' }],
  ['Flyway descriptions', { 'V1__a.sql': 'a', 'V2__slim_down.sql': 'b', 'V3__rollback.sql': 'c' }],
  ['actions', { '1.do.a.sql': 'a', '1.undo.a.sql': 'x', '2.do.sql': 'b', '2.undo.sql': 'x', '3.do.revert.sql': 'c' }],
  ['purposes', { 'deploy/a.sql': 'a', 'revert/a.sql': 'x', 'deploy/b.sql': 'b', 'deploy/c.sql': 'c' }],
  ['releases', { 'release-1.0/V1__a.sql': 'a', 'release-1.0/V2__b.sql': 'b', 'hotfix/V3__c.sql': 'c' }],
  ['modules', { 'users/001.sql': 'a', 'orders/002.sql': 'b', 'users/003.sql': 'c' }],
  ['years', { '2024/1.sql': 'a', '2024/2.sql': 'b', '2025/1.sql': 'c' }],
  ['mixed separators', { 'V1_1__a.sql': 'a', 'V1.2__b.sql': 'b', 'V1_10__c.sql': 'c' }],
  ['callbacks', { 'beforeMigrate.sql': 'a', 'V1__b.sql': 'b', 'afterMigrate.sql': 'c' }],
  ['directions', { 'up/1.sql': 'a', 'up/2.sql': 'b', 'up/3.sql': 'c', 'down/1.sql': 'x' }],
])('migrations named by %s run in order, without their reverse', (_, files) => {
  expect(migrationsOf(files)).toEqual(['a', 'b', 'c'])
})

test.each([
  ['-- Up Migration\na;\n-- Down Migration\nx;', 'a'],
  ['-- Down Migration\nx;\n-- Up Migration\na;', 'a'],
  ['-- +goose Down\nx;\n-- +goose Up\na;', 'a'],
  ['-- UP --\r\na;\r\n-- DOWN --\r\nx;', 'a'],
  ['a;\n-- //@UNDO\nx;', 'a'],
  ['a;\n---- create above / drop below ----\nx;', 'a'],
  ['-- @up\na;\n-- @down\nx;', 'a'],
  ['-- Down migration: none\na;', 'a'],
  ['a;\n-- Down migration is not possible', 'a'],
  ['-- migrate:up\na;\n-- down migration below\nb;\n-- migrate:down\nx;', 'a b'],
  ['a;\n-- down to ten rows\nb;', 'a b'],
])('the forward part of %j is %s', (text, expected) => {
  const statements = splitQuery(migrationsOf({ '1.sql': text })[0]!)
  expect(statements.map(({ code }) => code).join(' ')).toBe(expected)
})

test.each([
  ['-- !Ups\na;\n-- !Downs\r\nx;', ['-- !Downs']],
  [
    'a; /* mig_down */ x; -- Downgrade to version 3 of the schema\ny',
    ['/* mig_down */', '-- Downgrade to version 3 of the schema'],
  ],
  ['-- downloads\na;\n--rollback drop table a;\nb;\n-- no way to undo this', []],
  ["select '\n-- undo\n'; do $$ begin a;\n-- undo\nb; end $$", []],
])('the possible reverse markers in %j are %j', (text, markers) => {
  expect(possibleReverseMarkersIn(text)).toEqual(markers)
})

test.each<Record<string, string>>([
  { '1_a.sql': 'a', '1_rollback.sql': 'x' },
  { 'schema/1.sql': 'a', 'seeds/01.sql': 'b' },
  { 'migrations/1.sql': 'a', 'fixtures.sql': 'b' },
  { 'V1__a.sql': 'a', 'B2__base.sql': 'b' },
  { '1.init.sql': 'a', '2.revert.sql': 'b' },
  { 'schema.sql': 'a', 'tear_down.sql': 'x' },
  { '1.sql': 'a;\n-- Down migration\nx;' },
  { '1.sql': 'a;\n-- === ROLLBACK ===\nx;' },
  { '1.sql': '-- Up migration: adds a\n-- Down migration: none\na;' },
])('the ambiguous migrations %j are refused', (files) => {
  expect(() => migrationsOf(files)).toThrow('cannot tell')
})

test('a file may be in UTF-8 or UTF-16, and Latin-1 gets the command that converts it', () => {
  const utf16 = () => Buffer.from('\ufeffcafé', 'utf16le')
  const files = { '1.sql': 'café', '2.sql': utf16(), '3.sql': utf16().swap16() }
  expect(migrationsOf(files)).toEqual(['café', 'café', 'café'])
  expect(() => migrationsOf({ '1.sql': Buffer.from('café;', 'latin1') })).toThrow('iconv')
})

test('a path as text, and migrations in code, get the fix', () => {
  expect(() => resolveSetup('db/schema.sql')).toThrow("write new URL('db/schema.sql', import.meta.url)")
  expect(() => migrationsOf({ '1_a.sql': 'a', '2_b.js': '' })).toThrow(/2_b\.js.*setup: \{ command:/)
  expect(() => migrationsOf({ 'V1__a.sql': 'a', 'V2__b.java': '' })).toThrow('V2__b.java')
})

test('a semicolon in a rule or an atomic body does not end the statement', () => {
  const rule = 'create rule r as on insert to t do (select 1; select 2)'
  const body = 'create function f() returns int begin atomic select case when true then 1 end; select 2; end'
  expect(splitQuery(`${rule};${body};;`).map(({ sql }) => sql)).toEqual([rule, body])
})

test('an update in a table without a key is one change', () => {
  const changes = (after: Record<string, string>) =>
    describeRowChanges({ t: { 'n: 1': '', 'n: 2': '' } }, { t: after }, ROW_WORDING)
  expect(changes({ 'n: 2': '', 'n: 3': '' })).toEqual(['t (n: 1) → (n: 3)'])
  expect(changes({})).toEqual(['t (n: 1) is deleted', 't (n: 2) is deleted'])
})

test.each([
  ['a: 1\nb: 2', 'b: 2\na: 3', 'a: 1 → 3'],
  ['job:1: 1\njob:2: 2', 'job:2: 2\njob:3: 3', 'job:1: 1 → job:3: 3'],
  ['"a: b": 1\n"a: c": 2', '"a: c": 0\n"a: b": 1', '"a: c": 2 → 0'],
  ['a: 1\nb: 2', 'b: 2\na: 1', 'a: 1, b: 2 → b: 2, a: 1'],
])('the fields of %j and %j are compared by name', (before, after, change) => {
  expect(describeRowChanges({ t: { k: before } }, { t: { k: after } }, ROW_WORDING)).toEqual([`t (k) ${change}`])
})

test('a statement uses what the definitions that it reaches use', () => {
  const features = new SchemaFeatures([
    { name: 'orders', text: 'CREATE TRIGGER t BEFORE INSERT ON orders EXECUTE FUNCTION stamp()', kind: 'other' },
    { name: 'stamp', text: 'begin new.at = now(); return new; end', kind: 'body' },
    { name: 'store', text: 'select lo_create(1)', kind: 'body' },
  ])
  const [write, read, store] = splitQuery(`insert into "orders" values (1); select 'now() orders'; select store()`)
  expect(features.clockUseOf(write!)).toBe('now(), in the definition of stamp,')
  expect(features.clockUseOf(read!)).toBeUndefined()
  expect(() => features.expectSupported(store!)).toThrow('lo_create, in the definition of store, is not supported')
})
