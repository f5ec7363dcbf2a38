/**
 * Holds sessions at the preemption points of their routines. A session announces a point with a notice, and then waits
 * for an advisory lock of the monitor. There are two locks for each process, so that the next gate is closed before one opens.
 */
import type { Backend } from './backend.js'
import { BYPASS_KEY, GATE_KEY, PREEMPTION_STATE } from './instrumentation.js'
import { blockersOf } from './locks.js'
import { type Frame, readErrorFields } from './wire.js'

export interface PreemptionPoint {
  readonly routine: string
  /** The statement that follows the point. */
  readonly text: string
  /** Whether that statement may make several queries, with no point between them. */
  readonly isCompound?: boolean
  /** Whether the transaction has one snapshot for all its queries. */
  readonly keepsSnapshot?: boolean
  /** The duration, if the point is a call of `pg_sleep`. */
  readonly sleepMs?: number
}

export const announcesPreemption = ({ type, body }: Frame): boolean =>
  type === 'N' && body.includes(`\0C${PREEMPTION_STATE}\0`)

export function readPreemption(notice: Frame): PreemptionPoint {
  const { M: message = '', D: isolation = '' } = readErrorFields(notice)
  const seconds = /^sleep (.*)/.exec(message)?.[1]
  if (seconds !== undefined)
    return { routine: 'pg_sleep', text: `sleeps for ${seconds} s`, sleepMs: Math.ceil(Number(seconds) * 1000) }
  const [routine, text, isCompound] = JSON.parse(Buffer.from(message, 'hex').toString()) as [string, string, boolean]
  return { routine, text, isCompound, keepsSnapshot: !isolation.startsWith('read') }
}

export class PreemptionGates {
  /** The key of the closed gate, by process. */
  private readonly closed = new Map<number, number>()
  private readonly bypassed = new Set<number>()
  private latest: Promise<unknown> = Promise.resolve()

  constructor(private readonly monitor: Backend) {}

  async add(pid: number): Promise<void> {
    await this.inTurn(() => this.monitor.run(`select pg_advisory_lock(${GATE_KEY}, ${pid})`))
    this.closed.set(pid, GATE_KEY)
  }

  async remove(pid: number): Promise<void> {
    await this.inTurn(() => this.monitor.run(`select pg_advisory_unlock(${this.closed.get(pid)}, ${pid})`))
    this.closed.delete(pid)
  }

  /** Resolves once the process waits at its gate. Until then it may hold an internal lock, and must not be stopped. */
  async arrival(pid: number): Promise<void> {
    while ((await this.inTurn(() => blockersOf(this.monitor, [pid])))[0]!.length === 0);
  }

  /** Lets the process through one gate. */
  async open(pid: number): Promise<void> {
    const key = this.closed.get(pid)!
    const next = key === GATE_KEY ? GATE_KEY + 1 : GATE_KEY
    this.closed.set(pid, next)
    await this.inTurn(() =>
      this.monitor.query(`select pg_advisory_lock(${next}, ${pid}), pg_advisory_unlock(${key}, ${pid})`),
    )
  }

  /** While bypassed, a process stops only in `pg_sleep`. */
  async setBypass(pid: number, isOn: boolean): Promise<void> {
    if (isOn === this.bypassed.has(pid)) return
    this.bypassed[isOn ? 'add' : 'delete'](pid)
    await this.inTurn(() => this.monitor.run(`select pg_advisory_${isOn ? 'lock' : 'unlock'}(${BYPASS_KEY}, ${pid})`))
  }

  /** Several sessions end at once in a reset, but the monitor runs one query at a time. */
  private inTurn<Result>(query: () => Promise<Result>): Promise<Result> {
    const result = this.latest.then(query)
    this.latest = result
    return result
  }
}
