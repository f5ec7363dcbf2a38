/** Recognises the SQL that is refused, that reads the clock, or that leaves state in a session. */
import { ServerRefusal } from '../driver.js'
import { type SessionTime, sessionTimesIn } from './session-times.js'
import { abbreviateSql } from './sql-text.js'
import type { PostgresStatement } from './statements.js'
import { type TimeoutChange, timeoutChangesIn } from './timeouts.js'

const REFUSED_WIDTH_MAX = 300

const SHARED = 'its effect would outlast a run; put it in setup'
const VARYING = 'its result differs between replays'
const OUTSIDE = 'it reaches outside the private server'
const UNSEEDED_SAMPLE = /\b(tablesample)\b(?!.*\brepeatable\s*\()/s

/** By the start of a statement, or of one in a `DO` block. */
const REFUSED_COMMANDS: readonly (readonly [RegExp, string])[] = [
  [/^(copy)\b.*\bfrom stdin\b/, 'use INSERT, or load the rows in setup'],
  [/^(copy)\b.*\b(from|to) (program|'')/, OUTSIDE],
  [/^(prepare transaction(?= '')|commit prepared|rollback prepared)\b/, 'two-phase commit is not simulated'],
  [/^(?:do\b.*\b)?((create|alter|drop) (database|tablespace|role|user|group|subscription)|alter system)\b/, SHARED],
  [/^(grant|revoke) (?!.*\bon (?!database|tablespace|parameter))/, SHARED],
  [/^((create|alter|drop) event trigger)\b/, 'Faultline detects changes of the schema with one'],
  [/^(set transaction snapshot)\b/, 'the names of snapshots differ between replays'],
  [/^(?:set (?:local |session )?)(deadlock_timeout)\b/, 'Faultline detects deadlocks itself, and tries each victim'],
]

/** Anywhere in a statement, or in a definition that it reaches. */
const REFUSED_NAMES: readonly (readonly [RegExp, string])[] = [
  [/\b(txid_status|pg_xact_\w+|pg_export_snapshot|pg_current_wal_\w+)\s*\(/, VARYING],
  [/\b(inet_(?:client|server)_port|pg_postmaster_start_time|gen_salt|uuid_generate_v1\w*)\s*\(/, VARYING],
  [/\b(array_shuffle|array_sample|normal_rand)\s*\(/, `${VARYING}; use random(), as in ORDER BY random()`],
  [UNSEEDED_SAMPLE, `${VARYING}; add REPEATABLE (1), or use ORDER BY random()`],
  [/\b(xmax)\b(?![\s)]*(?:::\s*\w+[\s)]*)*(?:=|<>|!=|>)\s*(?:0|'0?'))/, `${VARYING}; compare it with 0 in SQL`],
  [/\b(pg_(?:terminate|cancel)_backend)\s*\(/, 'break connections with the fault callFailure'],
  [/\b(dblink\w*|pg_read_(?:binary_)?file|pg_ls_dir)\s*\(/, OUTSIDE],
  [/\b(create server|create foreign table)\b/, OUTSIDE],
  [
    /\b(lo_(?:creat|create|from_bytea|put|import|export|open|unlink))\s*\(/,
    'large objects are not simulated; use bytea',
  ],
  [/\b(pg_\w*(?:replication|logical)_\w+)\s*\(/, 'replication is not simulated'],
]

/** Faultline replaces these in the text of a statement, and so cannot where that text is stored or quoted. */
const REWRITTEN_NAME = /\b(xmin|pg_backend_pid)\b/
const ONLY_IN_STATEMENTS = `${VARYING}, except directly in a statement of the program`
const XID_FUNCTION = /\b(txid_current\w*|pg_current_xact_id\w*|pg_current_snapshot)\s*\(/

const SESSION_VIEW = /\b(pg_stat_activity|pg_locks)\b/
/** Together with one of those views: a column with transaction ids, or whole rows. */
const SESSION_XIDS = /\b(transactionid|backend_xid|backend_xmin|table|\w*json\w*)\b|\*(?! ?\))/
const STATISTICS_VIEW = /\b(pg_stat_(?:user|all)_\w+)\b/

const ADVANCING_CLOCK = /\b(clock_timestamp|statement_timestamp|timeofday|uuidv7)\s*\(/
const CLOCK_FUNCTION =
  /\b((?:now|clock_timestamp|statement_timestamp|transaction_timestamp|timeofday|uuidv7|moddatetime|pg_sleep_until)\s*\(|age\s*\([^,]*\)|(?:current_(?:timestamp|date|time)|localtime(?:stamp)?)\b)/
const CLOCK_CONSTANT =
  /('now(?:\(\))?'|(?:date|timestamp|timestamptz|zone) '(?:today|tomorrow|yesterday)\b[^']*'|'(?:today|tomorrow|yesterday)\b[^']*'\s*::)/i

const SETS_CONFIG = /\bset_config\s*\((?![^()]*,\s*true\s*\))/
/** In the body of a function or a `DO` block. `SET` must start a statement, unlike that of `UPDATE`. */
const SESSION_COMMAND_IN_BODY =
  /(?:[;'$]|\b(?:begin|then|else|loop))\s*(?:--.*\s*)*(?:(?:un)?listen|prepare|deallocate|discard|reset|set(?!\s+(?:local|constraints|transaction)\b))\s|\bwith hold\b|\bsetseed\b/
const SESSION_COMMAND =
  /^(set (?!local |constraints |transaction )|(reset|listen|unlisten|prepare|deallocate|fetch|move|close|discard|load)\b|declare\b.*\bwith hold\b)/
const SESSION_LOCK = /\bpg_(?:try_)?advisory_(?:un)?lock/
const CUSTOM_SETTING = /\bset_config\b|\bset\s+(?:local\s+|session\s+)?\w+\s*\.\s*\w+\s*(?:=|to\b)/
const SETTING_NAME =
  /\bset_config\s*\(\s*(?:'([\w.$]+)'\s*(?:::\s*\w+\s*)?,)?|\bset\s+(?:local\s+|session\s+)?("?\w+"?(?:\s*\.\s*"?\w+"?)+)\s*(?:=|to\b)|\bset\s+local\s+(?:\w+\.)*['%]/gi

/** The custom settings that SQL sets, and those that it passes to `set_config`. A computed name is `undefined`. */
export const settingNamesIn = (sql: string): (string | undefined)[] =>
  [...sql.matchAll(SETTING_NAME)].map(([, quoted, plain]) => (quoted ?? plain)?.replace(/[\s"]/g, '').toLowerCase())

/** `sql` is the statement that uses the feature. */
export function unsupported(feature: string, reason: string, sql?: string): ServerRefusal {
  const statement = sql === undefined ? '' : `\nStatement: ${abbreviateSql(sql, REFUSED_WIDTH_MAX)}`
  const message = `${feature} is not supported in a simulation: ${reason}${statement}`
  return new ServerRefusal(message, { isUnsupported: true })
}

const wordsOf = (code: string): string[] => code.match(/[\p{L}_][\p{L}\d_$]*/gu) ?? []

/** A function, view, default, constraint, trigger, rule or policy, under the name by which a statement reaches it. */
export interface SchemaDefinition {
  readonly name: string
  readonly text: string
  /** A `setting` is a function's `SET` clause. */
  readonly kind: 'body' | 'setting' | 'other'
}

/** Finds a pattern in a statement, or in the definitions that it reaches through the names that it mentions. */
class UseFinder {
  private readonly uses = new Map<string, string>()

  constructor(
    private readonly pattern: RegExp,
    definitions: readonly SchemaDefinition[],
  ) {
    for (let count = -1; count !== this.uses.size;) {
      count = this.uses.size
      for (const { name, text } of definitions) {
        const use = this.uses.has(name) ? undefined : this.find(text, name)
        if (use !== undefined) this.uses.set(name, use)
      }
    }
  }

  get isInSchema(): boolean {
    return this.uses.size > 0
  }

  find(code: string, owner?: string): string | undefined {
    const match = this.pattern.exec(code)
    if (match !== null) {
      const use = match
        .slice(1)
        .find(Boolean)!
        .replace(/\s*\($/, '()')
      return owner === undefined ? use : `${use}, in the definition of ${owner},`
    }
    return this.isInSchema ? this.uses.get(wordsOf(code).find((word) => this.uses.has(word)) ?? '') : undefined
  }
}

export class SchemaFeatures {
  /** Whether a function may leave state in a session that no statement shows. */
  readonly hidesSessionState: boolean
  readonly hidesSessionLocks: boolean
  /** Whether a function may set a setting that is not among `settingNames`. */
  readonly computesSettingName: boolean
  readonly settingNames: readonly string[]
  readonly usesXids: boolean
  private readonly hasAdvancingClock: boolean
  private readonly clock: UseFinder
  private readonly rewritten: UseFinder
  private readonly varying: UseFinder
  private readonly sessionViews: UseFinder
  private readonly statisticsViews: UseFinder
  private readonly refused: readonly (readonly [UseFinder, string])[]
  private readonly accepted = new WeakSet<PostgresStatement>()
  private readonly definitions = new Map<string, SchemaDefinition[]>()
  private readonly reached = new WeakMap<PostgresStatement, readonly SchemaDefinition[]>()

  /**
   * @param undivided the routines whose statements are not interleaved
   * @param varying the functions whose result may differ between replays
   */
  constructor(
    given: readonly SchemaDefinition[],
    private readonly undivided: ReadonlySet<string> = new Set(),
    varying: readonly string[] = [],
  ) {
    const definitions = given.map((each) => ({ ...each, name: each.name.toLowerCase(), text: each.text.toLowerCase() }))
    for (const each of definitions) this.definitions.set(each.name, [...(this.definitions.get(each.name) ?? []), each])
    const bodies = definitions.filter(({ kind }) => kind === 'body').map(({ text }) => text)
    const isUsed = (pattern: RegExp) => definitions.some(({ text }) => pattern.test(text))
    const settingNames = new Set(definitions.flatMap(({ text }) => settingNamesIn(text)))
    this.computesSettingName = settingNames.delete(undefined)
    this.settingNames = [...settingNames] as string[]
    this.hidesSessionState =
      this.computesSettingName || isUsed(SETS_CONFIG) || bodies.some((text) => SESSION_COMMAND_IN_BODY.test(`;${text}`))
    this.hidesSessionLocks = isUsed(SESSION_LOCK)
    this.usesXids = isUsed(XID_FUNCTION)
    this.hasAdvancingClock = isUsed(ADVANCING_CLOCK)
    this.clock = new UseFinder(new RegExp(`${CLOCK_FUNCTION.source}|${CLOCK_CONSTANT.source}`), definitions)
    this.rewritten = new UseFinder(REWRITTEN_NAME, definitions)
    this.varying = new UseFinder(new RegExp(`\\b((?:${varying.join('|') || '(?!)'})\\s*\\()`), definitions)
    this.sessionViews = new UseFinder(SESSION_VIEW, definitions)
    this.statisticsViews = new UseFinder(STATISTICS_VIEW, definitions)
    this.refused = REFUSED_NAMES.map(([pattern, reason]) => [new UseFinder(pattern, definitions), reason])
  }

  get readsClock(): boolean {
    return this.clock.isInSchema
  }

  /** Names what makes the statement depend on the clock, if anything does. */
  clockUseOf({ sql, code }: PostgresStatement): string | undefined {
    return this.clock.find(code) ?? CLOCK_CONSTANT.exec(sql)?.[1]
  }

  varyingCallOf({ code }: PostgresStatement): string | undefined {
    return this.varying.find(code) ?? UNSEEDED_SAMPLE.exec(code)?.[1]
  }

  readsSessions({ code }: PostgresStatement): boolean {
    return this.sessionViews.find(code) !== undefined
  }

  readsSessionXids(statement: PostgresStatement): boolean {
    return this.readsSessions(statement) && SESSION_XIDS.test(this.reachedCodeOf(statement))
  }

  /** The times of `pg_stat_activity` that the statement names. */
  sessionTimesOf(statement: PostgresStatement): SessionTime[] {
    return this.readsSessions(statement) ? sessionTimesIn([this.reachedCodeOf(statement)]) : []
  }

  readsStatistics({ code }: PostgresStatement): boolean {
    return this.statisticsViews.find(code) !== undefined
  }

  /** Whether the time may be read as it passes within a transaction. */
  readsAdvancingClock({ code }: PostgresStatement): boolean {
    return this.hasAdvancingClock || ADVANCING_CLOCK.test(code)
  }

  /** The timeouts that its functions may turn on. Whether they do is not known, so one that they turn off stays. */
  timeoutChangesOf(statement: PostgresStatement): TimeoutChange[] {
    return this.reachedBy(statement)
      .filter(({ text }) => text.includes('_timeout'))
      .flatMap(({ text, kind }) =>
        timeoutChangesIn(text).flatMap((change): TimeoutChange[] => {
          if (!change.ms) return []
          // The timer of the calling statement has already started.
          return kind !== 'setting' ? [change] : change.name === 'lock' ? [{ ...change, scope: 'statement' }] : []
        }),
      )
  }

  undividedRoutinesOf(statement: PostgresStatement): string[] {
    return this.reachedBy(statement).flatMap(({ name }) => (this.undivided.has(name) ? name : []))
  }

  /** Whether a function in the context of an error may catch it, if it is a deadlock or a lock timeout. */
  mayCatchLockError(context: string): boolean {
    return wordsOf(context.toLowerCase()).some((word) =>
      this.definitions.get(word)?.some(({ kind, text }) => kind === 'body' && catchesLockErrors(text)),
    )
  }

  /** Whether its result can change without a commit, because it may read a sequence, the clock or the server's state. */
  readsUncommitted(statement: PostgresStatement, sequences: readonly string[]): boolean {
    // A query does not run the defaults of the tables that it reads.
    const texts = this.reachedBy(statement).flatMap(({ text }) => (text.startsWith('nextval(') ? [] : text))
    const names = sequences.map((name) => wordsOf(name.toLowerCase()).at(-1)!)
    const isSuspect = (word: string) =>
      /^(pg_|execute$|query_to_)/.test(word) || names.some((name) => word.endsWith(name))
    return (
      this.clockUseOf(statement) !== undefined ||
      wordsOf([statement.sql.toLowerCase(), ...texts].join(' ')).some(isSuspect)
    )
  }

  /** For a query of `watch`, which is not rewritten. @throws ServerRefusal */
  expectWatchable(statement: PostgresStatement): void {
    this.expectSupported(statement)
    const { code } = statement
    const use = (REWRITTEN_NAME.exec(code) ?? XID_FUNCTION.exec(code))?.[1] ?? this.sessionViews.find(code)
    if (use !== undefined) throw unsupported(`${use}, in a query of watch,`, ONLY_IN_STATEMENTS)
  }

  /** @throws ServerRefusal */
  expectSupported(statement: PostgresStatement): void {
    if (this.accepted.has(statement)) return
    for (const [pattern, reason] of REFUSED_COMMANDS) {
      const command = pattern.exec(statement.code)?.[1]
      if (command !== undefined)
        throw unsupported(`${command.toUpperCase()} (${abbreviateSql(statement.sql, 60)})`, reason)
    }
    for (const [finder, reason] of this.refused) {
      const use = finder.find(statement.code)
      if (use !== undefined) throw unsupported(use, reason, statement.sql)
    }
    const { code } = statement
    const isStored = /^(do|create|alter)\b/.test(code)
    const use = this.rewritten.find(isStored ? code : code.replace(new RegExp(REWRITTEN_NAME, 'g'), ''))
    if (use !== undefined) throw unsupported(use, ONLY_IN_STATEMENTS, statement.sql)
    this.accepted.add(statement)
  }

  private reachedCodeOf(statement: PostgresStatement): string {
    return [statement.code, ...this.reachedBy(statement).map(({ text }) => text)].join(' ')
  }

  /** The definitions that a statement may reach through the names that it and they mention. */
  private reachedBy(statement: PostgresStatement): readonly SchemaDefinition[] {
    const known = this.reached.get(statement)
    if (known !== undefined) return known
    const names = new Set(wordsOf(statement.code))
    const reached: SchemaDefinition[] = []
    for (const name of names)
      for (const definition of this.definitions.get(name) ?? []) {
        reached.push(definition)
        for (const word of wordsOf(definition.text)) names.add(word)
      }
    this.reached.set(statement, reached)
    return reached
  }
}

export const catchesLockErrors = (code: string): boolean =>
  /\bwhen\b[^;]*\b(others|deadlock_detected|lock_not_available|transaction_rollback|40p01|55p03)\b/.test(code)

/** Whether the statement's text and result determine a change of its session's state. */
export const changesSession = ({ code }: PostgresStatement): boolean =>
  SESSION_COMMAND.test(code) || SETS_CONFIG.test(code)

/** Whether it may change its session in a way that depends on what it reads. */
export const changesSessionInvisibly = ({ code }: PostgresStatement): boolean =>
  /^(do|prepare)\b/.test(code)
    ? SESSION_COMMAND_IN_BODY.test(code) || SETS_CONFIG.test(code) || SESSION_LOCK.test(code)
    : /^declare\b.*\bwith hold\b/.test(code)

export const readsXids = ({ code }: PostgresStatement): boolean => /\bxmin\b/.test(code) || XID_FUNCTION.test(code)

export const usesSessionLock = ({ code }: PostgresStatement): boolean => SESSION_LOCK.test(code)

/** A custom setting stays defined after `DISCARD ALL`. */
export const definesCustomSetting = ({ code }: PostgresStatement): boolean =>
  CUSTOM_SETTING.test(code) || settingNamesIn(code).length > 0

/**
 * Whether it changes statistics, storage or catalogs without firing an event trigger. A `CONCURRENTLY` command commits its
 * first changes early, so they stay if it waits or fails.
 */
export const changesStorage = ({ code }: PostgresStatement): boolean =>
  /^(analy[sz]e|vacuum|cluster|reindex|reassign owned|(create|drop|alter)\b.*\bconcurrently)\b|\b(update|insert into|delete from) +pg_catalog\b/.test(
    code,
  )
