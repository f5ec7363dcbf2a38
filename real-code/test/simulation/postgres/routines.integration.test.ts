/** Races inside functions, procedures, triggers and DO blocks, and what depends on a session's settings and ids. */
import { describe, expect, test } from 'vitest'
import { exhaust } from '../../../../api/index.js'
import { suite } from '../../../../index.js'
import { postgres } from '../../../simulation/index.js'
import {
  majorVersion,
  type ScriptOutcome,
  type SqlScripts,
  scriptOutcomes,
  scriptSimulation,
  scriptViews,
} from './scripts.js'

const READ = (id: number) => `(select n from t where id = ${id})`
const plpgsql = (signature: string, body: string, returns = 'int') =>
  `create function ${signature} returns ${returns} language plpgsql as $$ ${body} $$;`

const db = postgres({
  setup: `create table t (id int primary key, n int); insert into t values (1, 0), (2, 0);
    create table seats (n int); create sequence tickets start 70;
    ${plpgsql('two_reads()', `declare a int; begin a := ${READ(1)}; return a + ${READ(1)}; end`)}
    ${plpgsql('declared()', `declare a int := ${READ(1)}; b int := ${READ(1)}; begin return a + b; end`)}
    ${plpgsql('branches()', `begin if ${READ(1)} = 1 then return 2; elsif ${READ(1)} = 1 then return 1; end if; return 0; end`)}
    ${plpgsql('cases()', `begin case when ${READ(1)} = 1 then return 2; when ${READ(1)} = 1 then return 1; else return 0; end case; end`)}
    ${plpgsql('loops()', `declare i int := 0; begin while i < 2 and ${READ(1)} = 0 loop i := i + 1; end loop; return 2 - i; end`)}
    create function get() returns int stable language sql as 'select n from t where id = 1';
    ${plpgsql('calls()', 'declare a int; begin a := get(); return a + get(); end')}
    create function latest(t) returns int stable language sql as 'select n from t where id = 1';
    ${plpgsql('fields()', 'declare a int; r t; begin a := (r).latest; return a + (r).latest; end')}
    create operator @@@ (rightarg = t, function = latest);
    create function in_sql() returns int language sql as $$
      insert into seats select n from t where id = 1; -- a comment
      select n + ${READ(1)} from seats $$;
    ${plpgsql('cursor_loop()', `declare c cursor for select n from t where id = 1; a int := ${READ(1)}; begin for r in c loop a := a + r.n; end loop; return a; end`)}
    ${plpgsql('bare_from()', 'declare a int; begin a := n from t where id = 1; return a + n from t where id = 1; end')}
    ${plpgsql('continues()', `declare i int := 0; begin while i < 2 and ${READ(1)} = 0 loop i := i + 1; continue; end loop; return 2 - i; end`)}
    create function one_query() returns int language sql as 'select n from t where id = 1';
    create function twice() returns int stable language sql as 'select one_query() + one_query()';
    ${plpgsql(
      'compound()',
      `declare q text := 'select 1'; begin
        for i in ${READ(1)}..${READ(2)} loop end loop;
        execute 'select $1' using ${READ(1)};
        execute 'select 1; select 2';
        execute q;
        do $d$ begin end $d$;
        case 0 when ${READ(2)} then end case;
        execute format('select %s', 1) using 1, 2; perform ${READ(1)}, ${READ(2)}; raise debug '% %', 1, ${READ(1)};
        return 0;
      end`,
    )}
    create function steady() returns int stable language plpgsql as $$ declare a int; begin a := ${READ(1)}; return a + ${READ(1)}; end $$;
    ${plpgsql('move(a int, b int)', 'begin update t set n = n - 1 where id = a; update t set n = n + 1 where id = b; return 0; end')}
    ${plpgsql('forgiving()', 'begin return 1 / 0; exception when others then return 0; end')}
    ${plpgsql('long_loop()', 'begin for i in 1..100 loop perform from t; end loop; return 1; end')}
    ${plpgsql(
      'awkward()',
      `#variable_conflict use_column
      <<top>> declare "end" int := 0; i int; c cursor for select 1; a int[] := array[case when true then 1 end];
      begin
        update t set n = n where id = 1; perform 1 where false; get diagnostics "end" = row_count;
        <<each>> for i in select 1 union select 2 loop continue each when i = 1; "end" := "end" + i; end loop each;
        case ${READ(1)} when ${READ(2)} then "end" := "end" + 10; end case;
        begin perform 1 / 0; exception when division_by_zero then perform 1 where false; end;
        if (select case when found then false else true end) then return "end" + a[1]; end if;
      end top`,
    )}
    create procedure in_two() language plpgsql as $$ begin
      update t set n = 1 where id = 1; commit; update t set n = 1 where id = 2; end $$;
    create table bookings (n int);
    ${plpgsql('one_booking()', `begin if (select count(*) from bookings) > 1 then raise 'full'; end if; return null; end`, 'trigger')}
    create constraint trigger one after insert on bookings initially deferred for each row execute function one_booking();
    create function impatient() returns void language sql set lock_timeout = '1s' as 'update t set n = 5 where id = 1';
    ${plpgsql('hurry()', `begin set local lock_timeout = '1s'; return 0; end`)}
    ${plpgsql('enter()', `begin perform set_config('app.user', '7', true); return 0; end`)}`,
  watch: { t: 'select n from t order by id' },
})
const protocol = scriptSimulation(db)

