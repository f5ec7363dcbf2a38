/** Tracks the timeout settings of a session from its statements, because a waiting session cannot be queried. */
import type { PostgresStatement } from './statements.js'

/** In milliseconds, by the name of the setting without `_timeout`; 0 if it is off. */
export type TimeoutSettings = Readonly<Record<string, number>>

export interface TimeoutChange {
  readonly name: string
  /** The new timeout; `undefined` restores the default. */
  readonly ms: number | undefined
  readonly scope: 'session' | 'transaction' | 'statement'
}

const NAME = '(?<name>lock|statement|transaction|idle_in_transaction_session|idle_session)_timeout'
const CHANGES = [
  `\\bset\\s+(?:(?<local>local)\\s+|session\\s+)?"?${NAME}"?\\s*(?:=|to)\\s*'*(?<value>[^';]*)`,
  `\\bset_config\\s*\\(\\s*'${NAME}'[^,]*,\\s*'?(?<value>[^',]*)'?[^,]*,\\s*(?<local>'?t)?`,
  `\\breset\\s+${NAME}`,
].map((pattern) => new RegExp(pattern, 'gi'))
const UNIT_MS: Readonly<Record<string, number>> = { us: 0.001, s: 1e3, min: 6e4, h: 36e5, d: 864e5 }

/** `undefined` for `DEFAULT`. A value that cannot be read counts as the shortest timeout. */
export function parseDuration(text: string): number | undefined {
  if (/^\s*default\s*$/i.test(text)) return undefined
  const [, amount = 1, unit = ''] = /^\s*([\d.]+)\s*([a-z]*)/.exec(text) ?? []
  return Math.ceil(Number(amount) * (UNIT_MS[unit] ?? 1))
}

export const timeoutChangesIn = (sql: string): TimeoutChange[] =>
  CHANGES.flatMap((pattern) => [...sql.matchAll(pattern)])
    .sort((a, b) => a.index - b.index)
    .map(({ groups }) => ({
      name: groups!.name!.toLowerCase(),
      ms: parseDuration(groups!.value ?? 'default'),
      scope: groups!.local ? 'transaction' : 'session',
    }))

type Scopes = Readonly<Record<TimeoutChange['scope'], TimeoutSettings>>

export class SessionTimeouts {
  private scopes: Scopes = { session: {}, transaction: {}, statement: {} }
  private committed: TimeoutSettings = {}
  private savepoints: (readonly [name: string, scopes: Scopes])[] = []

  constructor(private readonly defaults: TimeoutSettings) {}

  get current(): TimeoutSettings {
    const { session, transaction, statement } = this.scopes
    return { ...this.defaults, ...session, ...transaction, ...statement }
  }

  beforeStatement({ code }: PostgresStatement, changes: readonly TimeoutChange[]): void {
    if (/^(reset all|discard all)/.test(code)) this.scopes = { session: {}, transaction: {}, statement: {} }
    // A setting for the session also replaces one for the transaction.
    for (const { name, ms = this.defaults[name] ?? 0, scope } of changes)
      for (const each of scope === 'session' ? ([scope, 'transaction'] as const) : [scope])
        this.scopes = { ...this.scopes, [each]: { ...this.scopes[each], [name]: ms } }
  }

  /** `isUndone` is true if the statement failed or rolled back. */
  afterStatement({ code }: PostgresStatement, isUndone: boolean): void {
    this.scopes = { ...this.scopes, statement: {} }
    const savepoint = code.slice(code.lastIndexOf(' ') + 1)
    const index = this.savepoints.findLastIndex(([name]) => name === savepoint)
    if (code.startsWith('savepoint')) this.savepoints.push([savepoint, this.scopes])
    else if (code.startsWith('release')) this.savepoints = this.savepoints.slice(0, index < 0 ? undefined : index)
    else if (/^rollback.* to /.test(code)) this.scopes = this.savepoints[index]?.[1] ?? this.scopes
    else if (/^(commit|end|rollback|abort)\b/.test(code)) this.afterTransaction(isUndone)
  }

  afterTransaction(isUndone: boolean): void {
    if (!isUndone) this.committed = this.scopes.session
    this.scopes = { session: this.committed, transaction: {}, statement: {} }
    this.savepoints = []
  }
}
