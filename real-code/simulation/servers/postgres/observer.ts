/** Reads the committed state of the database: the results of `watch`, the rows for traces, and all contents. */
import type { Json } from '../../../../kernel/index.js'
import { type ServerContents, type ServerRecords, ServerRefusal, type ServerTable } from '../driver.js'
import { ASSUMPTIONS } from './assumptions.js'
import { afterReady, resultRowsOf, SqlError, type TextRow } from './backend.js'
import type { Database } from './database.js'
import { OWN_SCHEMA } from './instrumentation.js'
import { replyUnlessBlocked } from './locks.js'
import { showSqlValue } from './replies.js'
import { type DatabaseSchema, STORED_RELATIONS_QUERY, TABLES_QUERY } from './schema.js'
import { type PostgresStatement, splitQuery } from './statements.js'
import { columnProblemOf } from './watch-columns.js'
import { parseExactly, parseWatchedRows } from './watch-values.js'
import { encodeQuery } from './wire.js'

const UNDEFINED_TABLE = '42P01'

export interface DatabaseDump {
  /** The rows of each table that differs from the start, in their physical order. */
  readonly rows: string
  /** The value of each sequence that differs from the start. */
  readonly sequences: Readonly<Record<string, string>>
  /** The advisory locks, by the process that holds them. */
  readonly locks: ReadonlyMap<number, string>
}

export class DatabaseObserver {
  private readonly queries: readonly (readonly [name: string, sql: string])[]
  private readonly statements: PostgresStatement[] = []
  private readonly isTransactional = new WeakMap<DatabaseSchema, boolean>()
  private initial: ReadonlyMap<string, string | null> | undefined

  constructor(
    private readonly database: Database,
    watch: Readonly<Record<string, string>>,
  ) {
    this.queries = Object.entries(watch).map(([name, text]) => {
      const statements = splitQuery(text)
      if (statements.length !== 1)
        throw new ServerRefusal(`expected watch.${name} to be one query, got ${statements.length}`)
      database.schema.features.expectWatchable(statements[0]!)
      this.statements.push(statements[0]!)
      return [name, `select coalesce(json_agg(watched.*), '[]') from (${statements[0]!.sql}\n) as watched;`]
    })
  }

  get queryCount(): number {
    return this.queries.length
  }

  /** Whether only a commit can change the results of `watch`. */
  get followsCommits(): boolean {
    const { schema } = this.database
    const reads = (statement: PostgresStatement) => schema.features.readsUncommitted(statement, schema.sequences)
    if (!this.isTransactional.has(schema)) this.isTransactional.set(schema, !this.statements.some(reads))
    return this.isTransactional.get(schema)!
  }

  /** Resolves with the queries that no exclusive lock keeps from running. */
  async watch(mayBlock: boolean, assumptions: Set<string>): Promise<Record<string, Json>> {
    const results: Record<string, Json> = {}
    for (const [name, sql] of this.queries) {
      const rows = await this.read(sql, mayBlock).catch((error) => {
        if (!(error instanceof SqlError)) throw error
        const advice =
          error.fields.C === UNDEFINED_TABLE ? '. A watched table must exist from the start, so create it in setup' : ''
        throw new ServerRefusal(`the query watch.${name} fails: ${error.message}${advice}`)
      })
      if (rows === undefined) continue
      const parsed = parseWatchedRows(rows[0]![0]!)
      results[name] = parsed.rows
      if (parsed.isRounded) assumptions.add(ASSUMPTIONS.rounded(name))
    }
    return results
  }

  /** Refuses the columns that a property would read wrongly without noticing. */
  async expectReadableColumns(): Promise<void> {
    for (const [i, { sql }] of this.statements.entries()) {
      const nullRow = `select watched.* from (select) as one left join (${sql}\n) as watched on false`
      const rows = await this.read(`select json_object_keys(row_to_json(t.*)) from (${nullRow}) as t;`, false)
      const problem = columnProblemOf(
        sql,
        rows!.map(([column]) => column!),
      )
      if (problem !== undefined) throw new ServerRefusal(`the query watch.${this.queries[i]![0]} ${problem}`)
    }
  }

