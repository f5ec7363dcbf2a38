/** What Faultline adds to the database: repeatable random values and ids, preemption points, and a counter of schema changes. */

/** Holds Faultline's own objects in the database. */
export const OWN_SCHEMA = 'faultline_internal'

/** A real timestamp loses its microseconds in a JavaScript Date. Whole milliseconds would hide the bugs that this causes. */
export const CLOCK_FRACTION_MICROSECONDS = 123

export const PREEMPT = `${OWN_SCHEMA}.preempt`
/** The SQLSTATE of the notice that announces a preemption point. */
export const PREEMPTION_STATE = 'FL002'
/** The first keys of advisory locks, whose second key is a process id. The gates use this one and the next. */
export const GATE_KEY = 0x464c_0000
export const BYPASS_KEY = GATE_KEY + 2

/** The real transaction id that programs see as `XID_START`. */
export const FIRST_XID = `${OWN_SCHEMA}.first_xid`
/** Above every real id, so that an id is never translated twice. */
const XID_START = 1_000_000_000
const FROZEN_XID = 2

/** A sequence, because its value survives a rollback and can be read and reset from outside. */
const DRAW = `${OWN_SCHEMA}.draw()`
/** From this count on, the draws are the inverses of those from 0 on. */
export const MIRRORED_DRAWS = 2 ** 40
export const DRAW_COUNT = `coalesce(pg_sequence_last_value('${OWN_SCHEMA}.draws'), 0)`
/** The count keeps those of one millisecond in order. */
const timedUuid = (time: string): string => `(lpad(to_hex(floor(extract(epoch from ${time}) * 1000)::int8), 12, '0')
  || '7' || lpad(to_hex(${DRAW_COUNT} % 4096), 3, '0') || '8' || left(${DRAW}, 15))::uuid`
const RANDOM_UUID = `overlay(overlay(${DRAW} placing '4' from 13) placing '8' from 17)::uuid`

/** Built-in functions are called by id, so a replacement needs a new one. */
export const replaceBuiltIn = (
  name: string,
  type: string,
  body: string,
  volatility = 'volatile',
  parameter = '',
): string => `
  alter function pg_catalog.${name}(${parameter.replace(/ default \d+/g, '')}) rename to original_${name};
  create function pg_catalog.${name}(${parameter}) returns ${type} language sql ${volatility} as $$ select ${body} $$;`

/** Seeded `random(min, max)`. Delegates to the built-in when min >= max, to preserve its error for an invalid range. */
const randomInRange = (type: string): string =>
  replaceBuiltIn(
    'random',
    type,
    `case when min < max then (select round(min + floor(random()::numeric * ((max::numeric - min) * unit + 1)) / unit, digits)
       from greatest(scale(min::numeric), scale(max::numeric)) as digits, power(10::numeric, digits) as unit)::${type}
     else original_random(min, max) end`,
    'strict',
    `min ${type}, max ${type}`,
  )

/** The Box-Muller transform. */
const RANDOM_NORMAL = 'mean + stddev * sqrt(-2 * ln(1 - random())) * cos(2 * pi() * random())'

const sinceVersion = (major: number, ...statements: string[]): string => `
  do $version$ begin
    if current_setting('server_version_num')::int >= ${major}0000 then ${statements.join('')}
    end if;
  end $version$;`

const translateIds = (name: string, type: string): string =>
  replaceBuiltIn(name, type, `${OWN_SCHEMA}.translate_xids(original_${name}()::text)::${type}`, 'stable')

/** Undoes the translation of `$1`. The id of an old snapshot may be a little below `XID_START`. */
const REAL_XID = `case when $1::text::int8 < ${XID_START / 2} then $1
  else ($1::text::int8 - coalesce(${XID_START} - pg_sequence_last_value('${FIRST_XID}'), 0))::text::xid end`

/**
 * Real transaction ids keep growing across resets, so they would differ between replays. A program sees them count from
 * `XID_START` at their first use in a run. Older rows look frozen: their `xmin` is `FROZEN_XID`.
 */
const IDS = `
  create function ${OWN_SCHEMA}.translate_xids(ids text) returns text language sql stable as $$
    select string_agg(case when part[1] in (':', ',') then part[1]
      else (part[1]::int8 + coalesce(${XID_START} - pg_sequence_last_value('${FIRST_XID}'), 0))::text end, '' order by i)
    from regexp_matches(ids, '[0-9]+|.', 'g') with ordinality as parts (part, i) $$;
  create function ${OWN_SCHEMA}.xmin(id xid) returns xid language sql stable as $$
    select case when id::text::int8 >= ${XID_START} then id
      when id::text::int8 < pg_sequence_last_value('${FIRST_XID}') then '${FROZEN_XID}'
      else ${OWN_SCHEMA}.translate_xids(id::text)::xid end $$;
  create function ${OWN_SCHEMA}.xmin(anyelement) returns anyelement language sql immutable as 'select $1';
  ${replaceBuiltIn('age', 'int', `original_age(${REAL_XID})`, 'stable', 'xid')}
  create function pg_catalog.pg_backend_pid(int) returns int language sql stable as 'select $1';
  ${['txid_current', 'txid_current_if_assigned'].map((name) => translateIds(name, 'int8')).join('')}
  ${['pg_current_xact_id', 'pg_current_xact_id_if_assigned'].map((name) => translateIds(name, 'xid8')).join('')}
  ${translateIds('txid_current_snapshot', 'txid_snapshot')}
  ${translateIds('pg_current_snapshot', 'pg_snapshot')}`

