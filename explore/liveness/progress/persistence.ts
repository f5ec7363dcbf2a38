/** Decides whether a predicate can stay satisfied, as `eventuallyAlways` requires. */
import type { State } from '../../../kernel/index.js'
import type { Fairness } from '../../../properties/internal.js'
import type { Continuation } from '../../state-space/continuation.js'
import { isForced } from '../graph/labels.js'
import { StateSet } from './state-set.js'

/** A predicate that stays satisfied for this many fair steps counts as stable. */
export const STABLE_STEPS = 256
/** A fair event that would falsify the predicate may wait this many steps for another one to disable it. */
const POSTPONED_STEPS_MAX = 64

export class PersistenceTest {
  readonly #stable: StateSet
  readonly #unstable: StateSet

  constructor(
    readonly continuation: Continuation,
    readonly holds: (state: State) => boolean,
    readonly fairness: Fairness,
  ) {
    this.#stable = new StateSet(continuation.system)
    this.#unstable = new StateSet(continuation.system)
  }

  /** `start` satisfies the predicate. */
  isStable(start: State): boolean {
    if (this.#unstable.has(start)) return false
    const path = [start]
    const isStable = this.#walk(path)
    // The later states of a walk were observed for fewer steps.
    const [known, states] = isStable ? [this.#stable, path.slice(0, STABLE_STEPS / 2)] : [this.#unstable, path]
    for (const state of states) if (this.continuation.isIndependentOfListing(state)) known.add(state)
    return isStable
  }

  /** Takes the event that has waited longest, among those that keep the predicate satisfied. Fair events come first. */
  #walk(path: State[]): boolean {
    let enabledSince = new Map<number, number>()
    const eventCounts: number[] = []
    for (let step = 0; step < 2 * STABLE_STEPS; step++) {
      const state = path.at(-1)!
      if (this.#stable.has(state)) return true
      const events = this.continuation.events(state)
      enabledSince = new Map(events.map((event) => [event, enabledSince.get(event) ?? step]))
      events.sort((a, b) => enabledSince.get(a)! - enabledSince.get(b)!)
      const fair = events.filter((event) => this.#isFair(event))
      if (fair.length === 0) return true
      eventCounts[step] = events.length
      // Only events that were already enabled go first. Counting later ones would let a growing backlog extend the wait.
      const since = enabledSince.get(fair[0]!)!
      if (step - since > POSTPONED_STEPS_MAX + 2 * eventCounts[since]!) return false
      if (step >= STABLE_STEPS && fair.every((event) => this.#satisfyingSuccessor(state, event))) return true
      let next: State | undefined
      for (const event of [...fair, ...events.filter((event) => !this.#isFair(event))]) {
        next = this.#satisfyingSuccessor(state, event)
        if (next === undefined) continue
        enabledSince.delete(event)
        break
      }
      if (next === undefined) return false
      path.push(next)
    }
    return false
  }

  #satisfyingSuccessor(state: State, event: number): State | undefined {
    const count = this.continuation.alternativeCount(state, event)
    for (let alternative = 0; alternative < count; alternative++) {
      const next = this.continuation.after(state, { event, alternative })
      if (next !== undefined && this.holds(next)) return next
    }
    return undefined
  }

  #isFair(event: number): boolean {
    return isForced(this.fairness, this.continuation.system, event)
  }
}
