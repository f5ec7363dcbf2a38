/**
 * The clocks of one node. With ticks, they follow the kernel's clock, and timers move them within a tick. Without
 * ticks, only timers move them.
 */

const EPOCH_MS = Date.UTC(2024, 0, 1)

export class NodeClock {
  /** Whether the current step has looked at the time. A step that has not is the same at any time. */
  wasRead = false
  /** Set if the current step has read the wall clock: where the clock of the next life must start, not to run backwards. */
  resumeMs: number | undefined
  private monotonicMs = 0
  /** The sum of the backward jumps, which affect only the wall clock. */
  private setBackMs = 0
  private now: number | undefined
  private aheadMs = 0

  constructor(
    private readonly tickMs: number | undefined,
    resumeMs = 0,
  ) {
    if (tickMs === undefined) this.setBackMs = -resumeMs
    else this.monotonicMs = resumeMs
  }

  /** The arguments are those of the step's input. */
  beginStep(now: number | undefined, aheadMs = 0): void {
    this.now = now
    this.aheadMs = aheadMs
    this.wasRead = false
    this.resumeMs = undefined
  }

  wall(): number {
    const elapsedMs = this.monotonic() - this.setBackMs
    // The kernel's clock survives a crash, so the start of a tick needs no record.
    this.resumeMs = this.tickMs !== undefined && elapsedMs % this.tickMs === 0 ? 0 : elapsedMs
    return EPOCH_MS + elapsedMs + this.aheadMs
  }

  uptime(): number {
    return this.monotonic() + this.aheadMs
  }

  private monotonic(): number {
    const { tickMs, now } = this
    this.wasRead = true
    if (now === undefined) return this.monotonicMs
    if (tickMs === undefined) return this.advanceTo(now)
    this.setBackMs += Math.max(0, this.tickAt(this.monotonicMs)! - now) * tickMs
    return this.advanceTo(now * tickMs + this.setBackMs)
  }

  /** Without ticks, the host orders timers by their delays, so arming one does not depend on the time. */
  deadlineAfter(delayMs: number): number {
    return (this.tickMs === undefined ? this.monotonicMs : this.monotonic()) + delayMs
  }

  advanceTo(monotonicMs: number): number {
    this.monotonicMs = Math.max(this.monotonicMs, monotonicMs)
    return this.monotonicMs
  }

  /** The tick that contains a monotonic time; `undefined` without ticks. */
  tickAt(monotonicMs: number): number | undefined {
    return this.tickMs === undefined ? undefined : Math.floor((monotonicMs - this.setBackMs) / this.tickMs)
  }

  toString(): string {
    return `${this.monotonicMs} ${this.setBackMs}`
  }
}
