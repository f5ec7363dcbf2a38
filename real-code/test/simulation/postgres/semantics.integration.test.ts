/** What a real PostgreSQL does under every interleaving, and what is left of one branch in the next. */
import { describe, expect, test } from 'vitest'
import { exhaust } from '../../../../api/index.js'
import { suite } from '../../../../index.js'
import { describe as describeEvent, EVENT, kindOf, type State, System } from '../../../../kernel/index.js'
import { postgres } from '../../../simulation/index.js'
import { reachableStates } from '../inline-program.js'
import {
  majorVersion,
  type ScriptOutcome,
  type SqlScripts,
  scriptOutcomes,
  scriptSimulation,
  scriptViews,
} from './scripts.js'

const db = postgres({
  setup: `create table t (id int primary key, n int); insert into t values (1, 0), (2, 0);
    create table log (id serial, text text);
    create table child (parent int references t deferrable initially deferred);
    create table secrets (owner text); insert into secrets values ('ann'), ('bob');
    create role ann; grant select on secrets to ann;
    alter table secrets enable row level security; create policy own on secrets using (owner = current_user)`,
  watch: { t: 'select n from t order by id', log: 'select text from log order by id;' },
})
const protocol = scriptSimulation(db)

const allResults = ({ results }: ScriptOutcome) => results.map((each) => each?.join(' ') ?? 'crashed').join(' | ')
const lastResults = ({ results }: ScriptOutcome) => results.map((each) => each?.at(-1) ?? 'crashed').join(' | ')
const logged = ({ data }: ScriptOutcome) => data.log!.map(({ text }) => text).join('')
const outcomes = (scripts: SqlScripts, show = allResults, faults?: Record<string, number>) =>
  scriptOutcomes(protocol, { scripts }, show, faults)
const bump = (id: number) => `update t set n = n + 1 where id = ${id}`
const write = (text: string) => `insert into log (text) values ('${text}')`

function choicesOfServer(system: System, state: State): unknown[] {
  const events: number[] = []
  system.enabled(state, events, events)
  return events
    .filter((event) => kindOf(event) === EVENT.proceed)
    .flatMap((event) =>
      Array.from({ length: system.alternativeCount(state, event) }, (_, alternative) => ({ event, alternative })),
    )
    .map((choice) => (describeEvent(system, state, choice) as { choice?: string }).choice)
}

describe('the choices of the search', () => {
  test.each([
    ['simple', bump(1)],
    ['extended', ['update t set n = n + 1 where id = $1', 1]],
  ])('another session can come before an autocommit of the %s protocol', (_, update) => {
    const reader = ['select n from t where id = 1 for update skip locked']
    expect(outcomes([[update], reader])).toEqual(['1 | ', '1 | 0', '1 | 1'])
  })

  test('the waiters that one rollback releases wake in any order', { tags: ['long'] }, () => {
    const insert = (n: number) => `insert into t values (3, ${n}) on conflict do nothing`
    const system = new System(protocol, {
      config: { scripts: [['begin', insert(1), 'rollback'], [insert(2)], [insert(3)]] },
    })
    const choices = reachableStates(system).map((state) => choicesOfServer(system, state).join())
    expect(choices).toContain('app2/0.1 wakes,app3/0.1 wakes')
  })

  test('either transaction of a deadlock can be the victim', () => {
    const scripts = [1, 2].map((id) => ['begin', bump(id), bump(3 - id), 'commit'])
    expect(outcomes(scripts, ({ results, data }) => `${results.map((each) => each![2])} ${data.t![0]!.n}`)).toEqual([
      '1,1 2',
      '1,40P01 1',
      '40P01,1 1',
    ])
  })

  test('others can come between the statements of one query, which commit together', () => {
    const reads = 'select n from t where id = 1; select n from t where id = 1'
    expect(outcomes([[reads], [bump(1)]])).toEqual(['0/0 | 1', '0/1 | 1', '1/1 | 1'])
    expect(outcomes([[`${write('a')}; ${write('b')}`], ['select count(*) from log']], lastResults)).toEqual([
      '1/1 | 0',
      '1/1 | 2',
    ])
  })

  test('an index that is built concurrently leaves nothing behind in other runs, if it waits or fails', () => {
    const build = 'create unique index concurrently by_n on t (n)'
    expect(outcomes([[build], ['update t set n = 1 where id = 1']], lastResults)).toEqual(['23505 | 1', 'CREATE | 1'])
  })

  test('a lock timeout can end a wait', () => {
    const scripts = [
      ['begin', bump(1), 'commit'],
      ["set lock_timeout = '2s'", bump(1)],
    ]
    expect(outcomes(scripts, lastResults)).toEqual(['COMMIT | 1', 'COMMIT | 55P03'])
  })
})

