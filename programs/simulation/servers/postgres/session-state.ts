/** Tracks what a session keeps between transactions, from the statements that it runs. */
import { changesSession, changesSessionInvisibly, definesCustomSetting, usesSessionLock } from './features.js'
import type { PostgresStatement } from './statements.js'

export type TimeoutSettings = Readonly<Record<string, number>>

const TIMEOUT_NAME = '(lock|statement|transaction|idle_in_transaction_session|idle_session)_timeout'
const SET_TIMEOUT = new RegExp(`\\bset\\s+(local\\s+|session\\s+)?"?${TIMEOUT_NAME}"?\\s*(?:=|to)\\s*'?([^';]*)`, 'i')
const CONFIGURE_TIMEOUT = new RegExp(
  `\\bset_config\\s*\\(\\s*'${TIMEOUT_NAME}'\\s*,\\s*'?([^',]*)'?[^,]*,\\s*('?t)?`,
  'i',
)
const UNIT_MS: Readonly<Record<string, number>> = { us: 0.001, s: 1e3, min: 6e4, h: 36e5, d: 864e5 }

/** `undefined` for `DEFAULT`. A value that cannot be read counts as the shortest timeout. */
export function parseDuration(text: string): number | undefined {
  if (/^\s*default\s*$/i.test(text)) return undefined
  const [, amount = 1, unit = ''] = /^\s*([\d.]+)\s*([a-z]*)/.exec(text) ?? []
  return Math.ceil(Number(amount) * (UNIT_MS[unit] ?? 1))
}

export class SessionState {
  /** Whether the session may hold state that `fingerprint` lacks. */
  isOpaque = false
  mayListen = false
  isReusable = true
  /** The Parse message of each named statement. */
  readonly prepared = new Map<string, string>()
  /** Whole transactions that changed the session, since a rollback or a savepoint decides what remains of a change. */
  private changes: string[] = []
  /** The calls that took or released advisory locks. The server does not show how often a lock is held. */
  private lockCalls: string[] = []
  private transaction: string[] = []
  private hasChanged = false
  private sessionTimeouts: TimeoutSettings = {}
  private localTimeouts: TimeoutSettings = {}

  constructor(private readonly defaultTimeouts: TimeoutSettings) {}

  /** In milliseconds, by the name of the setting without `_timeout`; 0 if it is off. */
  get timeouts(): TimeoutSettings {
    return { ...this.defaultTimeouts, ...this.sessionTimeouts, ...this.localTimeouts }
  }

  /** `filled` is the statement with its parameters. */
  beforeStatement(statement: PostgresStatement, filled: () => string): void {
    this.isOpaque ||= changesSessionInvisibly(statement)
    this.mayListen ||= /\blisten\b/.test(statement.code)
    this.isReusable &&= !definesCustomSetting(statement)
    if (/^(reset all|discard all)/.test(statement.code)) this.sessionTimeouts = {}
    if (/_timeout|set_config/i.test(statement.sql)) this.noteTimeout(filled())
  }

  /** `exchange` has the exact request and reply. */
  afterStatement(statement: PostgresStatement, exchange: () => string): void {
    const isChange = changesSession(statement)
    const isLockCall = usesSessionLock(statement)
    this.hasChanged ||= isChange
    if (isLockCall) this.lockCalls.push(exchange())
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
    this.localTimeouts = {}
  }

  fingerprint(): unknown {
    return [this.changes, this.lockCalls, [...this.prepared].sort()]
  }

  /** Called when the session holds no advisory lock. */
  forgetLockCalls(): void {
    this.lockCalls = []
  }

  private noteTimeout(sql: string): void {
    const set = SET_TIMEOUT.exec(sql)
    const configured = CONFIGURE_TIMEOUT.exec(sql)
    const reset = new RegExp(`^\\s*reset\\s+${TIMEOUT_NAME}`, 'i').exec(sql)
    const name = (set?.[2] ?? configured?.[1] ?? reset?.[1])?.toLowerCase()
    if (name === undefined) return
    const change = {
      [name]: parseDuration(set?.[3] ?? configured?.[2] ?? 'default') ?? this.defaultTimeouts[name] ?? 0,
    }
    if (/local/i.test(set?.[1] ?? '') || configured?.[3]) this.localTimeouts = { ...this.localTimeouts, ...change }
    else this.sessionTimeouts = { ...this.sessionTimeouts, ...change }
  }
}
