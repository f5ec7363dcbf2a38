/**
 * Keeps the housekeeping of database drivers out of the search. A driver is a package that has opened a connection, or a
 * pool. It batches writes with `setImmediate`, and keeps idle, keep-alive and connect timers that could fire at any step.
 * The timeouts of requests are not housekeeping: a program must cope with a request that times out and still takes effect.
 */
import type { TimerRequest } from '../environment/port.js'
import { running } from '../environment/running.js'
import { callingPackage } from '../environment/stack.js'

/** Delays before a new attempt to connect are shorter, or start when a connection fails. */
const DORMANT_DELAY_MIN_MS = 1_000
/** Longer timers limit the lifetime of a connection, which postgres.js does by default. */
const REQUEST_TIMEOUT_MAX_MS = 15 * 60_000

export class DriverTimers {
  /** Whether a connection has failed in the current step. */
  isRecovering = false
  private readonly drivers = new Set<string | undefined>()
  /** A timer keeps its owner when it repeats or is refreshed. */
  private readonly owners = new WeakMap<TimerRequest, string | undefined>()

  /** Records the caller as a driver. */
  noteConnection(): void {
    this.drivers.add(callingPackage())
  }

  /** The package that is setting a timer, if that timer may be housekeeping. */
  ownerOf(request: TimerRequest): string | undefined {
    const { delayMs, isPooled } = request
    const isCandidate = delayMs === 0 ? !isPooled : delayMs >= DORMANT_DELAY_MIN_MS && !this.isRecovering
    if (!this.owners.has(request)) this.owners.set(request, isCandidate ? callingPackage() : undefined)
    return this.owners.get(request)
  }

  /** Whether the timer may be the timeout of a request. A pool only times its idle connections and its waiters. */
  mayTimeRequest(owner: string | undefined, { delayMs, repeats }: TimerRequest): boolean {
    return this.drivers.has(owner) && !repeats && delayMs <= REQUEST_TIMEOUT_MAX_MS
  }

  isDriver(owner: string | undefined): owner is string {
    return owner !== undefined && (this.drivers.has(owner) || running.host.isPool(owner))
  }
}
