/** Reads the tables, sequences and definitions of the database. */
import { type Backend, SqlError } from './backend.js'
import { type SchemaDefinition, SchemaFeatures } from './features.js'
import { OWN_SCHEMA } from './instrumentation.js'
import { hasPreemptions, instrumentPlpgsql, instrumentSql } from './routines.js'

export interface SchemaTable {
  readonly oid: number
  /** Qualified and quoted. */
  readonly name: string
  /** The columns that `INSERT` can set, quoted. */
  readonly columns: string
}

export interface DatabaseSchema {
  /** The relations that store rows: ordinary tables and leaf partitions. */
  readonly tables: readonly SchemaTable[]
  readonly sequences: readonly string[]
  /** Whether sessions hold state that others cannot read: temporary objects, or cached values of sequences. */
  readonly isOpaque: boolean
  readonly hasRowSecurity: boolean
  readonly features: SchemaFeatures
  /** The names of the functions that may read or write. */
  readonly callees: ReadonlySet<string>
  /** Functions that are called implicitly, by an operator, a cast or a domain constraint. */
  readonly implicitCallees: readonly string[]
}

const NAME = `format('%I.%I', n.nspname, c.relname)`
const RELATIONS = 'pg_class c join pg_namespace n on n.oid = c.relnamespace'
const IS_USERS = `n.nspname !~ '^(pg_|information_schema$|${OWN_SCHEMA}$)'`

/** What holds rows, as a program names it: a partitioned table in place of its partitions. */
export const STORED_RELATIONS_QUERY = `select c.oid, ${NAME}, case c.relkind when 'r' then 'only' else '' end
  from ${RELATIONS} where c.relkind in ('r', 'p', 'm') and not c.relispartition and c.relispopulated and ${IS_USERS} order by 2`

export const TABLES_QUERY = `select c.oid, ${NAME},
    (select string_agg(quote_ident(attname), ',' order by attnum) from pg_attribute
     where attrelid = c.oid and attnum > 0 and not attisdropped and attgenerated = ''),
    (select string_agg(attname, ',' order by attnum) from pg_attribute join pg_index on indrelid = attrelid
     where attrelid = c.oid and indisunique and indpred is null and indexprs is null and attnum = any(indkey)
     group by indexrelid, indisprimary order by indisprimary desc, indexrelid limit 1)
  from ${RELATIONS} where c.relkind = 'r' and ${IS_USERS} order by 2`

/** The objects that `initdb` creates have lower ids. */
const FIRST_USER_OID = 16_384

const SYNTAX_ERROR = '42601'

const ROUTINES = `pg_proc p join pg_namespace n on n.oid = pronamespace join pg_language l on l.oid = prolang
  where p.oid >= ${FIRST_USER_OID} and (${IS_USERS} or n.nspname ~ '^pg_temp_') and lanname not in ('c', 'internal')`

/** A function that is not volatile has one snapshot, and takes no row locks. A deferred trigger runs in the commit. */
const ROUTINES_QUERY = `select p.oid, lower(proname), lanname, prosrc, provolatile = 'v',
    prokind = 'p' or exists (select from pg_trigger where tgfoid = p.oid and tgdeferrable),
    case when prosrc = '' then pg_get_functiondef(p.oid) ~* ';.*;|[[:<:]](from|insert|update)[[:>:]]' end
  from ${ROUTINES} and provolatile <> 'i' order by 1`

const IMPLICIT_CALLEES_QUERY = `select distinct proname from ${ROUTINES} and provolatile <> 'i' and p.oid in (
    select oprcode::oid from pg_operator where oid >= ${FIRST_USER_OID}
    union all select castfunc from pg_cast
    union all select refobjid from pg_constraint c join pg_depend on classid = c.tableoid and objid = c.oid where contypid <> 0
  ) order by 1`

/** Compiled functions that are volatile, apart from those that are known to be repeatable or that Faultline replaces. */
const VARYING_QUERY = `select distinct lower(proname) from pg_proc p join pg_language l on l.oid = prolang
  where provolatile = 'v' and lanname in ('c', 'internal') and proname ~ '^\\w+$'
    and prorettype not in ('trigger'::regtype, 'void'::regtype) and 'internal'::regtype <> all (proargtypes)
    and proname !~ '^(original_|binary_upgrade_|pg_try_advisory_|pg_advisory_|pg_partition_|ts_|query_to_|cursor_to_)'
    and proname !~ '^((next|curr|last|set)val|set_config|clock_timestamp|timeofday|current_query|pg_is_in_recovery|pg_sequence_last_value)$'
  order by 1`