describe('a query with several statements', () => {
  test.each([
    ['is undone by an error', `${write('a')}; select 1 / 0; ${write('b')}`, '22012 '],
    ['runs nothing after a syntax error', `${write('a')}; commit; selec 1`, '42601 '],
    ['keeps what it has committed', `${write('a')}; commit; ${write('b')}; select 1 / 0`, '22012 a'],
    ['may open a block', `${write('a')}; begin; ${write('b')}`, '1/BEGIN/1 '],
    ['reports a deferred constraint', `${write('a')}; insert into child values (9)`, '23503 '],
    ['keeps quoted semicolons', `select ';' as "a;", $x$;$x$ /* /* ; */ ; */; -- ;\n select E'\\';'`, ";:;/'; "],
  ])('%s', (_, sql, expected) => {
    expect(outcomes([[sql]], (outcome) => `${allResults(outcome)} ${logged(outcome)}`)).toEqual([expected])
  })
})

describe('faults', () => {
  const scripts = [
    [`begin; with locked as (select pg_advisory_xact_lock(1)) insert into log (text) select 'a' from locked`, 'commit'],
    [`with locked as (select pg_advisory_xact_lock(1)) insert into log (text) select 'b' from locked`],
  ]

  test('a crash rolls back and frees the locks, so that nobody waits for ever', () => {
    const afterCrash = (outcome: ScriptOutcome) => (outcome.results[0] || !outcome.results[1] ? '' : logged(outcome))
    expect(outcomes(scripts, afterCrash, { crash: 1 })).toEqual(['', 'ab', 'b', 'ba'])
  })

  test('a broken connection loses the request or the reply', () => {
    const show = (outcome: ScriptOutcome) => `${allResults(outcome)} ${logged(outcome)}`
    expect(outcomes([[write('a')]], show, { callFailure: 1 }).filter((text) => text.startsWith('ECONNRESET'))).toEqual([
      'ECONNRESET ',
      'ECONNRESET a',
    ])
  })

  test('a result with broken connections names the errors that were left out', async () => {
    const notesWith = async (callFailure: number) => {
      const options = { config: { scripts: [['select 1']] }, faults: { callFailure }, workers: 1 }
      return JSON.stringify((await exhaust(suite(scriptSimulation(db) as never, []), options)).warnings)
    }
    expect(await notesWith(1)).toContain('a connection fails only with ECONNRESET or ECONNREFUSED')
    expect(await notesWith(0)).not.toContain('ECONNRESET')
  })

  test('a duplicated segment is run once', () => {
    expect(outcomes([[write('a')]], logged, { duplication: 1 })).toEqual(['a'])
  })
})

describe('notifications', () => {
  test('reach a listener only if the transaction commits after LISTEN', () => {
    const notifier = ['begin', "notify c, 'lost'", 'rollback', "select pg_notify('c', 'kept')"]
    expect(outcomes([['listen c', { notification: true }], notifier], lastResults)).toEqual(['kept | '])
  })
})

