/**
 * Restores the rows and sequences that `setup` left, or those of a checkpoint. Tables are truncated and filled again, since `DELETE` would leave
 * dead rows, which affect the order of later rows and the planner.
 */
import type { Backend } from './backend.js'
import { OWN_SCHEMA, SCHEMA_CHANGES } from './instrumentation.js'
import { type DatabaseSchema, quoteLiteral, type SchemaTable } from './schema.js'

interface SavedTable extends SchemaTable {
  readonly rowCount: number
  /** The table in Faultline's schema that holds its rows, unless it has none. */
  readonly copy: string
}

const COMPLETED_TRANSACTIONS = 'pg_snapshot_xmax(original_pg_current_snapshot())'
/** Pairs of a table and one that must be truncated with it. */
const DEPENDENTS_QUERY = `select confrelid, conrelid from pg_constraint where contype = 'f'
  union select inhparent, inhrelid from pg_inherits`

export class Baseline {
  /** The non-empty tables that were ever restored. They are restored at every reset, since a failed write is not detectable. */
  private readonly written = new Set<number>()
  /** Tells whether any transaction has written since the last restoration. */
  private horizon: string | undefined
  private statusQuery = ''
  private tables: SavedTable[] = []
  private dependents: (readonly [number, number, string])[] = []
  private sequenceValues = ''
  /** The value of the counter of schema changes at the capture. */
  schemaChanges = ''

  /** Copies the current rows into Faultline's schema, and restores them once, so that the first run is like the others. */
  static async capture(backend: Backend, { tables, sequences }: DatabaseSchema, prefix = 'rows'): Promise<Baseline> {
    const baseline = new Baseline()
    baseline.schemaChanges = (await backend.run(`select last_value from ${SCHEMA_CHANGES}`))[0]![0]!
    for (const table of tables) {
      const rowCount = Number((await backend.run(`select count(*) from only ${table.name}`))[0]![0])
      const copy = `${OWN_SCHEMA}.${prefix}_${table.oid}`
      if (rowCount > 0) await backend.run(`create table ${copy} as select ${table.columns} from only ${table.name}`)
      baseline.tables.push({ ...table, rowCount, copy })
    }
    const pairs = await backend.run(`select a, b, b::regclass from (${DEPENDENTS_QUERY}) as pairs (a, b)
      join pg_class on oid = b where relkind in ('r', 'p')`)
    baseline.dependents = pairs.map(([table, dependent, name]) => [Number(table), Number(dependent), name!])
    const values = await backend.run(sequences.map((name) => `select last_value, is_called from ${name}`).join(';'))
    const calls = values.map(
      ([value, isCalled], i) => `(${quoteLiteral(sequences[i]!)}::regclass, ${value}::int8, ${isCalled === 't'})`,
    )
    baseline.sequenceValues = `select count(setval(name, value, called)) from (values ${calls}) as saved (name, value, called)`
    const [[writer]] = (await backend.run(
      `${baseline.refill(baseline.tables)} select xid(original_pg_current_xact_id())`,
    )) as [[string]]
    baseline.written.clear()
    const checks = baseline.tables.map(({ oid, name, rowCount }) =>
      rowCount === 0
        ? `pg_relation_size(${oid}) > 0`
        : `(select count(*) <> ${rowCount} or bool_or(not xmin = '${writer}') from only ${name})`,
    )
    baseline.statusQuery = `select array_to_string(array[${checks}]::bool[], '')`
    // Creating these copies must not count as a schema change by the program.
    await backend.run(`select setval('${SCHEMA_CHANGES}', ${baseline.schemaChanges})`)
    return baseline
  }

  /** Resolves with false if the schema has changed, so that the database must be copied again. */
  async restore(monitor: Backend): Promise<boolean> {
    const [status] = await monitor.query(`select last_value, ${COMPLETED_TRANSACTIONS} from ${SCHEMA_CHANGES}`)
    if (status![0] !== this.schemaChanges) return false
    const flags = status![1] === this.horizon ? undefined : (await monitor.query(this.statusQuery))[0]![0]!
    const changed = this.tables.filter(
      ({ oid }, i) => flags !== undefined && (flags[i] === 't' || this.written.has(oid)),
    )
    const refill = `begin; ${this.refill(changed)} ${this.sequenceValues}; commit`
    this.horizon = (await monitor.run(`${refill}; select ${COMPLETED_TRANSACTIONS}`)).at(-1)![0]!
    return true
  }

  private refill(changed: readonly SavedTable[]): string {
    if (changed.length === 0) return ''
    const names = new Map(changed.map(({ oid, name }) => [oid, name]))
    for (const oid of names.keys())
      for (const [table, dependent, name] of this.dependents) if (table === oid) names.set(dependent, name)
    const filled = this.tables.filter(({ oid, rowCount }) => names.has(oid) && rowCount > 0)
    for (const { oid } of filled) this.written.add(oid)
    const inserts = filled.map(
      (table) => `insert into ${table.name} (${table.columns}) overriding system value table ${table.copy};`,
    )
    return `truncate ${[...names.values()]}; ${inserts.join('')}`
  }
}