  /** No transaction may be open. The first call defines the start. */
  async dump(): Promise<DatabaseDump> {
    const { monitor, schema } = this.database
    const names = [...schema.tables.map(({ name }) => name), ...schema.sequences]
    const values = [
      ...schema.tables.map(({ name }) => `(select string_agg(row(t.*)::text, '') from only ${name} as t)`),
      ...schema.sequences.map((name) => `(select last_value || ' ' || is_called from ${name})`),
    ]
    const rows = await monitor.query(`select null, unnest(array[${values}]) union all
      select pid, string_agg(lock, ',' order by lock) from pg_lock_status(), concat_ws(' ', classid, objid, objsubid, mode) as lock
      where locktype = 'advisory' and pid <> pg_backend_pid() group by pid`)
    const entries = rows.filter(([pid]) => pid === null).map(([, value], i) => [names[i]!, value ?? null] as const)
    this.initial ??= new Map(entries)
    const isChanged = ([name, value]: readonly [string, string | null]) => this.initial!.get(name) !== value
    return {
      rows: JSON.stringify(entries.slice(0, schema.tables.length).filter(isChanged)),
      sequences: Object.fromEntries(entries.slice(schema.tables.length).filter(isChanged)) as Record<string, string>,
      locks: new Map(rows.flatMap(([pid, locks]) => (pid === null ? [] : [[Number(pid), locks!] as const]))),
    }
  }

  /** The next transaction id and the `xmin` of each row, as programs see them. No transaction may be open. */
  async xids(): Promise<string> {
    const { monitor, schema } = this.database
    const writers = schema.tables.map(({ name }) => `array(select ${OWN_SCHEMA}.xmin(xmin) from only ${name})::text`)
    return String(await monitor.query(`select array[${['pg_current_snapshot()::text', ...writers]}]`))
  }

  /** Leaves out the tables that are locked exclusively. */
  async contents(): Promise<ServerContents> {
    const contents: Record<string, Record<string, string>> = {}
    for (const [, name, , uniqueKey] of await this.database.monitor.run(TABLES_QUERY)) {
      const columns = `(select json_agg(array[key, value]) from json_each_text(row_to_json(t.*)))`
      const rows = await this.read(`select ${columns} from only ${name} as t`, true)
      if (rows === undefined) continue
      const table: Record<string, string> = {}
      for (const [json] of rows) {
        const fields = JSON.parse(json ?? '[]') as [string, string | null][]
        const identifying = fields.filter(([column]) => uniqueKey?.split(',').includes(column) ?? true)
        let key = identifying.map(([column, value]) => `${column}: ${showSqlValue(value)}`).join(', ')
        // Equal rows, and keys that are abbreviated alike.
        while (key in table) key += ' '
        const others = fields.filter((field) => !identifying.includes(field))
        table[key] = others.map(([column, value]) => `${column}: ${showSqlValue(value)}`).join('\n')
      }
      contents[name!.replace(/^public\./, '')] = table
    }
    return contents
  }

  async records(): Promise<Omit<ServerRecords, 'leadMs'>> {
    const { monitor, schema } = this.database
    const tables: ServerTable[] = []
    for (const [, name, only] of await monitor.run(STORED_RELATIONS_QUERY)) {
      const result = await this.read(`select coalesce(json_agg(t.*), '[]') from ${only} ${name} as t`, true)
      tables.push({
        name: name!.replace(/^public\./, '').replaceAll('"', ''),
        ...(result && { rows: parseExactly(result[0]![0]!) as Json[] }),
      })
    }
    // The first sequence is Faultline's own.
    return { tables, keys: [], sequenceCount: schema.sequences.length - 1 }
  }

  private async read(sql: string, mayBlock: boolean): Promise<TextRow[] | undefined> {
    const { monitor, reader } = this.database
    reader.write(encodeQuery(sql))
    const frames = await replyUnlessBlocked(monitor, reader, afterReady(), mayBlock)
    if (frames !== undefined) return resultRowsOf(frames)
    reader.signal('SIGINT')
    await reader.receive(afterReady())
    return undefined
  }
}