describe('states stay apart', () => {
  // In each case the rows are equal after both orders of the first statements. The last statement tells them apart.
  test.each<[string, string, string, string[]]>([
    ['a sequence', `select nextval('log_id_seq') from t where n = 1`, `select nextval('log_id_seq')`, ['1', '2']],
    ['a setting', `select set_config('a.b', sum(n)::text, false) from t`, 'show a.b', ['0', '1']],
    [
      'a setting in a block',
      `do $$ begin perform set_config('a.b', sum(n)::text, false) from t; end $$`,
      'show a.b',
      ['0', '1'],
    ],
    [
      'an advisory lock',
      'select pg_advisory_lock(n) from t where id = 1',
      'select pg_advisory_unlock(0)',
      ['false', 'true'],
    ],
    [
      'the count of a lock',
      'select pg_advisory_lock(0) from t where n = 0',
      'select pg_advisory_unlock(0) and pg_advisory_unlock(0)',
      ['false', 'true'],
    ],
    [
      'a setting that no reply shows',
      `select set_config('a.b', sum(n)::text, false) is null from t`,
      'show a.b',
      ['0', '1'],
    ],
    [
      'a count that no reply shows',
      'select count(pg_advisory_lock(0)) > 0 from t where n = 0',
      'select pg_advisory_unlock(0) and pg_advisory_unlock(0)',
      ['false', 'true'],
    ],
    ['a cursor', 'declare c cursor with hold for select sum(n) from t', 'fetch c', ['0', '1']],
    ['the order of rows', 'update t set n = 0 where id = 2', `select string_agg(id::text, '') from t`, ['12', '21']],
  ])('by %s', expectOutcomes)

  // A change of the schema makes each reset copy the database.
  test.each([
    ['a temporary table', 'create temp table mine as select sum(n) from t', 'table mine', ['0', '1']],
    ['a new table', 'create table ours as select sum(n) from t', 'table ours', ['0', '1']],
    [
      'a definition',
      `do $$ begin execute format('create view v as select %s', (select sum(n) from t)); end $$`,
      'table v',
      ['0', '1'],
    ],
  ])('by %s', { tags: ['long'] }, expectOutcomes)

  function expectOutcomes(_: string, first: string, last: string, expected: string[]): void {
    const scripts = [
      ['listen c', first, { notification: true as const }, last],
      ['update t set n = 1 where id = 1', 'notify c'],
    ]
    expect(outcomes(scripts, ({ results }) => results[0]!.at(-1)!)).toEqual(expected)
  }

  test('by the value of currval', () => {
    const scripts = [[write('a'), 'select lastval()'], [write('a')]]
    expect(outcomes(scripts, lastResults)).toEqual(['1 | 1', '2 | 1'])
  })

  test('but merge when all is equal', () => {
    const vertices = (scripts: SqlScripts) =>
      new Set(
        scriptViews(protocol, { scripts }).flatMap((view) =>
          view.history.length === 4 ? (view.stateOf('db') as { vertex: string }).vertex : [],
        ),
      )
    expect(vertices([[bump(1)], [bump(1)]]).size).toBe(1)
  })
})