const DEFINITIONS_QUERY = `
  select proname, coalesce(nullif(prosrc, ''), pg_get_functiondef(p.oid)) || ' ' || coalesce(pg_get_expr(proargdefaults, 0), ''), 'body'
    from ${ROUTINES}
  union all select proname, 'set ' || unnest(proconfig), 'setting' from ${ROUTINES}
  union all select relname, text, 'other' from ${RELATIONS} join (
    select adrelid, pg_get_expr(adbin, adrelid) from pg_attrdef
    union all select conrelid, pg_get_constraintdef(oid) from pg_constraint where contype = 'c'
    union all select tgrelid, pg_get_triggerdef(oid) from pg_trigger where not tgisinternal
    union all select ev_class, pg_get_ruledef(oid) from pg_rewrite where oid >= ${FIRST_USER_OID}
    union all select polrelid, concat(pg_get_expr(polqual, polrelid), ' ', pg_get_expr(polwithcheck, polrelid)) from pg_policy
    union all select attrelid, typdefault from pg_attribute join pg_type t on t.oid = atttypid
      where typdefault is not null and attrelid >= ${FIRST_USER_OID}
    union all select inhparent, inhrelid::regclass::text from pg_inherits
    union all select confrelid, conrelid::regclass::text from pg_constraint
      where contype = 'f' and (confdeltype not in ('a', 'r') or confupdtype not in ('a', 'r'))
    union all select ftrelid, 'create foreign table' from pg_foreign_table
  ) as definitions (owner, text) on owner = c.oid where ${IS_USERS}
  order by 1, 2`

const OPAQUE_QUERY = `select exists (select from pg_sequence where seqcache > 1)
  or exists (select from pg_depend d join pg_namespace n on n.oid = refobjid
             where refclassid = 'pg_namespace'::regclass and nspname ~ '^pg_temp_')`

const HAS_ROW_SECURITY = 'exists (select from pg_class where relrowsecurity)'

/** Changes the catalog itself, which keeps the function's attributes and fires no event trigger. */
async function replaceBody(monitor: Backend, oid: string, body: string): Promise<void> {
  await monitor.run(`update pg_proc set prosrc = ${quoteLiteral(body)} where oid = ${oid}`)
}

/** Other errors say only that a type is not on the monitor's search path. */
const hasValidSyntax = (monitor: Backend, oid: string): Promise<boolean> =>
  monitor.run(`select plpgsql_validator(${oid})`).then(
    () => true,
    (error) => error instanceof SqlError && error.fields.C !== SYNTAX_ERROR,
  )

/** Adds preemption points to the routines that lack them. `undivided` are those that cannot have any. */
async function instrumentRoutines(monitor: Backend): Promise<{ callees: Set<string>; undivided: Set<string> }> {
  const routines = (await monitor.run(ROUTINES_QUERY)) as [string, string, string, string, ...(string | null)[]][]
  const callees = new Set(routines.map(([, name]) => name))
  const undivided = new Set<string>()
  for (const [oid, name, language, body, isVolatile, precedesCommit, isParsedQuery] of routines) {
    if (isVolatile !== 't' || hasPreemptions(body)) continue
    const instrument = { plpgsql: instrumentPlpgsql, sql: instrumentSql }[language]
    if (instrument === undefined || isParsedQuery === 't') undivided.add(name)
    const changed = instrument?.({ name, body, precedesCommit: precedesCommit === 't' }, callees) ?? body
    if (changed === body) continue
    await replaceBody(monitor, oid, changed)
    if (language === 'sql' || (await hasValidSyntax(monitor, oid))) continue
    await replaceBody(monitor, oid, body)
    undivided.add(name)
  }
  return { callees, undivided }
}

/** Also instruments new routines. Must not be called while a transaction may hold exclusive locks. */
export async function readSchema(monitor: Backend): Promise<DatabaseSchema> {
  const tables = await monitor.run(TABLES_QUERY)
  const sequences = await monitor.run(
    `select ${NAME} from ${RELATIONS} where c.relkind = 'S' and ${IS_USERS} order by 1`,
  )
  const { callees, undivided } = await instrumentRoutines(monitor)
  const definitions = await monitor.run(DEFINITIONS_QUERY)
  const varying = await monitor.run(VARYING_QUERY)
  const implicitCallees = callees.size === 0 ? [] : await monitor.run(IMPLICIT_CALLEES_QUERY)
  const [isOpaque, hasRowSecurity] = (await monitor.run(`${OPAQUE_QUERY}, ${HAS_ROW_SECURITY}`))[0]!
  return {
    tables: tables.map(([oid, name, columns]) => ({ oid: Number(oid), name: name!, columns: columns ?? '' })),
    sequences: [`${OWN_SCHEMA}.draws`, ...sequences.map(([name]) => name!)],
    isOpaque: isOpaque === 't',
    hasRowSecurity: hasRowSecurity === 't',
    features: new SchemaFeatures(
      definitions.map(([name, text, kind]) => ({ name, text, kind }) as SchemaDefinition),
      undivided,
      varying.map(([name]) => name!),
    ),
    callees,
    implicitCallees: implicitCallees.map(([name]) => name!),
  }
}

export const quoteLiteral = (text: string): string => `E'${text.replace(/['\\]/g, '$&$&')}'`