const lastResults = ({ results }: ScriptOutcome) => results.map((each) => each!.at(-1)).join(' | ')
const firstScript = ({ results }: ScriptOutcome) => results[0]!.at(-1)!
const outcomes = (scripts: SqlScripts, show = lastResults, connection = {}) =>
  scriptOutcomes(protocol, { scripts, connection }, show)
const bump = (id: number) => `update t set n = n + 1 where id = ${id}`

/** The values of `n` that properties see, in the order of the search. */
function watchedRows(...script: string[]): string[] {
  const states = scriptViews(protocol, { scripts: [script] }).map((view) => view.stateOf('db') as { data: unknown })
  return [...new Set(states.map(({ data }) => JSON.stringify(data).replace(/\D/g, '')))]
}

const notesOf = (...script: string[]) => notesOn(db, script)

async function notesOn(server: object, script: string[]): Promise<string> {
  const simulation = scriptSimulation(server, { config: { scripts: [script] } })
  const { warnings = [] } = await exhaust(suite(simulation as never, []), { workers: 1 })
  return warnings.map(({ message }) => message).join('\n')
}

describe('another session can come', () => {
  test.each([
    'two_reads',
    'declared',
    'branches',
    'cases',
    'loops',
    'calls',
    'fields',
    'in_sql',
    'cursor_loop',
    'bare_from',
    'continues',
    'twice',
  ])('between the two reads of %s()', (name) => {
    expect(outcomes([[[`select ${name}()`]], [bump(1)]], firstScript)).toEqual(['0', '1', '2'])
  })

  test('not into a stable function, which has one snapshot', () => {
    expect(outcomes([['select steady()'], [bump(1)]], firstScript)).toEqual(['0', '2'])
  })

  test('into a DO block', () => {
    const block = `do $x$ declare a int := ${READ(1)}; begin assert a = ${READ(1)}; end $x$`
    expect(outcomes([[block], [bump(1)]], firstScript)).toEqual(['DO', 'P0004'])
  })

  test('between the locks of a function', () => {
    expect(outcomes([['select move(1, 2)'], ['select move(2, 1)']])).toEqual(['0 | 0', '0 | 40P01', '40P01 | 0'])
  })

  test('between a deferred trigger and its commit', () => {
    const book = ['insert into bookings values (1)']
    expect(outcomes([book, book])).toEqual(['1 | 1', '1 | P0001', 'P0001 | 1'])
  })

  test('after a commit in a procedure, which properties see too', () => {
    expect(watchedRows('call in_two()')).toEqual(['00', '10', '11'])
  })
})

test('a function with preemption points computes what it did without them', async () => {
  expect(outcomes([['select awkward()']])).toEqual(['13'])
  expect(await notesOf('select awkward()')).not.toContain('ran awkward()')
})

