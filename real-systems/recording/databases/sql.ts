/**
 * The workloads as SQL transactions on one table with the columns `k` and `v`.
 *
 * Statements contain only generated integers and the generated namespace, so they need no parameters.
 */
import type { Value } from '../../../kernel/base/index.js'
import type { AdapterContext, ListStep, OperationOutcome, RecorderOperation, RowStep } from '../adapter.js'

export interface SqlResult {
  readonly rows: readonly Readonly<Record<string, unknown>>[]
  /** The number of rows that an UPDATE matched. */
  readonly changed: number
}

/** A connection and its dialect. */
export interface SqlSession {
  readonly table: string
  /** Starts a transaction at the chosen isolation level. */
  readonly begin: string
  /** Follows an INSERT, and is followed by the assignments for an existing row. */
  readonly onConflict: string
  query(sql: string): Promise<SqlResult>
  /** Whether the server reported that it rolled the transaction back for a conflict. The connection stays usable. */
  isConflict(error: unknown): boolean
}

class InsufficientFunds extends Error {}

export function tableStatements(table: string, { workload, balances }: AdapterContext, suffix = ''): string[] {
  const columns = workload === 'list-append' ? 'k bigint, v text' : 'k bigint, v bigint'
  const rows = Object.entries(balances).map(([account, balance]) => `(${account}, ${balance})`)
  return [
    `CREATE TABLE ${table} (${columns}, PRIMARY KEY (${workload === 'set' ? 'k, v' : 'k'}))${suffix}`,
    ...(rows.length === 0 ? [] : [`INSERT INTO ${table} VALUES ${rows.join(', ')}`]),
  ]
}

/** Nothing can commit before COMMIT is sent. After that, only a reported conflict proves that nothing did. */
export async function executeInTransaction(
  session: SqlSession,
  operation: RecorderOperation,
): Promise<OperationOutcome> {
  let value: Value
  try {
    await session.query(session.begin)
    value = await runStatements(session, operation)
  } catch (error) {
    const isRoutine = error instanceof InsufficientFunds || session.isConflict(error)
    // Closing the connection rolls back too, and lets the client find a new primary.
    return { type: 'fail', error, reconnect: !(isRoutine && (await rollBack(session))) }
  }
  try {
    await session.query('COMMIT')
  } catch (error) {
    return { type: session.isConflict(error) ? 'fail' : 'info', error }
  }
  return { type: 'ok', value }
}

const rollBack = (session: SqlSession): Promise<boolean> =>
  session.query('ROLLBACK').then(
    () => true,
    () => false,
  )

async function runStatements(session: SqlSession, operation: RecorderOperation): Promise<Value> {
  const { table, onConflict, query } = session
  const select = async (key: number) => (await query(`SELECT v FROM ${table} WHERE k = ${key}`)).rows.map(({ v }) => v)
  switch (operation.f) {
    case 'read':
      return (await select(operation.key)).map(Number)[0] ?? null
    case 'read-set':
      return (await select(operation.key)).map(Number)
    case 'write':
      await query(
        `INSERT INTO ${table} VALUES (${operation.key}, ${operation.value}) ${onConflict} v = ${operation.value}`,
      )
      return null
    case 'add':
      await query(`INSERT INTO ${table} VALUES (${operation.key}, ${operation.value})`)
      return null
    case 'cas': {
      const [expected, next] = operation.value
      return (await query(`UPDATE ${table} SET v = ${next} WHERE k = ${operation.key} AND v = ${expected}`)).changed > 0
    }
    case 'txn': {
      const steps: ListStep[] = []
      for (const step of operation.value) {
        const [f, key, element] = step
        if (f === 'r') steps.push([f, key, (await select(key)).flatMap((list) => String(list).split(',').map(Number))])
        else {
          await query(
            `INSERT INTO ${table} VALUES (${key}, '${element}') ${onConflict} v = CONCAT(${table}.v, ',${element}')`,
          )
          steps.push(step)
        }
      }
      return steps
    }
    case 'row-txn': {
      const steps: RowStep[] = []
      for (const step of operation.value) steps.push(await runRowStep(session, step))
      return steps
    }
    case 'read-balances':
      return Object.fromEntries((await query(`SELECT k, v FROM ${table}`)).rows.map(({ k, v }) => [k, Number(v)]))
    case 'transfer': {
      // Read, compute, write: the application pattern that weak levels break.
      const { from, to, amount } = operation.value
      const [source, target] = [Number((await select(from))[0]), Number((await select(to))[0])]
      if (source < amount) throw new InsufficientFunds('insufficient funds')
      await query(`UPDATE ${table} SET v = ${source - amount} WHERE k = ${from}`)
      await query(`UPDATE ${table} SET v = ${target + amount} WHERE k = ${to}`)
      return null
    }
  }
}

async function runRowStep({ table, query }: SqlSession, step: RowStep): Promise<RowStep> {
  if (step[0] === 'insert') {
    await query(`INSERT INTO ${table} VALUES (${step[1]}, ${step[2]})`)
    return step
  }
  const [, low, high] = step[1]
  const { rows } = await query(`SELECT k, v FROM ${table} WHERE k BETWEEN ${low} AND ${high} ORDER BY k`)
  return ['rp', step[1], rows.map(({ k, v }) => [Number(k), Number(v)])]
}

/** Example: `REPEATABLE READ`. */
export const sqlLevelName = (level: string): string => level.toUpperCase().replace('-', ' ')

export const levelNote = (level: string): string => `each operation is a transaction at ${sqlLevelName(level)}`

export const SQL_LEVELS: readonly string[] = ['read-uncommitted', 'read-committed', 'repeatable-read', 'serializable']
