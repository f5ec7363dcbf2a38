/** Programs that read the server's locks, sessions and statistics. */
import { describe, expect, test } from 'vitest'
import { postgres } from '../../../simulation/index.js'
import { majorVersion, type SqlScripts, scriptOutcomes, scriptSimulation, scriptViews } from './scripts.js'

const HOLDERS = "from pg_locks where locktype = 'advisory' and granted"

const setup = `create table owners (pid int); create table entries (n int); create role ann;
  create function holder_count() returns bigint language plpgsql as $$ begin
    perform 1 from entries;
    return (select count(*) ${HOLDERS});
  end $$`
const protocol = scriptSimulation(postgres({ setup }))

/** The results of the last statement of each script, in every interleaving. */
const outcomes = (scripts: SqlScripts, connection = {}): string[] =>
  scriptOutcomes(protocol, { scripts, connection }, ({ results }) => results.map((each) => each!.at(-1)).join(' | '))

const HOLDS = `select count(*) ${HOLDERS} and pid = pg_backend_pid()`

test('a lock that asks pg_locks whether its attempt succeeded has exactly one holder', () => {
  const script = ['select pg_try_advisory_lock(1)', HOLDS]
  expect(outcomes([script, script])).toEqual(['0 | 1', '1 | 0'])
})

test('a lock that asks pg_locks whether it is free, and then takes it, can have two holders', () => {
  const script = [
    `select set_config('app.holders', count(*)::text, false) ${HOLDERS}`,
    "select 1 from (select pg_advisory_lock_shared(1) where current_setting('app.holders') = '0') as taken",
  ]
  const holderCounts = scriptOutcomes(protocol, { scripts: [script, script] }, ({ results }) =>
    String(results.filter((each) => each!.at(-1) === '1').length),
  )
  expect(holderCounts).toEqual(['1', '2'])
})

test("Faultline's own locks are hidden, also in a function and from a user without privileges", () => {
  const script = ['select holder_count()']
  expect(outcomes([script, script])).toEqual(['0 | 0'])
  expect(outcomes([['select pg_advisory_lock(1)', `select count(*) ${HOLDERS}`]], { user: 'ann' })).toEqual(['1'])
})

test('pg_stat_activity lists only the sessions of the program, under the ids that they have stored', () => {
  const owner = ['insert into owners values (pg_backend_pid())']
  const rival = ['select count(*) as sessions, count(owners.pid) from pg_stat_activity left join owners using (pid)']
  // The owner has not connected, has not committed, or is found alive.
  expect(outcomes([owner, rival]).map((text) => text.split(' | ')[1])).toEqual(['1:0', '2:0', '2:1'])
})

test('statistics stay 0', () => {
  const read = "select n_tup_ins, n_dead_tup from pg_stat_user_tables where relname = 'entries'"
  expect(outcomes([['insert into entries values (1)', 'delete from entries', read]])).toEqual(['0:0'])
})

test('a query of watch may not read the sessions', () => {
  const watching = () => scriptSimulation(postgres({ watch: { locks: `select pid ${HOLDERS}` } }))
  expect(() => scriptViews(watching(), { scripts: [['select 1']] })).toThrow('pg_locks, in a query of watch, is not')
})

describe('the times of sessions', () => {
  const timedOutcomes = (column: string, scripts: SqlScripts): string[] => {
    const naming = scriptSimulation(postgres({ setup: `select ${column} from pg_stat_activity` }))
    return scriptOutcomes(naming, { scripts }, ({ results }) => results.map((each) => each!.at(-1)).join(' | '))
  }
  const olderCount = (column: string): string =>
    `select count(*) from pg_stat_activity where ${column} < (select ${column} from pg_stat_activity where pid = pg_backend_pid())`

  test.each([
    ['backend_start', 'select 1'],
    ['xact_start', 'begin'],
  ])('exactly one session has the oldest %s, and it may be either', (column, first) => {
    const script = [first, olderCount(column)]
    expect(timedOutcomes(column, [script, script])).toEqual(['0 | 1', '1 | 0'])
  })

  test('an election of the newest session can have two winners', () => {
    const script = ['select pid = pg_backend_pid() from pg_stat_activity order by backend_start desc limit 1']
    expect(timedOutcomes('backend_start', [script, script])).toContain('true | true')
  })

  test.each(['query_start', 'state_change'])('the %s of an idle session is before that of a later query', (column) => {
    const read = `select count(*) filter (where ${column} < now()) as older, count(${column}) from pg_stat_activity where state = 'idle'`
    expect(timedOutcomes(column, [['select 1', 'select 2'], [read]])).toEqual(['2 | 0:0', '2 | 1:1'])
  })

  test('a time that the program does not name is refused, with the remedy that the tests above follow', () => {
    expect(() => outcomes([[olderCount('backend_start')]])).toThrow(
      'add "select backend_start from pg_stat_activity" to setup',
    )
  })
})

test.each(['pg_locks', 'pg_stat_activity'])('all of %s is equal in every replay, also in a new copy', (view) => {
  // A change of the schema makes the next replay copy the database. The id of the new table would differ in pg_locks.
  const holder = ['create table extra (n int)', 'begin', 'insert into entries values (1)', 'select pg_advisory_lock(1)']
  const reader = [`select * from ${view}`, `select * from ${view}`]
  const scripts = [majorVersion() >= 15 && view !== 'pg_locks' ? holder : holder.slice(1), reader]
  expect(outcomes(scripts).length).toBeGreaterThan(1)
})

test('the ids in the views agree with those elsewhere', () => {
  const read = `select database = (select oid from pg_database where datname = current_database()) as is_here,
    backend_xid::text = txid_current()::text as is_own, age(backend_xid), datname, usename
    from pg_locks join pg_stat_activity using (pid) where locktype = 'advisory'`
  expect(outcomes([['begin', 'select pg_advisory_lock(1), txid_current()', read]])).toEqual([
    'true:true:0:faultline:postgres',
  ])
})

test('a session is active until its statement has committed, and waits only for the locks of the program', () => {
  const read = 'select state, wait_event from pg_stat_activity where pid <> pg_backend_pid()'
  const seenBy = (scripts: SqlScripts) => new Set(outcomes(scripts).map((text) => text.split(' | ')[1]))
  expect(seenBy([['insert into entries values (holder_count())'], [read]])).toEqual(
    new Set(['', 'active:', 'idle:ClientRead']),
  )
  const lock = 'select pg_advisory_xact_lock(1)'
  expect(seenBy([[lock], [`${lock}; ${read}`]])).toContain('/active:advisory')
})

test('a transaction keeps the activity that it first read, until it clears that', () => {
  const count = 'select count(*) from pg_stat_activity'
  const countsWith = (between: string) =>
    scriptOutcomes(protocol, { scripts: [['select 1'], ['begin', count, between, count]] }, ({ results }) =>
      [results[1]![1], results[1]![3]].join(),
    )
  expect(countsWith('select 1')).toEqual(['1,1', '2,2'])
  expect(countsWith('select pg_stat_clear_snapshot()')).toEqual(['1,1', '1,2', '2,2'])
})