test('a result names the functions and statements that it did not divide', async () => {
  const notes = await notesOf('select long_loop()', 'update t set n = 1', `do 'begin null; end'`)
  expect(notes).toContain('later races in long_loop were not explored')
  expect(notes).toContain('locked all rows of "update t set n = 1" in one step')
  expect(notes).toContain('ran a DO block without interruption')
  expect(notes).toContain('calls latest() only through an operator')
})

test('a result says that the idle timeout of the database never fires', async ({ skip }) => {
  skip(majorVersion() < 14, 'needs PostgreSQL 14')
  const idle = postgres({ setup: "alter database faultline set idle_session_timeout = '1h'" })
  expect(await notesOn(idle, ['select 1'])).toContain('never ends a session for being idle')
})

test('a result names a compiled function that may be random, also in a default', async () => {
  const setup = "create extension pgcrypto; create table secrets (text bytea default pgp_sym_encrypt('a', 'b'))"
  const server = postgres({ setup })
  expect(await notesOn(server, ['insert into secrets default values'])).toContain(
    'declares pgp_sym_encrypt(), in the definition of secrets, as volatile',
  )
  expect(
    await notesOn(server, ["select gen_random_bytes(2), digest('a', 'md5'), random(), pg_try_advisory_lock(1)"]),
  ).not.toContain('as volatile')
})

test('a result names what may be random in setup and in watch', async () => {
  const setup =
    "create extension pgcrypto; select gen_salt('md5'); create table sample as select relname from pg_class tablesample system (1)"
  const notes = await notesOn(postgres({ setup, watch: { size: "select length(pgp_sym_encrypt('a', 'b'))" } }), [
    'select 1',
  ])
  for (const name of ['gen_salt()', 'tablesample', 'pgp_sym_encrypt()'])
    expect(notes).toContain(`declares ${name} as volatile`)
})

test('a limit on connections is refused by name', () => {
  const limited = scriptSimulation(postgres({ setup: 'create role app connection limit 1' }))
  const config = { scripts: [['select 1'], ['select 2']], connection: { user: 'app' } }
  expect(() => scriptViews(limited, config)).toThrow('a limit on connections is not supported')
})

test('a result names the statements of a function that may make several queries', async () => {
  const notes = await notesOf('select compound()', 'select pg_try_advisory_xact_lock(1) from t')
  const starts = [...notes.matchAll(/ran "(\S+ \S+).*?" in compound in one step/g)].map(([, start]) => start)
  expect(starts.sort()).toEqual(['do $d$', "execute 'select", "execute 'select", 'execute q', 'for i', 'when (select'])
  expect(notes).toContain('took the snapshot and the advisory lock of "select pg_try_advisory_xact_lock(1) from t"')
})

test('a result says when a procedure took its snapshot right after its commit', async () => {
  const note = 'took the next snapshot of in_two right after its COMMIT'
  expect(await notesOf("set default_transaction_isolation = 'repeatable read'", 'call in_two()')).toContain(note)
  expect(await notesOf('call in_two()')).not.toContain(note)
})

test('a random value leaves lastval() as it is', () => {
  expect(outcomes([["select nextval('tickets'), random()", 'select lastval()']])).toEqual(['70'])
})

test.each(['fresh', 'pg_temp.fresh'])('the procedure %s, which the program creates, is divided too', (name) => {
  const body = 'begin update t set n = 1 where id = 1; commit; update t set n = 1 where id = 2; end'
  expect(watchedRows(`create procedure ${name}() language plpgsql as $$ ${body} $$`, `call ${name}()`)).toEqual([
    '00',
    '10',
    '11',
  ])
})

describe('a lock timeout', () => {
  test.each([
    ["of a function's SET clause", ['select impatient()'], {}],
    ['that a function sets', [`select hurry(); ${bump(1)}`], {}],
    ['that a rollback restores', ['begin; set lock_timeout = 0; rollback', bump(1)], { lock_timeout: 1000 }],
    [
      'that a savepoint restores',
      [`begin; savepoint a; set local lock_timeout = 0; rollback to a; ${bump(1)}; commit`],
      { lock_timeout: 1000 },
    ],
  ])('%s can end a wait', (_, script, connection) => {
    expect(outcomes([script, [bump(1)]], firstScript, connection)).toContain('55P03')
  })

  test('that was rolled back ends no wait', () => {
    expect(outcomes([["begin; set lock_timeout = '1s'; rollback", bump(1)], [bump(1)]], firstScript)).toEqual(['1'])
  })
})

