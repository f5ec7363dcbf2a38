/** Tracks what a session keeps between transactions, from the statements that it runs. */
import {
  changesSession,
  changesSessionInvisibly,
  definesCustomSetting,
  type SchemaFeatures,
  settingNamesIn,
  usesSessionLock,
} from './features.js'
import type { PostgresStatement } from './statements.js'
import { SessionTimeouts, type TimeoutSettings, timeoutChangesIn } from './timeouts.js'

export class SessionState {
  mayListen = false
  isReusable = true
  /** The Parse message of each named statement. */
  readonly prepared = new Map<string, string>()
  /** Settings to read from the session. Even after `SET LOCAL` or a rollback, a custom one is empty instead of missing. */
  readonly settingNames = new Set<string>()
  private hidesState = false
  /** Whether the number of lock calls of a statement depended on rows. */
  private hidesLockCount = false
  /** Whole transactions that changed the session, since a rollback or a savepoint decides what remains of a change. */
  private changes: string[] = []
  /** The calls that took or released advisory locks. The server does not show how often a lock is held. */
  private lockCalls: string[] = []
  private transaction: string[] = []
  private hasChanged = false
  private readonly timeoutSettings: SessionTimeouts

  constructor(
    defaultTimeouts: TimeoutSettings,
    private readonly features: () => SchemaFeatures,
  ) {
    this.timeoutSettings = new SessionTimeouts(defaultTimeouts)
  }

  /** Whether the session may hold state that `fingerprint` lacks. */
  get isOpaque(): boolean {
    return this.hidesState || this.hidesLockCount
  }

  get timeouts(): TimeoutSettings {
    return this.timeoutSettings.current
  }

  /** `filled` is the statement with its parameters. */
  beforeStatement(statement: PostgresStatement, filled: () => string): void {
    this.hidesState ||= changesSessionInvisibly(statement)
    this.mayListen ||= /\blisten\b/.test(statement.code)
    if (definesCustomSetting(statement)) {
      this.isReusable = false
      for (const name of settingNamesIn(filled()))
        if (name === undefined) this.hidesState = true
        else this.settingNames.add(name)
    }
    const own = /_timeout|set_config/i.test(statement.sql) ? timeoutChangesIn(filled()) : []
    // The body of a new function has not run yet.
    const changes = /^(create|alter)\b/.test(statement.code) ? [] : own
    this.timeoutSettings.beforeStatement(statement, [...changes, ...this.features().timeoutChangesOf(statement)])
  }

  /** `exchange` has the exact request and reply. `isUndone` if the statement failed or rolled back. */
  afterStatement(statement: PostgresStatement, exchange: () => string, isUndone: boolean): void {
    this.timeoutSettings.afterStatement(statement, isUndone)
    const isChange = changesSession(statement)
    const isLockCall = usesSessionLock(statement)
    this.hasChanged ||= isChange
    if (isLockCall) this.lockCalls.push(exchange())
    this.hidesLockCount ||= isLockCall && /\bfrom\b/.test(statement.code)
    if (isChange || /^(commit|end|rollback|abort|savepoint|release)\b/.test(statement.code))
      this.transaction.push(exchange())
  }

  /** `hasFailed` if the last request had an error, which undoes the changes of an implicit transaction. */
  afterTransaction(hasFailed: boolean): void {
    const change = JSON.stringify([this.transaction, hasFailed])
    // A repeated SET or LISTEN changes nothing.
    if (this.hasChanged && change !== this.changes.at(-1)) this.changes.push(change)
    this.transaction = []
    this.hasChanged = false
    this.timeoutSettings.afterTransaction(hasFailed)
  }

  fingerprint(): unknown {
    return [this.changes, this.lockCalls, [...this.prepared].sort()]
  }

  /** Called when the session holds no advisory lock. */
  forgetLockCalls(): void {
    this.lockCalls = []
    this.hidesLockCount = false
  }
}
