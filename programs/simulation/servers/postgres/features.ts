/** Recognises the SQL that is refused, that reads the clock, or that leaves state in a session. */
import { ServerRefusal } from '../driver.js'
import type { PostgresStatement } from './statements.js'

const SHARED = 'its effect would outlast a run; put it in setup'
const VARYING = 'its result differs between replays'
const OUTSIDE = 'it reaches outside the private server'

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
  [/\b(pg_sleep(?:_for|_until)?)\s*\(/, 'wait in the program, where time is simulated'],
  [/\b(txid_\w+|pg_current_xact_id\w*|pg_current_snapshot|pg_export_snapshot|pg_current_wal_\w+)\s*\(/, VARYING],
  [
    /\b(pg_backend_pid|inet_(?:client|server)_port|pg_postmaster_start_time|gen_salt|uuid_generate_v1\w*)\s*\(/,
    VARYING,
  ],
  [/\b(xmin|pg_stat_activity|pg_locks|pg_stat_(?:user|all)_\w+)\b/, VARYING],
  [/\b(pg_(?:terminate|cancel)_backend)\s*\(/, 'break connections with the fault callFailure'],
  [/\b(dblink\w*|pg_read_(?:binary_)?file|pg_ls_dir)\s*\(/, OUTSIDE],
  [/\b(create server|create foreign table)\b/, OUTSIDE],
  [
    /\b(lo_(?:creat|create|from_bytea|put|import|export|open|unlink))\s*\(/,
    'large objects are not simulated; use bytea',
  ],
  [/\b(pg_\w*(?:replication|logical)_\w+)\s*\(/, 'replication is not simulated'],
]

const CLOCK_FUNCTION =
  /\b((?:now|clock_timestamp|statement_timestamp|transaction_timestamp|timeofday|uuidv7|moddatetime)\s*\(|age\s*\([^,]*\)|(?:current_(?:timestamp|date|time)|localtime(?:stamp)?)\b)/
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

export const unsupported = (feature: string, reason: string): ServerRefusal =>
  new ServerRefusal(`${feature} is not supported in a simulation: ${reason}`)

const wordsOf = (code: string): string[] => code.match(/[\p{L}_][\p{L}\d_$]*/gu) ?? []

/** A function, view, default, constraint, trigger, rule or policy, under the name by which a statement reaches it. */
export interface SchemaDefinition {
  readonly name: string
  readonly text: string
  readonly isFunction: boolean
}

/** Finds a pattern in a statement, or in the definitions that it reaches through the names that it mentions. */
class UseFinder {
  private readonly uses = new Map<string, string>()

  constructor(
    private readonly pattern: RegExp,
    definitions: readonly SchemaDefinition[],
  ) {
    for (let count = -1; count !== this.uses.size; ) {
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
  readonly hasCustomSettings: boolean
  /** Whether a function may catch an error that Faultline raises by cancelling its statement. */
  readonly catchesErrors: boolean
  private readonly clock: UseFinder
  private readonly refused: readonly (readonly [UseFinder, string])[]
  private readonly accepted = new WeakSet<PostgresStatement>()

  constructor(given: readonly SchemaDefinition[]) {
    const definitions = given.map((each) => ({ ...each, name: each.name.toLowerCase(), text: each.text.toLowerCase() }))
    const bodies = definitions.filter(({ isFunction }) => isFunction).map(({ text }) => text)
    const isUsed = (pattern: RegExp) => definitions.some(({ text }) => pattern.test(text))
    this.hidesSessionState = isUsed(SETS_CONFIG) || bodies.some((text) => SESSION_COMMAND_IN_BODY.test(`;${text}`))
    this.hidesSessionLocks = isUsed(SESSION_LOCK)
    this.hasCustomSettings = isUsed(CUSTOM_SETTING)
    this.catchesErrors = bodies.some(catchesLockErrors)
    this.clock = new UseFinder(new RegExp(`${CLOCK_FUNCTION.source}|${CLOCK_CONSTANT.source}`), definitions)
    this.refused = REFUSED_NAMES.map(([pattern, reason]) => [new UseFinder(pattern, definitions), reason])
  }

  get readsClock(): boolean {
    return this.clock.isInSchema
  }

  /** Names what makes the statement depend on the clock, if anything does. */
  clockUseOf({ sql, code }: PostgresStatement): string | undefined {
    return this.clock.find(code) ?? CLOCK_CONSTANT.exec(sql)?.[1]
  }

  /** @throws ServerRefusal */
  expectSupported(statement: PostgresStatement): void {
    if (this.accepted.has(statement)) return
    for (const [pattern, reason] of REFUSED_COMMANDS) {
      const command = pattern.exec(statement.code)?.[1]
      if (command !== undefined)
        throw unsupported(`${command.toUpperCase()} (${abbreviate(statement.sql, 60)})`, reason)
    }
    for (const [finder, reason] of this.refused) {
      const use = finder.find(statement.code)
      if (use !== undefined) throw unsupported(use, reason)
    }
    this.accepted.add(statement)
  }
}

export function abbreviate(text: string, width: number): string {
  const line = text.replace(/\s+/g, ' ').trim()
  return line.length <= width ? line : `${line.slice(0, width - 1)}…`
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

export const usesSessionLock = ({ code }: PostgresStatement): boolean => SESSION_LOCK.test(code)

/** A custom setting stays defined after `DISCARD ALL`. */
export const definesCustomSetting = ({ code }: PostgresStatement): boolean => CUSTOM_SETTING.test(code)

/** Whether it changes statistics, storage or catalogs without firing an event trigger. */
export const changesStorage = ({ code }: PostgresStatement): boolean =>
  /^(analy[sz]e|vacuum|cluster|reindex|reassign owned)\b|\b(update|insert into|delete from) +pg_catalog\b/.test(code)