describe('a session', () => {
  test.each([
    ['a statement', `begin; set local app.tenant = '7'; commit`, 'app.tenant'],
    ['a function', 'select enter()', 'app.user'],
  ])('keeps a custom setting defined that %s has set for one transaction', (_, sql, name) => {
    const isMissing = `select current_setting('${name}', true) is null`
    expect(outcomes([[isMissing, sql, isMissing]], ({ results }) => `${results[0]![0]} ${results[0]![2]}`)).toEqual([
      'true false',
    ])
  })

  test('that listens gets a notification once, whether it comes before or after its BEGIN', { tags: ['long'] }, () => {
    const read = `select ${READ(1)}`
    const listener = [`listen c; commit; ${read}`, 'begin', 'commit', read, { received: true as const }]
    // The transaction that stays open keeps the states from merging by their contents.
    const notifier = [`begin; ${bump(1)}; notify c, 'x'`, 'commit and chain']
    const seen = outcomes([listener, notifier], ({ results }) => results[0]!.join(' '))
    expect(seen.filter((text) => /0 BEGIN COMMIT 1/.test(text))).toEqual(['LISTEN/COMMIT/0 BEGIN COMMIT 1 x'])
  })

  test('recognises its own notifications by the process id', () => {
    expect(outcomes([['listen c', "notify c, 'x'", { received: true }]])).toEqual(['own x'])
  })
})

describe('pg_sleep', () => {
  test('lets others run, and moves the clock', () => {
    const script = ['select now()', 'select pg_sleep(60)', `select to_char(now(), 'MI:SS')`]
    expect(outcomes([script])).toEqual(['01:00'])
    const block = `do $$ begin while ${READ(1)} = 0 loop perform pg_sleep_for('1 s'); end loop; end $$`
    const polling = scriptSimulation(db, { bounds: { timeout: 1 } })
    expect(scriptOutcomes(polling, { scripts: [[block], [bump(1)]] }, lastResults)).toEqual(['DO | 1'])
  })

  test('ends at a shorter statement_timeout', () => {
    const script = ['select pg_sleep(1)', 'select pg_sleep(3)']
    expect(outcomes([script], ({ results }) => results.join(), { statement_timeout: 2000 })).toEqual([',57014'])
  })
})

test('clock_timestamp() advances within a transaction', () => {
  expect(outcomes([['begin', 'select 1', 'select clock_timestamp() > now()']])).toEqual(['true'])
})

describe('ids', () => {
  test('xmin tells whether a row was written since it was read', () => {
    const script = [`select set_config('a.version', t.xmin::text, false) from t where id = 1`]
    const update = `update t set n = 7 where id = 1 and xmin = current_setting('a.version')::xid`
    const show = (outcome: ScriptOutcome) => `${firstScript(outcome)} ${outcome.data.t![0]!.n}`
    expect(outcomes([[...script, update], ['update t set n = n where id = 1']], show)).toEqual(['0 0', '1 7'])
  })

  test('a snapshot tells which transactions have ended', () => {
    const writer = ['begin; insert into seats select pg_current_xact_id()::text::int', 'commit']
    const reader = ['select count(*), bool_and(n < pg_snapshot_xmin(pg_current_snapshot())::text::int) from seats']
    expect(outcomes([reader, writer, ['select txid_current() > 0']], firstScript)).toEqual(['0:', '1:false', '1:true'])
  })

  test('each connection has its own process id', () => {
    const [only, ...others] = outcomes([['select pg_backend_pid()'], ['select pg_catalog.pg_backend_pid ()']])
    expect([new Set(only!.split(' | ').map(Number)).size, others]).toEqual([2, []])
  })
})
