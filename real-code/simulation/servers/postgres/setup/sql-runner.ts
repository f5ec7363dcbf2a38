/** Runs the migrations of one step of `setup`, in their transactions. */
import { missingClock } from '../../clock.js'
import { ServerRefusal } from '../../driver.js'
import { afterReady, type Backend, resultRowsOf, type SqlError } from '../backend.js'
import { DATABASE_NAME } from '../database.js'
import { SchemaFeatures } from '../features.js'
import { abbreviateSql } from '../sql-text.js'
import { type PostgresStatement, splitQuery } from '../statements.js'
import { encodeFrame, encodeQuery } from '../wire.js'
import { COMMAND_ADVICE, type Migration, type SqlStep } from './steps.js'

/** The data of `COPY … FROM stdin` follows the statement, as pg_dump writes it. */
const COPY_BLOCK = /^(copy\s[^;]*\sfrom\s+stdin\b[^;]*;)[^\n]*\n([\s\S]*?)^\\\.\r?$/im

/** The SQLSTATEs of statements that may succeed in a smaller transaction. */
const TRANSACTION_ERRORS = new Set([
  '25001', // CREATE INDEX CONCURRENTLY, VACUUM and the like
  '2D000', // COMMIT in a procedure or DO block
  '53200', // more locks than max_locks_per_transaction allows
  '55006', // ALTER TABLE with pending trigger events
  '55P04', // a new enum value, before its commit
])

/** A migration may have left a role that lacks privileges. */
const AS_SUPERUSER = 'set local session authorization default;'
/** Dumps empty the path. No unqualified name resolves then, so later files can only have run in other sessions. */
const RESET_EMPTY_PATH = `select set_config('search_path', null, false) where current_setting('search_path') in ('', '""')`

interface SetupStatement extends PostgresStatement {
  readonly copyData?: string
}

class NeedsSmallerTransaction extends ServerRefusal {}

function statementsOf(query: string): SetupStatement[] {
  // The pieces are SQL, a COPY statement and its data, in turn.
  const pieces = query.split(COPY_BLOCK)
  const statements: SetupStatement[] = []
  for (let i = 0; i < pieces.length; i += 3)
    for (const statement of splitQuery(`${pieces[i]}\n;${pieces[i + 1] ?? ''}`)) {
      const isCopy = /^copy\b.*\bfrom stdin\b/.test(statement.code)
      statements.push(isCopy ? { ...statement, copyData: pieces[i + 2] ?? '' } : statement)
    }
  return statements
}

const endsTransaction = ({ code }: PostgresStatement): boolean => /^(commit|end|rollback|abort)\b(?!.* to )/.test(code)

/** Within one query, a new implicit transaction starts after each `COMMIT`. */
function transactionsOf(statements: readonly SetupStatement[]): SetupStatement[][] {
  const transactions: SetupStatement[][] = [[]]
  for (const statement of statements) {
    transactions.at(-1)!.push(statement)
    if (endsTransaction(statement)) transactions.push([])
  }
  return transactions
}

export class SqlRunner {
  private readonly features = new SchemaFeatures([])
  private isInTransaction = false
  /** The number of transactions that the migrations themselves have ended. */
  private endedCount = 0

  constructor(
    private readonly step: SqlStep,
    private readonly backend: Backend,
    private readonly hasClock: boolean,
  ) {}

  async run(): Promise<void> {
    const { migrations, sharesTransaction = false } = this.step
    const runAll = async (isShared: boolean): Promise<void> => {
      for (const migration of migrations) await this.runMigration(migration, isShared)
    }
    // Migrations that cannot share a transaction can still be deployed one at a time.
    if (!sharesTransaction || !(await this.tryTransaction(() => runAll(true), migrations.at(-1)?.source ?? 'setup')))
      await runAll(false)
    await this.backend.run('reset all; reset role')
  }

