/** Programs that catch and drop the errors of their statements. */
import { describe, expect, test } from 'vitest'
import { check, exhaust } from '../../../api/index.js'
import type { AnyView } from '../../../kernel/index.js'
import { always, suite } from '../../../properties/kinds/index.js'
import { postgres, redis } from '../../simulation/index.js'
import { type SqlScripts, scriptSimulation } from './postgres/scripts.js'
import { scripted, simulate } from './redis-scripts.js'

const db = postgres({
  setup: `create table t (id int primary key, name text not null default '');
          create table later (id int unique deferrable initially deferred);
          insert into t values (1); insert into later values (1);
          create sequence s start 2;
          create function audit() returns trigger language plpgsql as 'begin insert into nosuch values (1); end';
          create table audited (id int);
          create trigger audit after update on audited for each row execute function audit();
          create constraint trigger late after delete on audited initially deferred for each row execute function audit()`,
  watch: { t: 'select id from t' },
})
const bounded = always<AnyView>('few events', ({ history }) => history.length < 10)
const suiteOf = (protocol: unknown) => suite(protocol as never, [bounded as never])
const sqlSuite = (scripts: SqlScripts, options = {}) =>
  suiteOf(scriptSimulation(db, { config: { scripts }, ...options }))

async function resultOf(subject: ReturnType<typeof suiteOf>) {
  const { verdict, unexercised = [] } = await exhaust(subject)
  const messages = unexercised.flatMap(({ kind, message }) => (kind === 'statement' ? message : []))
  return `${verdict}${messages.map((message) => `: ${message}`).join('')}`
}

describe('PostgreSQL', () => {
  const INSERT = 'insert into t values (2)'
  const misspelt = sqlSuite([[INSERT, 'insert into nosuch values (1)']])

  test.each([
    ['check', async () => (await check(misspelt, { runs: 10 })).targets[0]!],
    ['runs alone', async () => (await check(misspelt, { runs: 10, states: 0, guided: 0 })).targets[0]!],
    ['exhaust', () => exhaust(misspelt)],
    ['symbolic search', () => exhaust(misspelt, { search: 'symbolic' })],
  ])('%s is unknown for a misspelt table, although another write succeeds', async (_, run) => {
    const { verdict, properties } = await run()
    expect(verdict).toBe('unknown')
    for (const { reason } of properties)
      expect(reason).toMatch(
        /^vacuous: a statement failed with a programming error: db answered "insert into nosuch values \(1\)" with error 42P01: relation "nosuch" does not exist/,
      )
  })

  test.each<[string, SqlScripts, RegExp]>([
    ['a parameter of the wrong type', [[INSERT, ['update t set id = $1', 'undefined']]], /^unknown: .*22P02/],
    ['a null', [[INSERT, ['update t set name = $1', null]]], /^unknown: .*23502/],
    [
      'a syntax error after BEGIN',
      [['begin', INSERT, 'commit', 'begin; selec 1']],
      /^unknown: .*"begin; selec 1".*42601/,
    ],
    [
      'only the first error of a transaction',
      [['begin', 'select x', INSERT, 'commit']],
      /^unknown: a statement.*42703/,
    ],
    ['a rejection of the only write', [['insert into t values (1)']], /^unknown: .*and no data changed.*23505/],
    ['a rejection of the only commit', [['insert into later values (1)']], /^unknown: .*"commit" with error 23505/],
    ['a rejection beside a write', [['delete from later', 'insert into t values (1)']], /^valid: .*23505/],
    ['nothing if it succeeds with other values', [['insert into t values (1)', INSERT]], /^valid$/],
    ['nothing if it succeeds in another order', [[INSERT], [INSERT]], /^valid$/],
    ['a success after a migration', [['table u', 'create table u ()', 'table u']], /^valid: .*in some states.*42P01/],
    [
      'a name in a literal',
      [["insert into t values (nextval('s'))", "insert into t values (nextval('nosuch'))"]],
      /^unknown: .*nosuch.*42P01/,
    ],
    [
      'a wrong value beside a right one',
      [['2', 'undefined'].map((value) => ['update t set id = $1', value])],
      /^unknown: .*22P02/,
    ],
    [
      'a faulty trigger of a statement that succeeds when it matches no row',
      [['update audited set id = 2', 'insert into audited values (1)', 'update audited set id = 2']],
      /^unknown: .*update audited.*42P01/,
    ],
    [
      'a faulty trigger of one commit',
      [['insert into audited values (1)', 'delete from audited']],
      /^unknown: .*"commit" with error 42P01/,
    ],
    ['a test for a table that it then creates', [['select 1 from u', 'create table public."u" ()']], /^valid: .*42P01/],
    ['a read of a table with another case', [['create table Up ()', 'table "Up"']], /^unknown: .*42P01/],
    ['a write before its table exists', [['insert into u default values', 'create table u ()']], /^unknown: .*42P01/],
    ['a server that is never asked', [[]], /^unknown: server db ran no statement/],
  ])('reports %s', async (_, scripts, expected) => {
    expect(await resultOf(sqlSuite(scripts))).toMatch(expected)
  })

  test('follows its own advice', async () => {
    expect(await resultOf(misspelt)).toContain('set checks: { programmingErrors: false }')
    const allowed = sqlSuite([['table nosuch']], { checks: { programmingErrors: false } })
    expect(await resultOf(allowed)).toMatch(/^valid: a statement failed.*does not exist$/)
  })

  test('sees a statement that postgres.js prepares before it runs it', async () => {
    const subject = simulate('swallowed-error.mjs', { roles: { db }, workload: [[{ f: 'save' }]] })
    expect(await resultOf(suiteOf(subject))).toMatch(/^unknown: .*"insert into nosuch values \(\$1\)" with error 42P01/)
  })
})

