/** The steps of `setup`, as the server's thread receives them. */

/**
 * - `explicit`: `BEGIN` and `COMMIT` surround the queries.
 * - `implicit`: each query is a transaction, unless PostgreSQL cannot run its statements in one.
 * - `none`: each statement commits, as in psql.
 */
export type TransactionScope = 'explicit' | 'implicit' | 'none'

/** A file, divided into the queries that its tool sends. A query may have several statements. */
export interface MigrationScript {
  readonly queries: readonly string[]
  readonly transaction: TransactionScope
}

export interface Migration extends MigrationScript {
  readonly source: string
}

/** Migrations that share the settings of one database session. */
export interface SqlStep {
  readonly migrations: readonly Migration[]
  /** Absent for SQL that identifies no tool. */
  readonly tool?: string
  /** Whether one transaction spans all migrations, in place of their own. */
  readonly sharesTransaction?: boolean
  /** Whether a query fails if its statements cannot share a transaction. Otherwise they then run one at a time. */
  readonly keepsQueriesWhole?: boolean
  /** SQL that runs after each migration. */
  readonly afterEach?: string
  /** What the result must state about this step, as clauses that follow the server's name. */
  readonly notes: readonly string[]
}

export interface CommandStep {
  readonly command: string
  readonly cwd: string
}

export type SetupStep = SqlStep | CommandStep

export const COMMAND_ADVICE = "give the command that runs the migrations: setup: { command: '…' }"
