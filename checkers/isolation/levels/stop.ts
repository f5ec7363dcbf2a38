/** Lets the long loops of the decision procedures end soon after `shouldStop` becomes true. */
import type { Limits } from '../../verdict.js'

export const STOPPED = { verdict: 'unknown', reason: 'the search was told to stop' } as const

/** Unwinds a decision procedure, which then returns `unknown`. */
export class Stopped extends Error {}

const POLL_INTERVAL = 4096

export class StopPoller {
  #work = 0

  constructor(private readonly limits: Limits) {}

  /**
   * Counts work, in iterations of an inner loop.
   * @throws Stopped
   */
  step(work = 1): void {
    this.#work += work
    if (this.#work < POLL_INTERVAL) return
    this.#work = 0
    this.poll()
  }

  /** @throws Stopped */
  poll(): void {
    if (this.limits.shouldStop?.()) throw new Stopped()
  }
}
