import { expect, it } from 'vitest'
import { audited } from '../../test/audit/audited.js'
import { readSubjects, setupOf, systems } from '../index.js'
import { postgresql } from '../registry.js'

const setupWith = (files: Record<string, string>) =>
  setupOf(
    postgresql,
    '17',
    Object.entries(files).map(([file, text]) => ({ file, text })),
  )
const setup = (text: string) => setupWith({ 'postgresql.conf': text })
const LIST = 'ANY 1 (a, "b-2")'

it.each([
  [
    'postgresql.conf',
    `FSYNC f # fast\nwork_mem = 4MB\nwal_sender_timeout = '1 min'\nlog_line_prefix = '%m | it\\'s # '\nsynchronous_standby_names='${LIST}'`,
  ],
  [
    'SHOW ALL',
    `db=# show all;\n name | setting | description\n---+---+---\n fsync | off | A.\n synchronous_standby_names | ${LIST} | B.\n(2 rows)`,
  ],
  ['unaligned', `\u001b[31mfsync\u001b[m|off|A.\nsynchronous_standby_names|${LIST}|B.`],
  [
    'expanded',
    `-[ RECORD 1 ]-\nname | fsync\nsetting | off\n-[ RECORD 2 ]-\nname | synchronous_standby_names\nsetting | ${LIST}`,
  ],
  ['CSV', 'name,setting,description\nfsync,off,A.\nsynchronous_standby_names,"ANY 1 (a, ""b-2"")",B.'],
])('reads %s', (_, text) => {
  for (const written of [text, text.replaceAll('\n', '\r\n')]) {
    expect(setup(written).values).toMatchObject({ fsync: 'off', synchronous_standby_names: LIST })
    expect(readSubjects(systems, [{ file: 'settings', text: written }]).subjects[0]!.setup.system.name).toBe(
      'postgresql',
    )
  }
})

it('recognises the sample file, which has only comments', () => {
  expect(
    readSubjects(systems, [{ file: 'sample', text: '#wal_level = replica\n' }]).subjects[0]!.setup.system.name,
  ).toBe('postgresql')
})

it('takes each setting from the server that it affects, and applies ALTER SYSTEM last', () => {
  const { values } = setupWith({
    'a/postgresql.auto.conf': 'synchronous_commit = remote_apply',
    'a/postgresql.conf': 'synchronous_commit = local\nhot_standby = off',
    'b/postgresql.conf': "fsync = off\nsynchronous_standby_names = '*'",
    'b/postgresql.auto.conf': "primary_conninfo = 'host=a'",
    '.env': 'PORT=80\nDATABASE_URL=postgres://a,b/shop?target_session_attrs=standby',
  })
  expect(values).toMatchObject({
    synchronous_commit: 'remote_apply',
    synchronous_standby_names: '',
    hot_standby: 'on',
    fsync: 'on',
    'standby.fsync': 'off',
    target_session_attrs: 'standby',
  })
  const promoted = setupWith({
    'primary.conf': "primary_conninfo = 'host=b'\nfsync = off",
    'standby.conf': 'fsync = on',
  })
  expect(promoted.values.fsync).toBe('off')
})

it.each([
  ['fsync = o', /on or off, got 'o' \(postgresql.conf:1\)/],
  ["\nsynchronous_standby_names = 'a", /quote that is not closed.*:2\)/],
  ["synchronous_standby_names = 'ANY 1 (a'", /a list such as/],
  ["synchronous_standby_names = 'db-2'", /needs double quotes/],
  ["synchronous_standby_names = '3 (a, b)'", /wait forever/],
  ['max_wal_senders = -1', /from 0 to 262143/],
  ['wal_level = minimal', /would not start/],
  ['[mysqld]', /as in postgresql.conf/],
])('refuses %j', (text, cause) => {
  expect(() => setup(text)).toThrow(cause)
})

it('accepts FIRST and ANY from version 10', () => {
  const files = [{ file: 'postgresql.conf', text: `synchronous_standby_names = '${LIST}'` }]
  expect(() => setupOf(postgresql, '9.6', files)).toThrow(/without FIRST or ANY/)
  expect(() => setupOf(postgresql, '10', files)).not.toThrow()
})

it('points out misspelt names, repeated ones and includes', () => {
  expect(setup("syncronous_commit = off\nfsync = on\nfsync = off\ninclude_dir 'conf.d'").remarks).toEqual([
    expect.stringContaining('did you mean synchronous_commit?'),
    expect.stringContaining('fsync=off (postgresql.conf:3) applies'),
    expect.stringContaining("include_dir 'conf.d' is not followed"),
  ])
})

const waits = { synchronous_standby_names: '*' }
const applies = { ...waits, synchronous_commit: 'remote_apply' }
it.each<[Record<string, string>, Record<string, string | number>]>([
  [
    {},
    {
      'survives-restart': 'holds',
      'survives-failover': 7,
      'reads-own-writes': 2,
      'monotonic-reads': 3,
      'no-long-fork': 7,
    },
  ],
  [{ synchronous_commit: 'off' }, { 'survives-restart': 2 }],
  [{ fsync: 'off' }, { 'survives-restart': 2 }],
  [waits, { 'survives-failover': 'holds', 'reads-own-writes': 4 }],
  [{ ...waits, 'standby.fsync': 'off' }, { 'survives-failover': 12 }],
  [
    { ...waits, synchronous_commit: 'remote_write' },
    { 'survives-failover': 11, 'reads-own-writes': 4 },
  ],
  [applies, { 'reads-own-writes': 'holds', 'monotonic-reads': 6, 'no-long-fork': 11 }],
  [{ ...applies, standbys: '3' }, { 'reads-own-writes': 5 }],
  [{ target_session_attrs: 'standby' }, { 'monotonic-reads': 'holds' }],
  [{ target_session_attrs: 'standby', standbys: '2' }, { 'monotonic-reads': 5 }],
  [{ hot_standby: 'off' }, { 'reads-own-writes': 'holds', 'monotonic-reads': 'holds', 'no-long-fork': 'holds' }],
])('with %j', (assumed, answers) => {
  const promises = postgresql.promises.filter(({ name }) => name in answers)
  expect(audited({ ...postgresql, promises }, {}, assumed)).toEqual(answers)
})
