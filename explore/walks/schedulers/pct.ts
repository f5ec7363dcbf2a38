/**
 * Probabilistic concurrency testing (PCT). Each process (node or client) gets a random priority, and the enabled
 * process with the highest priority runs. At d - 1 random change points, the running process drops to the lowest
 * priority. A bug that needs d ordered events is found with a probability polynomial, not exponential, in the run
 * length.
 *
 * Source: Burckhardt et al., "A Randomized Scheduler with Probabilistic Guarantees of Finding Bugs" (2010), with
 * processes in place of threads. Within a process, the next event is drawn uniformly.
 */

import type { System } from '../../../kernel/index.js'
import { FaultInjector, type Policy, pick, processOf, type RandomSource, type Scheduler } from './scheduler.js'

/** Most runs end well before the depth limit, and change points past the end would be wasted. */
const LENGTH_GUESS = 60
const PRIORITY_MAX = 2 ** 30

export const pct = (depth: number): Scheduler => ({
  name: `pct${depth}`,
  begin: (system, random, depthMax) => new PctPolicy(system, random, depth, Math.min(depthMax, LENGTH_GUESS)),
})

class PctPolicy implements Policy {
  readonly #priorities = new Map<number, number>()
  readonly #changePoints: ReadonlySet<number>
  readonly #injector: FaultInjector
  #step = 0
  /** The last priority assigned at a change point. Decreasing, and below every random priority. */
  #lowest = 0

  constructor(
    readonly system: System,
    readonly random: RandomSource,
    depth: number,
    length: number,
  ) {
    this.#injector = new FaultInjector(random)
    this.#changePoints = new Set(Array.from({ length: depth - 1 }, () => random.nextInt(1, length)))
  }

  weightOf(): number {
    return 1
  }

  choose(_state: readonly number[], steps: readonly number[], faults: readonly number[]): number | undefined {
    this.#step++
    if (this.#injector.wantsFault(steps, faults)) return pick(faults, this.random)
    if (steps.length === 0) return undefined
    const owner = this.#highest(steps)
    if (this.#changePoints.has(this.#step)) {
      this.#lowest--
      this.#priorities.set(owner, this.#lowest)
    }
    const chosen = this.#highest(steps)
    return pick(
      steps.filter((event) => processOf(this.system, event) === chosen),
      this.random,
    )
  }

  #highest(steps: readonly number[]): number {
    let best = processOf(this.system, steps[0]!)
    for (const event of steps) {
      const owner = processOf(this.system, event)
      if (this.#priorityOf(owner) > this.#priorityOf(best)) best = owner
    }
    return best
  }

  #priorityOf(owner: number): number {
    let priority = this.#priorities.get(owner)
    if (priority === undefined) {
      priority = this.random.nextInt(1, PRIORITY_MAX)
      this.#priorities.set(owner, priority)
    }
    return priority
  }
}
