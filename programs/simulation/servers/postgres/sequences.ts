/** Finds out where the values of sequences go. */
import { SEQUENCE_RANGES } from '../driver.js'
import type { Database } from './database.js'
import { OWN_SCHEMA } from './instrumentation.js'
import { quoteLiteral } from './schema.js'

/** The table's id, the column and the sequence, for defaults, identities and the foreign keys to either. */
export const ID_COLUMNS_QUERY = `with drawn (owner, number, sequence) as (
    select adrelid, adnum::int, refobjid from pg_attrdef a join pg_depend on classid = a.tableoid and objid = a.oid
      where refclassid = 'pg_class'::regclass
    union select refobjid, refobjsubid, objid from pg_depend where classid = 'pg_class'::regclass and deptype = 'i'
  ), held as (
    table drawn union select conrelid, conkey[array_position(confkey, number::int2)], sequence
      from pg_constraint join drawn on confrelid = owner where contype = 'f'
  )
  select owner, attname, format('%I.%I', nspname, relname) from held
    join pg_attribute on attrelid = owner and attnum = number
    join pg_class s on s.oid = sequence and relkind = 'S' join pg_namespace n on n.oid = relnamespace
  order by 2, 3`

/** Leaves out a sequence whose bounds exclude its range. */
export async function offsetSequences({ monitor, schema }: Database): Promise<void> {
  const { start, size } = SEQUENCE_RANGES
  for (const [i, name] of schema.sequences.entries()) {
    const first = start + i * size
    if (name.startsWith(`${OWN_SCHEMA}.`)) continue
    await monitor.run(`select setval(seqrelid, ${first}) from pg_sequence
      where seqrelid = ${quoteLiteral(name)}::regclass and seqmin <= ${first} and seqmax >= ${first + size}`)
  }
}