describe('the clock and random values', () => {
  test('transactions begin at different times, in either order', () => {
    const script = ['select now()', 'begin', 'select extract(milliseconds from now())']
    const order = ({ results }: ScriptOutcome) => String(Math.sign(Number(results[0]![2]) - Number(results[1]![2])))
    expect(outcomes([script, script], order)).toEqual(['-1', '1'])
  })

  test('the clock follows the simulated time', () => {
    const timed = scriptSimulation(db, { clock: { horizon: 1, tickMs: 60_000 } })
    const scripts = [[`select to_char(now(), 'YYYY-MM-DD HH24:MI:SS.US')`]]
    expect(scriptOutcomes(timed, { scripts }, allResults)).toEqual([
      '2024-01-01 00:00:00.001123',
      '2024-01-01 00:01:00.001123',
    ])
  })

  test('a time has microseconds, which a JavaScript Date would lose', () => {
    expect(outcomes([[`select now() > date_trunc('milliseconds', now())`]])).toEqual(['true'])
  })

  test.for([
    [
      16,
      'select abs(avg(random_normal(5)) - 5) < 0.3, abs(stddev(random_normal(stddev => 2)) - 2) < 0.4 as wide',
      'true:true',
    ],
    [17, "select string_agg(distinct random(-1, max => 1)::text, ' ')", '-1 0 1'],
    [17, "select string_agg(distinct random(0.1, 0.3)::text, ' ')", '0.1 0.2 0.3'],
    [17, 'select count(distinct random(-9223372036854775807, 9223372036854775807))', '200'],
    [17, 'select min(random(2, 1))', '22023'],
    [18, "select min(uuid_extract_timestamp(uuidv7('1 day')))::date::text", '2024-01-02'],
  ] as const)('from version %i, %s draws from the fixed stream', ([version, select, expected], { skip }) => {
    skip(majorVersion() < version, `needs PostgreSQL ${version}`)
    expect(outcomes([[`${select} from generate_series(1, 200)`]])).toEqual([expected])
  })

  test('random values are distinct, and equal in every replay', () => {
    const draws = ['select gen_random_uuid()', 'begin', 'select random()', 'rollback', 'select gen_random_uuid()']
    const [only, ...others] = outcomes([draws, ['select 1']])
    expect(others).toEqual([])
    expect(new Set(only!.match(/[\da-f]{8}-[\da-f]{4}-4[\da-f]{3}-8[\da-f]{3}-[\da-f]{12}| 0\.\d+/g)).size).toBe(3)
  })

  test('a reply that differs in a replay gives no verdict', () => {
    expect(() => outcomes([['select original_random()'], ['select 1']])).toThrow(
      /db: the server is not deterministic: after the same inputs, select original_random\(\) gave first/,
    )
  })

  test('the statement is named, also if its reply follows a commit and differs beyond what a trace shows', () => {
    const sql = "select pg_advisory_xact_lock(1), repeat('x', 50) || original_random()"
    expect(() => outcomes([[sql], ['select 1']])).toThrow(`after the same inputs, ${sql} gave two different results`)
  })
})

describe('connections', () => {
  const as = (connection: object, sql: string) => scriptOutcomes(protocol, { scripts: [[sql]], connection }, allResults)

  test('a role of the setup keeps its policies, and any other user sees all rows', () => {
    expect(as({ user: 'ann' }, 'table secrets')).toEqual(['ann'])
    expect(as({ user: 'somebody' }, 'table secrets')).toEqual(['ann+bob'])
  })

  test('start-up options apply', () => {
    const options = '-c default_transaction_isolation=serializable'
    expect(as({ options }, 'show transaction_isolation')).toEqual(['serializable'])
  })

  test('binary results arrive as they are', () => {
    expect(
      scriptOutcomes(protocol, { scripts: [[['select 7 + $1', 1]]], connection: { binary: true } }, allResults),
    ).toEqual(['8'])
  })
})

test.each([
  ['copy t from stdin', /COPY \(copy t from stdin\) is not supported/],
  ['select xmax from t', /xmax is not supported .* compare it with 0/],
  ['do $$ begin perform xmin from t; end $$', /xmin is not supported .* except directly in a statement/],
  ['create role eve', /CREATE ROLE .* is not supported/],
  ["begin; prepare transaction 'x'", /PREPARE TRANSACTION .* is not supported/],
  ['select * from t tablesample system (50)', /tablesample is not supported.*REPEATABLE/],
  ['select array_shuffle(array[1, 2])', /array_shuffle is not supported/],
  ['begin read only; select random()', /a random value in a read-only transaction is not supported/],
  ['drop table log', /the query watch.log fails: relation "log" does not exist/],
])('%s is refused, and the server is usable afterwards', (sql, message) => {
  expect(() => outcomes([[sql]])).toThrow(message)
  expect(outcomes([[`select count(*), ${sql.length} from t`]])).toEqual([`2:${sql.length}`])
})