describe('Redis', () => {
  const BRANCH = "EVAL|if redis.call('get', 'a') then redis.call('sett', 'a', 2) end|0"
  const roles = { cache: redis({ setup: ['SET name text', 'XGROUP CREATE events workers $ MKSTREAM'] }) }

  test.each<[string, string[], RegExp]>([
    [
      'a wrong type',
      ['LPUSH|list|1', 'LPUSH|name|1'],
      /^unknown: .*cache answered "LPUSH name 1" with error: WRONGTYPE/,
    ],
    ['a wrong argument', ['SET|a|1', 'SET|a|1|EX|undefined'], /^unknown: .*not an integer/],
    ['an error inside a transaction', ['MULTI', 'SET|a|1', 'INCR|name', 'EXEC'], /^unknown: .*"INCR name"/],
    ['an error when it is queued', ['MULTI', 'SET|a', 'EXEC'], /^unknown: a statement .*wrong number/],
    ['a script that fails', ['SET|a|1', "EVAL|return redis.call('incr', 'name')|0"], /^unknown: .*not an integer/],
    ['a wrong value beside a right one', ['INCRBY|a|1', 'INCRBY|a|NaN'], /^unknown: .*"INCRBY a NaN"/],
    ['a wrong key beside a right one', ['SET|k2|x', 'LPUSH|k1|1', 'LPUSH|k2|1'], /^unknown: .*"LPUSH k2 1"/],
    ['a command that succeeds later', ['LPUSH|name|1', 'DEL|name', 'LPUSH|name|1'], /^valid: .*in some states/],
    ['a script with a faulty branch', [BRANCH, 'SET|a|1', BRANCH], /^unknown: .*EVAL/],
    ['a script that rejects', ['SET|a|1', "EVAL|return redis.error_reply('ERR full')|0"], /^valid: .*ERR full/],
    ['a rejection of the only write', ['XGROUP|CREATE|events|workers|$'], /^unknown: .*no data changed.*BUSYGROUP/],
    ['a test for a group that it then creates', ['XPENDING|events|g', 'XGROUP|CREATE|events|g|0'], /^valid: .*NOGROUP/],
    ['a test for another group', ['XPENDING|events|h', 'XGROUP|CREATE|events|g|0'], /^unknown: .*NOGROUP/],
    ['nothing for a script that is not loaded', [`EVALSHA|${'0'.repeat(40)}|0`, 'GET|name'], /^valid$/],
  ])('reports %s', async (_, commands, expected) => {
    expect(await resultOf(suiteOf(scripted([commands.map((command) => [command])], { roles })))).toMatch(expected)
  })
})
