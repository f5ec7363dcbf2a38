/**
 * Without a clock, any time may pass between two steps, so most deadlines can come in any order. One order is certain: a
 * key expires before a deadline that started no earlier and lasts at least as long. Where in doubt, there is no order.
 */
import type { RespValue } from '../../guest/environment/resp.js'

export type Deadline = { readonly id: string; readonly atMs: number }
export type Expiry = Deadline & { readonly database: string; readonly key: string }

/** For each deadline that was given as a duration, the expiries that cannot come after it. */
export type DeadlineOrder = Readonly<Record<string, readonly string[]>>

export const expiryId = (database: string, key: string): string => `expire ${database} ${key}`

/** These give a key a deadline that does not count from the current step. */
const ABSOLUTE = /^(P?EXPIREAT|RENAME(NX)?|COPY|MOVE|SWAPDB|MSETEX|INCREX)$/
const RELATIVE = /^(P?EXPIRE|P?SETEX)$/

/** Finds, in an argument or a script, the options with which a deadline depends on the date: `EXAT`, `PXAT` and `LT`. */
export const mentionsAbsoluteTime = (text: string): boolean => /[EP]XAT|\bLT\b/i.test(text)

/** What one step does to deadlines. The keyspace does not show a renewal, because the server's time stands still. */
export class DeadlineWrites {
  private hasAbsolute = false
  /** A script may have renewed any key. */
  private mayRenewAll = false
  private readonly mayRenew = new Set<string>()
  /** The deadlines that have certainly started in this step. */
  private readonly renewed = new Set<string>()

  /** `database` and `reply` are absent if they are not known. */
  noteCommand([first = '', key = '', ...args]: readonly string[], database?: string, reply?: RespValue): void {
    const name = first.toUpperCase()
    const options = /^(SET|GETEX|P?EXPIRE)$/.test(name) ? args.slice(name === 'GETEX' ? 0 : 1) : []
    this.hasAbsolute ||= ABSOLUTE.test(name) || options.some(mentionsAbsoluteTime)
    if (!RELATIVE.test(name) && !options.some((word) => /^[EP]X$/i.test(word))) return
    this.mayRenew.add(key)
    const isConfirmed = reply?.type === '+' || (reply?.type === ':' && reply.text === '1')
    if (isConfirmed && database !== undefined) this.renewed.add(expiryId(database, key))
  }

  noteScriptCommand(name: string, mayBeAbsolute: boolean): void {
    const mayRenew = RELATIVE.test(name) || name === 'SET' || name === 'GETEX'
    this.hasAbsolute ||= ABSOLUTE.test(name) || (mayRenew && mayBeAbsolute)
    this.mayRenewAll ||= mayRenew
  }

  noteWait(id: string): void {
    this.renewed.add(id)
  }

  /**
   * With a clock, a step runs at the earliest possible time, `nowMs`. If it may have started a deadline beside others, returns
   * the later times at which that would pass each of them. The last moment before the next expiry serves to pass future ones.
   */
  reorderingTimes(before: readonly Expiry[], expiries: readonly Expiry[], nowMs: number): number[] {
    const { isStarted, mayBeStarted } = this.startsSince(before)
    const nextMs = before.find(({ atMs }) => atMs > nowMs)?.atMs ?? nowMs
    const times = expiries
      .filter(mayBeStarted)
      .flatMap((started) =>
        expiries
          .filter((other) => other !== started && !isStarted(other))
          .flatMap((other) => [nowMs + other.atMs - started.atMs + 1, nextMs - 1]),
      )
    return [...new Set(times)].filter((atMs) => atMs > nowMs).sort((a, b) => a - b)
  }

  private startsSince(before: readonly Expiry[]) {
    const previousMs = new Map(before.map(({ id, atMs }) => [id, atMs]))
    const isStarted = ({ id, atMs }: Deadline) => this.renewed.has(id) || previousMs.get(id) !== atMs
    const mayBeStarted = (expiry: Expiry) => this.mayRenewAll || this.mayRenew.has(expiry.key) || isStarted(expiry)
    return { isStarted, mayBeStarted }
  }

  /** `waits` are the timeouts of blocked commands. They may be late, so nothing is certain to come after them. */
  orderAfter(
    before: { readonly expiries: readonly Expiry[]; readonly order: DeadlineOrder },
    expiries: readonly Expiry[],
    waits: readonly Deadline[],
  ): DeadlineOrder {
    if (this.hasAbsolute) return {}
    const { isStarted, mayBeStarted } = this.startsSince(before.expiries)
    const relative = expiries.filter((expiry) => isStarted(expiry) || expiry.id in before.order)
    // Equal durations that start in one step may end a millisecond apart, in either order.
    const startedNow = ({ atMs }: Deadline) =>
      relative.filter((other) => other.atMs < atMs || (other.atMs === atMs && !mayBeStarted(other)))
    const kept = ({ id }: Deadline) =>
      relative.filter((other) => before.order[id]?.includes(other.id) && !mayBeStarted(other))
    const entry = (deadline: Deadline, isNew: boolean) =>
      [deadline.id, (isNew ? startedNow : kept)(deadline).map(({ id }) => id)] as const
    return Object.fromEntries([
      ...relative.map((expiry) => entry(expiry, isStarted(expiry))),
      ...waits.map((wait) => entry(wait, this.renewed.has(wait.id))),
    ])
  }
}
