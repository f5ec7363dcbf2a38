/**
 * Detects that a timeout of the server itself may have fired. A stopped clock does not prevent that: libfaketime shows the
 * real time to a signal handler that interrupts a wait. Only the search may end a wait, so the step is repeated.
 */
import { ServerRefusal } from '../driver.js'
import type { Backend } from './backend.js'
import type { TimeoutSettings } from './timeouts.js'
import type { ErrorFields } from './wire.js'

export const realTimeout = (): ServerRefusal =>
  new ServerRefusal(
    'a timeout of the session, such as lock_timeout, repeatedly ran out in real time. Set it to 1 s or more: the search still lets it end a wait',
    { isTransient: true },
  )

/** `isCancelled` if Faultline has cancelled the statement, which gives the same code as `statement_timeout`. */
export const isTimeoutError = ({ R: routine, C: code }: ErrorFields, isCancelled: boolean): boolean =>
  routine === 'ProcessInterrupts' && !(isCancelled && code === '57014')

/** Treats a timeout as expired at half its duration, as a safety margin: a terminated session releases its locks silently. */
export const isNearExpiry = (timeoutMs: number | undefined, startedAt: number): boolean =>
  2 * (performance.now() - startedAt) >= (timeoutMs || Infinity)

/**
 * The server leaves the alarm of a cancelled timer armed, such as that of `authentication_timeout` for the first minute
 * (`schedule_alarm` in `timeout.c`). Its handler would see the real time, and fire every timer, even `deadlock_timeout`.
 * After an early signal, the next timer replaces that alarm. The session must be idle, so that no timer is running.
 */
export function discardStaleAlarm(backend: Backend, timeouts: TimeoutSettings): void {
  if (!timeouts.idle_session) backend.signal('SIGALRM')
}

export class RealTimers {
  private sentAt = performance.now()
  private begunAt = this.sentAt

  noteRequest(): void {
    this.sentAt = performance.now()
  }

  noteTransactionStart(): void {
    this.begunAt = performance.now()
  }

  /** Uses elapsed time rather than the error, which a PL/pgSQL exception handler may swallow. */
  mayHaveEndedWait({ lock, statement }: TimeoutSettings): boolean {
    return performance.now() - this.sentAt >= Math.min(lock || Infinity, statement || Infinity)
  }

  mayEndSession(timeouts: TimeoutSettings, activity: 'idle' | 'idle-in-transaction' | 'blocked'): boolean {
    if (activity === 'idle') return isNearExpiry(timeouts.idle_session, this.sentAt)
    if (isNearExpiry(timeouts.transaction, this.begunAt)) return true
    return activity !== 'blocked' && isNearExpiry(timeouts.idle_in_transaction_session, this.sentAt)
  }
}
