/**
 * Makes `pg_locks` and `pg_stat_activity` show what the program would see on a server of its own, and the same in every
 * replay. The real views also list Faultline's connections and gates. Their ids, ports, times and order of rows belong to
 * real processes, which serve many runs and Faultline's own queries.
 *
 * The monitor publishes each fact about a session as an advisory lock. Unlike a row, a lock is visible at once in every
 * transaction, whatever its snapshot. Its key has 40 bits for the value, 2 for the index in `FACTS`, and 22 for the real
 * process id. The sign is inverted, which keeps it far from the keys that people choose.
 */
import { SERVER_EPOCH_MS } from '../driver.js'
import type { Backend } from './backend.js'
import { BYPASS_KEY, CLOCK_FRACTION_MICROSECONDS, GATE_KEY, OWN_SCHEMA, replaceBuiltIn } from './instrumentation.js'
import { processIdOf } from './rewrite.js'
import type { SessionTime, SessionTimes } from './session-times.js'

/** `identity` is twice the simulated process id, plus 1 during a request. */
const FACTS = ['identity', 'backend_start', 'query_start', 'state_change'] as const
type Fact = (typeof FACTS)[number]

/** The locks of `gates.ts`. Only the monitor holds them exclusively. */
const IS_GATE = `locktype = 'advisory' and objsubid = 2 and classid between ${GATE_KEY} and ${BYPASS_KEY}`

const factOf = (name: Fact): string => `max(value) filter (where fact = ${FACTS.indexOf(name)})`
const timeOf = (name: Fact): string =>
  `to_timestamp(${SERVER_EPOCH_MS / 1000}) + (${factOf(name)} * 1000 + ${CLOCK_FRACTION_MICROSECONDS}) * interval '1 microsecond'`

const SESSIONS = `
  create view ${OWN_SCHEMA}.sessions as
    select real_pid, (${factOf('identity')} / 2)::int as simulated_pid, ${factOf('identity')} % 2 = 1 as is_busy,
      ${timeOf('backend_start')} as connected_at, ${timeOf('query_start')} as requested_at, ${timeOf('state_change')} as changed_at,
      (select locktype from pg_lock_status() where pid = real_pid and not granted and not (${IS_GATE})) as awaited_lock
    from (
      select (objid::int8 & ${2 ** 22 - 1})::int as real_pid, (objid::int8 >> 22) & 3 as fact,
        ((classid::int8 # ${2 ** 31}) << 8) + (objid::int8 >> 24) as value
      from pg_lock_status() where locktype = 'advisory' and objsubid = 1
        and pid in (select pid from pg_lock_status() where ${IS_GATE} and mode = 'ExclusiveLock')
    ) as facts group by real_pid;`

const SNAPSHOT = `${OWN_SCHEMA}.snapshot`

/** A transaction keeps seeing the activity that it first read, so it must keep the sessions of that moment too. */
const SESSIONS_SNAPSHOT = `
  create view ${SNAPSHOT} as select * from json_populate_recordset(null::${OWN_SCHEMA}.sessions, coalesce(
    nullif(current_setting('${SNAPSHOT}', true), ''),
    set_config('${SNAPSHOT}', (select coalesce(json_agg(sessions), '[]')::text from ${OWN_SCHEMA}.sessions), true))::json);
  ${replaceBuiltIn('pg_stat_clear_snapshot', 'void', `set_config('${SNAPSHOT}', '', true); select original_pg_stat_clear_snapshot()`)}`

interface ViewReplacement {
  readonly sessions: string
  /** The expressions that replace columns. A column that the server's version lacks is ignored. */
  readonly columns: Readonly<Record<string, string>>
  /** The clauses after `FROM`. `%2$L` stands for the ids of Faultline's own relations. */
  readonly clauses: string
}

/** Until a session is published, as in `setup`, the view is as the server has it. */
const replaceView = (name: string, { sessions, columns, clauses }: ViewReplacement): string => `
  do $replace$ begin
    execute format('create view ${OWN_SCHEMA}.${name} as %s', pg_get_viewdef('pg_catalog.${name}'));
    execute format($view$
      create or replace view pg_catalog.${name} as
      (select %1$s from ${OWN_SCHEMA}.${name} as original join ${sessions} on real_pid = pid ${clauses})
      union all select * from ${OWN_SCHEMA}.${name} where not exists (select from ${OWN_SCHEMA}.sessions) $view$,
      (select string_agg(format('(%s)::%s as %I',
         coalesce($json$${JSON.stringify(columns)}$json$::json ->> attname::text, quote_ident(attname)), atttypid::regtype, attname),
         ',' order by attnum)
       from pg_attribute where attrelid = 'pg_catalog.${name}'::regclass),
      array(select oid from pg_class where relnamespace = '${OWN_SCHEMA}'::regnamespace));
  end $replace$;`

