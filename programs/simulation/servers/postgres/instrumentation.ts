/** What Faultline adds to the database: seeded random functions, and a counter of schema changes. */
import { OWN_SCHEMA } from './schema.js'

/** A sequence, because its value survives a rollback and can be read and reset from outside. */
const DRAW = `${OWN_SCHEMA}.draw()`
const RANDOM_UUID = `overlay(overlay(${DRAW} placing '4' from 13) placing '8' from 17)::uuid`

/** Built-in functions are called by id, so a replacement needs a new one. */
const replaceBuiltIn = (name: string, type: string, body: string): string => `
  alter function pg_catalog.${name}() rename to unseeded_${name};
  create function pg_catalog.${name}() returns ${type} language sql as $$ select ${body} $$;`

/** Runs before `setup`, so that defaults and views refer to the replacements. */
export const BEFORE_SETUP = `
  create schema ${OWN_SCHEMA};
  grant usage on schema ${OWN_SCHEMA} to public;
  create sequence ${OWN_SCHEMA}.draws;
  create sequence ${OWN_SCHEMA}.schema_changes;
  grant all on all sequences in schema ${OWN_SCHEMA} to public;
  create function ${DRAW} returns text language plpgsql as $$ begin
    if current_setting('transaction_read_only')::bool then
      raise 'a random value in a read-only transaction' using errcode = 'FL001';
    end if;
    return md5(nextval('${OWN_SCHEMA}.draws')::text);
  end $$;
  ${replaceBuiltIn('gen_random_uuid', 'uuid', RANDOM_UUID)}
  ${replaceBuiltIn('random', 'float8', `('x' || left(${DRAW}, 13))::bit(52)::int8::float8 / 2::float8 ^ 52`)}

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
