/** What a result takes for granted, as clauses that follow the server's name. */
import type { SchemaFeatures } from './features.js'
import { isInstrumentedBlock } from './rewrite.js'
import { abbreviate, abbreviateSql, truncate } from './sql-text.js'
import type { PostgresStatement } from './statements.js'

const STATEMENT_WIDTH_MAX = 60

const NAMED_FILES_MAX = 5

const filesText = (sources: readonly string[]): string =>
  sources.length > NAMED_FILES_MAX ? `${sources[0]} and ${sources.length - 1} more` : sources.join(', ')

export const ASSUMPTIONS = {
  always:
    'runs each SQL statement without interruption until it ends or waits for a lock, so races inside one statement were not explored; a query without ORDER BY returns one order; text sorts by code point (collation C)',
  clock:
    'has a clock that shows the simulated time plus 1 ms for each transaction, so ties between timestamps were not explored, nor a statement outside a transaction that reads now() and is then overtaken. It runs ahead of Date.now(). Later times were not reached: a lease or deadline in SQL expires only if the option clock covers it',
  tie: 'gave the same now() to the transactions that were open when a statement first read its clock',
  timedWatch:
    'runs the queries of watch only at its own steps, so properties did not see what time alone changes in them',
  random: 'draws random values; a proof covers one stream of them, and a few others are sampled',
  timeout:
    'ends a statement at its timeout only while it waits for a lock or sleeps, and never ends a session for being idle or for a long transaction',
  locked: 'could not run a query of watch while its table was locked exclusively, so properties saw its earlier result',
  processId:
    "gives pg_backend_pid() a value for each connection that differs from the driver's process id and from that of notifications",
  sessions:
    "shows a connection in pg_locks and pg_stat_activity only from its first statement on, which is also its backend_start. Whatever the URL says, its database is faultline, and its user is postgres unless setup creates that role. An idle connection has an empty query, waitstart is null, and all transactions of a connection have one virtual id. The views hide Faultline's own sessions, but pg_lock_status() and pg_blocking_pids() can show those, and use other process ids",
  statistics:
    'collects no statistics, so the counters of views such as pg_stat_user_tables stay 0, and what the program does at other values was not explored',
  newRoutine:
    'interleaves the statements of a function that the program creates only after a moment with no open transaction',
  newTypes:
    "left the types that the program created out of a driver's list of types, so their values, even arrays, arrive as text; to avoid that, create them in setup",
  rounded: (query: string) =>
    `gave properties a decimal of watch.${query} rounded to a JavaScript number, so different values may look equal; to be exact, compare or add them in the query, or select them as text`,
  varying: (call: string) =>
    `declares ${call} as volatile, and Faultline does not control its result. If that is random, the verdict covers only the values that it returned, and may differ between checks`,
  undivided: (routine: string) =>
    `ran ${routine} without interruption, so races before and between its statements were not explored. Only bodies in PL/pgSQL, and quoted bodies in SQL, are interleaved`,
  implicitCall: (routine: string) =>
    `does not stop before a PL/pgSQL expression that calls ${routine}() only through an operator, a cast or a domain, so races at that point were not explored`,
  longRoutine: (routine: string, limit: number) =>
    `interleaves only the first ${limit} statements that one statement runs in functions and triggers, so later races in ${routine} were not explored`,
  compound: (routine: string, text: string) =>
    `ran "${truncate(text, STATEMENT_WIDTH_MAX)}" in ${routine} in one step. If it makes several queries, races between them were not explored`,
  earlySnapshot: (routine: string) =>
    `took the next snapshot of ${routine} right after its COMMIT or ROLLBACK, since it runs above READ COMMITTED. A commit of another session between the two was not explored`,
  lockAfterSnapshot: (sql: string, lock: string) =>
    `took the snapshot and the ${lock} of "${abbreviateSql(sql, STATEMENT_WIDTH_MAX)}" in one step. In reality it may get a lock and still miss what the last holder wrote; read that in a later statement, at READ COMMITTED`,
  bypassedPolicies: (user: string) =>
    `ran the user "${user}" as the superuser, which bypasses row-level security; to apply the policies, create that role in setup`,
  possibleReverse: (marker: string, source: string) =>
    `ran the SQL after the comment "${abbreviate(marker, STATEMENT_WIDTH_MAX)}" in ${source}. If that SQL reverses a migration, the wrong schema was checked: start it with the line -- migrate:down`,
  skippedMigrations: (tool: string, source: string, count: number) =>
    `did not run ${source}${count > 1 ? ` and ${count - 1} more` : ''}, since ${tool} does not. To run a file anyway, add its URL to setup`,
  otherFiles: (sources: readonly string[]) =>
    `ran only the SQL files of a folder, and not ${filesText(sources)}. If such a file changes the database, add a command for it to setup`,
  skippedReverses: (sources: readonly string[]) =>
    `took ${filesText(sources)} for the reverse of a migration, and did not run it, since the folder identifies no migration tool. If yours runs every file, list them in setup`,
  splitTransaction: (tool: string, source: string) =>
    `ran the statements of ${source} one at a time, since one of them allows no transaction. With its default settings, ${tool} may reject that file`,
  noChangelog:
    'ran all Liquibase files of a folder by name, and found no changelog beside them. If yours lists other files or another order, list their URLs in setup',
  numericOrder: (first: string, second: string) =>
    `ran ${first} before ${second}, since the folder identifies no migration tool. If yours sorts names as text, list the files in its order`,
  localSetting: (source: string) =>
    `applied the SET LOCAL of ${source} to the rest of that file, if it could run in one transaction. psql would ignore it; to be explicit, add BEGIN and COMMIT`,
  resetSetting: (setting: string, source: string) =>
    `reset the ${setting} that ${source} sets before it ran the next file. If your tool keeps it, set it in each file`,
  absentDatabase: (name: string) =>
    `has no database "${name}" in its catalogue, so a query that looks for that name, or for its tables, finds nothing; give the program the database name faultline`,
  severalRows: (sql: string) =>
    `locked all rows of "${abbreviateSql(sql, STATEMENT_WIDTH_MAX)}" in one step, so a deadlock with a statement that locks them in another order may be missed`,
}

/** The assumptions that follow from the text of a statement, and of the definitions that it reaches. */
export function* statementAssumptionsOf(statement: PostgresStatement, features: SchemaFeatures): Generator<string> {
  const { code } = statement
  const varying = features.varyingCallOf(statement)
  if (varying !== undefined) yield ASSUMPTIONS.varying(varying)
  for (const name of features.undividedRoutinesOf(statement)) yield ASSUMPTIONS.undivided(`${name}()`)
  if (/^do\b/.test(code) && !isInstrumentedBlock(statement)) yield ASSUMPTIONS.undivided('a DO block')
  if (/\bcreate (or replace )?(function|procedure)\b/.test(code)) yield ASSUMPTIONS.newRoutine
  if (/\bpg_backend_pid\b/.test(code)) yield ASSUMPTIONS.processId
  if (features.readsSessions(statement)) yield ASSUMPTIONS.sessions
  if (features.readsStatistics(statement)) yield ASSUMPTIONS.statistics
}
