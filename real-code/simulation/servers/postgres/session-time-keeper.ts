/** Records the times of sessions that `session-times.ts` has chosen to keep. */
import { missingClock } from '../clock.js'
import { unsupported } from './features.js'
import type { SessionTime, SessionTimes } from './session-times.js'

export class SessionTimeKeeper {
  constructor(private readonly kept: readonly SessionTime[]) {}

  /** If so, the clock must advance from the start. */
  get needsClock(): boolean {
    return this.kept.length > 0
  }

  /** Whether a time may be set in the middle of a transaction. */
  get needsClockByStep(): boolean {
    return this.kept.includes('query_start') || this.kept.includes('state_change')
  }

  /** Refuses a statement that names times which would be null, or would all be equal. */
  expectKept(named: readonly SessionTime[], sql: string, hasClock: boolean): void {
    for (const name of named) {
      if (!hasClock) throw missingClock(name)
      if (this.kept.includes(name)) continue
      const remedy = `to have it kept, add "select ${name} from pg_stat_activity" to setup`
      throw unsupported(`${name}, in SQL that is not in the program's code,`, remedy, sql)
    }
  }

  /** Returns whether it has set a time. `event` is the start or the end of a request. */
  note(times: SessionTimes, event: 'start' | 'end', clockMs: number): boolean {
    const names = this.kept.filter((name) => {
      if (name === 'backend_start') return times.backend_start === undefined
      return name === 'state_change' || (name === 'query_start' && event === 'start')
    })
    for (const name of names) times[name] = clockMs
    return names.length > 0
  }
}