  private async runMigration({ queries, transaction, source }: Migration, isShared: boolean): Promise<void> {
    if (transaction === 'explicit' && !isShared) await this.control('begin', source)
    for (const query of queries.map(statementsOf))
      for (const statements of transactionsOf(query)) {
        const runEach = async (): Promise<void> => {
          for (const statement of statements) await this.execute(statement, source)
        }
        const isWhole = this.step.keepsQueriesWhole === true
        // A lone statement is atomic by itself, but PostgreSQL accepts LOCK only in a transaction block.
        const needsBlock =
          (isWhole ? query : statements).length > 1 || statements.some(({ code }) => code.startsWith('lock '))
        if (!needsBlock || transaction === 'none' || this.isInTransaction) await runEach()
        else if (isWhole) {
          await this.control('begin', source)
          await runEach()
          await this.control('commit', source)
        } else if (!(await this.tryTransaction(runEach, source))) await runEach()
      }
    // A file may also leave its own transaction open.
    if (!isShared) await this.control('commit', source)
    await this.backend.run(`${RESET_EMPTY_PATH}; ${this.step.afterEach ?? ''}`)
  }

  /** Resolves with false, and undoes the work, if PostgreSQL cannot do it in one transaction. */
  private async tryTransaction(work: () => Promise<void>, source: string): Promise<boolean> {
    const restoreSequences = await this.saveSequences()
    const endedBefore = this.endedCount
    await this.control('begin', source)
    try {
      await work()
    } catch (error) {
      if (!(error instanceof NeedsSmallerTransaction) || this.endedCount > endedBefore) throw error
      await this.control('rollback', source)
      // A rollback undoes neither `nextval` nor `PREPARE`.
      await this.backend.run(`deallocate all; ${restoreSequences}`)
      return false
    }
    await this.control('commit', source)
    return true
  }

  /** Returns the SQL that restores all sequences to their current values. */
  private async saveSequences(): Promise<string> {
    const sequences = await this.backend.run(`${AS_SUPERUSER} select seqrelid, seqrelid::regclass from pg_sequence`)
    const reads = sequences.map(([oid, name]) => `select ${oid}, last_value, is_called from ${name};`)
    const values = await this.backend.run(AS_SUPERUSER + reads.join(''))
    return (
      AS_SUPERUSER + values.map(([oid, last, isCalled]) => `select setval(${oid}, ${last}, '${isCalled}');`).join('')
    )
  }

  private control(sql: string, source: string): Promise<void> {
    return this.send({ sql, code: sql }, source)
  }

  private async execute(statement: SetupStatement, source: string): Promise<void> {
    const { code } = statement
    const isWrite = /^(insert|update|with|select)\b/.test(code)
    const clockUse = isWrite && !this.hasClock ? this.features.clockUseOf(statement) : undefined
    if (clockUse !== undefined) throw missingClock(`${clockUse} in ${source}`)
    if (isWrite || code.startsWith('create subscription')) expectNoRemoteAccess(code, source)
    await this.send(statement, source)
    if (endsTransaction(statement)) this.endedCount++
  }

  private async send({ sql, copyData }: SetupStatement, source: string): Promise<void> {
    const data = copyData === undefined ? [] : [encodeFrame('d', copyData), encodeFrame('c')]
    this.backend.write(Buffer.concat([encodeQuery(sql), ...data]))
    const frames = await this.backend.receive(afterReady())
    this.isInTransaction = frames.findLast(({ type }) => type === 'Z')!.body.toString() !== 'I'
    try {
      resultRowsOf(frames)
    } catch (error) {
      const { message, fields } = error as SqlError
      const failure = `${source} fails: ${message}, in: ${abbreviateSql(sql, 120)}`
      if (!TRANSACTION_ERRORS.has(fields.C!)) throw new ServerRefusal(failure + adviceFor(message, sql))
      const { tool } = this.step
      const advice = `. ${tool} runs it in a transaction, too. If you deploy it in another way, ${COMMAND_ADVICE}`
      throw new NeedsSmallerTransaction(tool !== undefined && this.isInTransaction ? failure + advice : failure)
    }
  }
}

function adviceFor(message: string, sql: string): string {
  if (/^\s*\\/m.test(sql))
    return `. Only psql runs commands that start with a backslash. Use setup: { command: 'psql -v ON_ERROR_STOP=1 -f FILE' }`
  const [, kind, name] = /^(role|database) (".*") does not exist/.exec(message) ?? []
  if (kind === 'role') return `. A dump has no roles, so begin setup with: create role ${name}`
  return kind === 'database' ? `. The database of a simulation is named ${DATABASE_NAME}` : ''
}

function expectNoRemoteAccess(code: string, source: string): void {
  const use = /\b(dblink\w*(?=\s*\()|^create subscription)/.exec(code)?.[1]
  if (use !== undefined) throw new ServerRefusal(`${use} in ${source} is not supported in a simulation; remove it`)
}
