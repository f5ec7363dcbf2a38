/**
 * Looks for added timers that fire without end, such as one that counts its attempts in the node's state, or one that replies set
 * again. No search finishes while they are free. The answer only selects a search, so a wrong one cannot change a verdict.
 */
import { catchModelError, type State, type System } from '../../kernel/index.js'
import { seededSource } from '../walks/seeded-source.js'
import { walk } from '../walks/walk.js'

/** A run with this many free firings, each into a new state, is taken to be endless. */
const FIRINGS_MAX = 100
/** The random runs whose free firings are the starting points, and their length. */
const RUNS = { count: 20, depth: 100 }
/** The most steps to try between two firings, and in all. */
const STEPS_PER_FIRING = 400
const STEPS_MAX = 40_000

export function hasEndlessTimer(system: System): boolean {
  if (system.freeTimers === undefined || system.cluster.budgets.timeout === Infinity) return false
  // The searches report a handler that fails.
  return catchModelError(() => new FiringChain(system).isEndless()) === true
}

class FiringChain {
  #stepsLeft = STEPS_MAX

  constructor(private readonly system: System) {}

  isEndless(): boolean {
    const { system } = this
    for (let index = 0; index < RUNS.count && this.#stepsLeft > 0; index++) {
      const { states, choices } = walk(system, seededSource(`endless timers ${index}`), RUNS.depth)
      const starts = states.filter((state, i) => i < choices.length && system.isFreeFiring(state, choices[i]!.event))
      if ([...new Set([starts[0], starts.at(-1)])].some((start) => start && this.#goesOnFrom(start))) return true
    }
    return false
  }

  #goesOnFrom(start: State): boolean {
    const reached = new Set<string>()
    for (let state: State | undefined = start; state !== undefined; state = this.#nearestFiring(state, reached))
      if (reached.add(this.#keyOf(state)).size > FIRINGS_MAX) return true
    return false
  }

  /** Searches breadth-first, without faults, for a free firing into a state that is not in `reached`. */
  #nearestFiring(start: State, reached: ReadonlySet<string>): State | undefined {
    const { system } = this
    const queue = new Map([[this.#keyOf(start), start]])
    const limit = Math.max(0, this.#stepsLeft - STEPS_PER_FIRING)
    for (const state of queue.values()) {
      const steps: number[] = []
      system.enabled(state, steps, [])
      for (const event of steps)
        for (let alternative = 0; alternative < system.alternativeCount(state, event); alternative++) {
          if (this.#stepsLeft-- <= limit) return undefined
          const after = system.successor(state, event, alternative)
          const key = this.#keyOf(after)
          if (system.isFreeFiring(state, event) && !reached.has(key)) return after
          if (!queue.has(key)) queue.set(key, after)
        }
    }
    return undefined
  }

  #keyOf(state: State): string {
    const { network } = this.system.at
    return `${state.slice(0, network)} ${state.slice(network).sort()}`
  }
}