/** The server's half of `gates.ts`. A process without gates, as in `setup`, never waits. */
const PREEMPTION = `
  create function ${OWN_SCHEMA}.is_held(key int) returns bool language sql as $$
    select case when pg_try_advisory_lock_shared(key, pg_backend_pid())
      then not pg_advisory_unlock_shared(key, pg_backend_pid()) else true end $$;
  create function ${OWN_SCHEMA}.await_gate(point text) returns void language plpgsql set lock_timeout = 0 as $$ begin
    for gate in ${GATE_KEY}..${GATE_KEY + 1} loop
      continue when not ${OWN_SCHEMA}.is_held(gate);
      raise info using errcode = '${PREEMPTION_STATE}', message = point, detail = current_setting('transaction_isolation');
      perform pg_advisory_lock_shared(gate, pg_backend_pid()), pg_advisory_unlock_shared(gate, pg_backend_pid());
      return;
    end loop;
  end $$;
  create function ${PREEMPT}(point text) returns bool language plpgsql as $$ begin
    if not ${OWN_SCHEMA}.is_held(${BYPASS_KEY}) then perform ${OWN_SCHEMA}.await_gate(point); end if;
    return false;
  end $$;
  ${replaceBuiltIn('pg_sleep', 'void', `${OWN_SCHEMA}.await_gate('sleep ' || least(greatest($1, 0), 1e9))`, 'strict', 'float8')}
  ${replaceBuiltIn('pg_sleep_for', 'void', 'pg_sleep(extract(epoch from $1))', 'strict', 'interval')}
  ${replaceBuiltIn('pg_sleep_until', 'void', 'pg_sleep_for($1 - clock_timestamp())', 'strict', 'timestamptz')}`

/** Runs before `setup`, so that defaults and views refer to the replacements. */
export const BEFORE_SETUP = `
  create schema ${OWN_SCHEMA};
  grant usage on schema ${OWN_SCHEMA} to public;
  create sequence ${OWN_SCHEMA}.draws;
  create sequence ${OWN_SCHEMA}.schema_changes;
  create sequence ${FIRST_XID};
  grant all on all sequences in schema ${OWN_SCHEMA} to public;
  create function ${DRAW} returns text language plpgsql as $$
  declare drawn int8;
  begin
    if current_setting('transaction_read_only')::bool then
      raise 'a random value in a read-only transaction' using errcode = 'FL001';
    end if;
    -- Unlike nextval, setval leaves the program's lastval() as it is.
    drawn := setval('${OWN_SCHEMA}.draws', ${DRAW_COUNT} + 1);
    if drawn < ${MIRRORED_DRAWS} then return md5(drawn::text); end if;
    return translate(md5((drawn - ${MIRRORED_DRAWS})::text), '0123456789abcdef', 'fedcba9876543210');
  end $$;
  ${replaceBuiltIn('gen_random_uuid', 'uuid', RANDOM_UUID)}
  ${replaceBuiltIn('random', 'float8', `('x' || left(${DRAW}, 13))::bit(52)::int8::float8 / 2::float8 ^ 52`)}
  ${sinceVersion(16, replaceBuiltIn('random_normal', 'float8', RANDOM_NORMAL, 'strict', 'mean float8 default 0, stddev float8 default 1'))}
  ${sinceVersion(17, ...['int4', 'int8', 'numeric'].map(randomInRange))}
  ${sinceVersion(
    18,
    replaceBuiltIn('uuidv4', 'uuid', RANDOM_UUID),
    replaceBuiltIn('uuidv7', 'uuid', timedUuid('clock_timestamp()')),
    replaceBuiltIn('uuidv7', 'uuid', timedUuid('clock_timestamp() + shift'), 'strict', 'shift interval'),
  )}
  ${IDS}
  ${PREEMPTION}

  create function ${OWN_SCHEMA}.seed_extensions() returns void language plpgsql as $$
  declare f record;
  begin
    for f in select p.oid::regproc as name, proname from pg_proc p join pg_language l on l.oid = prolang
      where lanname = 'c' and proname in ('uuid_generate_v4', 'gen_random_uuid', 'gen_random_bytes')
    loop
      execute format('create or replace function %s%s language sql as %L', f.name,
        case f.proname when 'gen_random_bytes' then '(int) returns bytea' else '() returns uuid' end,
        case f.proname when 'gen_random_bytes'
          then 'select decode(left(string_agg(${DRAW}, ''''), 2 * $1), ''hex'') from generate_series(0, $1 / 16)'
          else 'select pg_catalog.gen_random_uuid()' end);
    end loop;
  end $$;

  create function ${OWN_SCHEMA}.note_schema_change() returns event_trigger language plpgsql security definer as $$ begin
    if tg_event = 'sql_drop' or exists (select from pg_event_trigger_ddl_commands()) then
      perform setval('${OWN_SCHEMA}.schema_changes', last_value + 1) from ${OWN_SCHEMA}.schema_changes;
    end if;
    if tg_tag = 'CREATE EXTENSION' then perform ${OWN_SCHEMA}.seed_extensions(); end if;
  end $$;
  create event trigger faultline_changed on ddl_command_end execute function ${OWN_SCHEMA}.note_schema_change();
  create event trigger faultline_dropped on sql_drop execute function ${OWN_SCHEMA}.note_schema_change();
  alter event trigger faultline_changed enable always;
  alter event trigger faultline_dropped enable always;

  create function ${OWN_SCHEMA}.sequence_values(names text[]) returns text language plpgsql security definer as $$
  declare name text; result text := '';
  begin
    foreach name in array names || array[null] loop
      begin
        result := result || case when name is null then lastval() else currval(name) end || ',';
      exception when object_not_in_prerequisite_state then result := result || ',';
      end;
    end loop;
    return result;
  end $$;`

/** The SQLSTATE with which the instrumentation refuses something. Its message names the feature. */
export const REFUSAL_STATE = 'FL001'
export const SCHEMA_CHANGES = `${OWN_SCHEMA}.schema_changes`
