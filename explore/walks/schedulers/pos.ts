/**
 * Partial order sampling (POS). Each event gets a random priority when it is first enabled, and the highest runs next.
 * Events that race with it (those of the same process) then get new priorities. This samples orders of dependent events
 * instead of interleavings, most of which differ only in the order of independent events.
 *
 * Source: Yuan, Yang & Gu, "Partial Order Aware Concurrency Sampling" (2018).
 */
import type { System } from '../../../kernel/index.js'
import { FaultInjector, type Policy, pick, processOf, type RandomSource, type Scheduler } from './scheduler.js'

const PRIORITY_MAX = 2 ** 30

export const pos: Scheduler = {
  name: 'pos',
  begin: (system, random) => new PosPolicy(system, random),
}

class PosPolicy implements Policy {
  readonly #priorities = new Map<number, number>()
  readonly #injector: FaultInjector

  constructor(
    readonly system: System,
    readonly random: RandomSource,
  ) {
    this.#injector = new FaultInjector(random)
  }

  weightOf(): number {
    return 1
  }

  choose(_state: readonly number[], steps: readonly number[], faults: readonly number[]): number | undefined {
    if (this.#injector.wantsFault(steps, faults)) return pick(faults, this.random)
    if (steps.length === 0) return undefined
    let chosen = steps[0]!
    for (const event of steps) if (this.#priorityOf(event) > this.#priorityOf(chosen)) chosen = event
    const owner = processOf(this.system, chosen)
    for (const event of steps) if (processOf(this.system, event) === owner) this.#priorities.delete(event)
    return chosen
  }

  #priorityOf(event: number): number {
    let priority = this.#priorities.get(event)
    if (priority === undefined) {
      priority = this.random.nextInt(1, PRIORITY_MAX)
      this.#priorities.set(event, priority)
    }
    return priority
  }
}