const translated = (xid: string): string => `${OWN_SCHEMA}.translate_xids(${xid}::text)`

const LOCKS: ViewReplacement = {
  sessions: `${OWN_SCHEMA}.sessions`,
  columns: {
    pid: 'simulated_pid',
    virtualtransaction: `simulated_pid || case when virtualtransaction like '%/0' then '/0' else '/1' end`,
    // Another session may wait for the transaction, so the id is that of the holder.
    virtualxid: `max(simulated_pid) filter (where virtualxid = virtualtransaction) over (partition by virtualxid) || '/1'`,
    transactionid: translated('transactionid'),
    fastpath: 'false',
    waitstart: 'null',
  },
  clauses: `where not (${IS_GATE}) and coalesce(relation <> all (%2$L), true)
    order by simulated_pid, locktype, relation, page, tuple, original.transactionid::text::int8, classid, objid, objsubid, mode`,
}

/** The server hides most columns of another user's session, among them `state`. */
const ifVisible = (value: string): string => `case when state is not null then ${value} end`
const ifWaiting = (forLock: string, forClient: string): string =>
  ifVisible(
    `case when awaited_lock is not null then ${forLock} when state <> 'active' and not is_busy then ${forClient} end`,
  )

const activityOf = (times: readonly SessionTime[]): ViewReplacement => ({
  sessions: SNAPSHOT,
  columns: {
    pid: 'simulated_pid',
    client_port: ifVisible('32768 + simulated_pid % 28000'),
    backend_start: ifVisible('connected_at'),
    xact_start: times.includes('xact_start') ? 'xact_start' : 'null',
    query_start: ifVisible('requested_at'),
    state_change: ifVisible('changed_at'),
    wait_event_type: ifWaiting("'Lock'", "'Client'"),
    wait_event: ifWaiting('awaited_lock', "'ClientRead'"),
    // A request reaches the server in pieces, between which its process is idle.
    state: ifVisible(`case when is_busy then 'active' else state end`),
    backend_xid: translated('backend_xid'),
    backend_xmin: translated('backend_xmin'),
    query_id: 'null',
    // Faultline sends its own queries to idle sessions.
    query: `case when state = 'idle' then '' else query end`,
  },
  clauses: 'order by simulated_pid',
})

/** Runs before `setup`. `times` are the columns of that kind that are kept. */
export const sessionViewsSql = (times: readonly SessionTime[]): string =>
  SESSIONS + SESSIONS_SNAPSHOT + replaceView('pg_stat_activity', activityOf(times)) + replaceView('pg_locks', LOCKS)

interface PublishedSession {
  readonly name: string
  readonly backend: Backend
  readonly isBusy: boolean
  readonly times: SessionTimes
}

function keysOf({ name, backend, times }: PublishedSession, isBusy: boolean): bigint[] {
  const values = { ...times, identity: 2 * processIdOf(name) + Number(isBusy) }
  return FACTS.flatMap((fact, index) => {
    const value = values[fact]
    if (value === undefined) return []
    return (BigInt(Math.floor(value)) << 24n) + BigInt(index * 2 ** 22 + backend.pid) - 2n ** 63n
  })
}

export class PublishedSessions {
  private keys: readonly bigint[] = []

  constructor(private readonly monitor: Backend) {}

  /** Makes the views show exactly these sessions. The server knows that `running` is busy, which saves an update. */
  async update(sessions: readonly PublishedSession[], running: PublishedSession): Promise<void> {
    const keys = sessions.flatMap((session) => keysOf(session, session.isBusy && session !== running))
    const calls = [
      ...this.keys.filter((key) => !keys.includes(key)).map((key) => `pg_advisory_unlock(${key})`),
      ...keys.filter((key) => !this.keys.includes(key)).map((key) => `pg_advisory_lock(${key})`),
    ]
    if (calls.length > 0) await this.monitor.run(`select ${calls.join(', ')}`)
    this.keys = keys
  }
}
