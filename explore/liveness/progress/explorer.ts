/** Walks and searches the fault-free continuation of a system. */
import seedrandom from 'seedrandom'
import { EVENT, kindOf, type ModelError, type State, type System } from '../../../kernel/index.js'
import { NETWORK_BIT } from '../../../kernel/system/index.js'
import { Continuation } from '../../state-space/continuation.js'
import type { ProgressGoal } from './goal.js'
import { entryCountOf } from './growth.js'
import { PersistenceTest } from './persistence.js'
import { StateSet } from './state-set.js'

/** `unreachable` is a proof. `not-found` means that the limits were hit, or that a handler failed. */
export type GoalReachability = 'reachable' | 'unreachable' | 'not-found'

/**
 * A walk is `endless` if it has taken all its steps, or the nodes' collections keep growing. One that is `cut short`, by its cost or
 * by handlers that fail, says nothing about the goal.
 */
export type WalkEnd = 'goal' | 'dead end' | 'endless' | 'cut short'

/** While there is other work, a walk lets time pass in one step out of this many. */
const TIME_STEP_ODDS = 8
/** After this many ticks without any change, a walk looks for the next deadline, and skips to it. */
const IDLE_TICKS = 4
/** A state with this many additional messages in flight is not followed, because each step costs more than the last. */
const BACKLOG_MAX = 128
/** A probe gives up after this many calls of handlers that fail. They are not memoised, and cost as much as thousands of steps. */
const FAILURES_MAX = 128
/** Maximum growth of the nodes' collections during a probe. Without it, logging every retry makes a probe quadratic. */
const GROWTH_MAX = 1_024
/** Number of states between growth checks, each of which traverses the whole state. */
const GROWTH_CHECK_INTERVAL = 256
/** Number of remembered states at which they are forgotten, to bound memory. */
const REMEMBERED_MAX = 2_000_000

export class ContinuationExplorer {
  readonly system: System
  readonly continuation: Continuation
  readonly #goal: ProgressGoal
  readonly #persistence: PersistenceTest | undefined
  #reaching: StateSet
  /** The first error of a step that could not be taken. */
  error: ModelError | undefined
  #failures = 0

  constructor(system: System, goal: ProgressGoal) {
    this.system = system
    this.#goal = goal
    this.continuation = new Continuation(this.system, goal, (error) => {
      this.error ??= error
      this.#failures++
    })
    this.#persistence = goal.stableUnder && new PersistenceTest(this.continuation, goal.isMet, goal.stableUnder)
    this.#reaching = new StateSet(this.system)
  }

  /** Begins the probe of another state. */
  forgetFailures(): void {
    this.error = undefined
    this.#failures = 0
  }

  /** A random walk that prefers pending work to timeouts, as a healthy system does. It finds deep goals. `isSpent` is asked before each step. */
  walk(start: State, stepsMax: number, isSpent?: () => boolean): WalkEnd {
    if (this.#reaching.size > REMEMBERED_MAX) this.#reaching = new StateSet(this.system)
    if (this.#reaching.has(start)) return 'goal'
    const path = [start]
    const end = this.#extend(path, stepsMax, isSpent)
    if (end === 'goal') for (const state of path) this.#remember(state)
    return end
  }

  /** Finds goals that need a rare order of events, and proofs that there is none. */
  search(start: State, statesMax: number): GoalReachability {
    const result = this.#breadthFirst(start, statesMax)
    if (result === 'reachable') this.#remember(start)
    return result === 'not-found' && this.#isUnreachableWithAnyMessages(start, statesMax / 2) ? 'unreachable' : result
  }

  #remember(state: State): void {
    if (this.continuation.isIndependentOfListing(state)) this.#reaching.add(state)
  }

  #isMet(state: State): boolean {
    return this.#goal.isMet(state, this.continuation.listing)
  }

  #isKnownToReach(state: State): boolean {
    return this.#reaching.has(state) || (this.#isMet(state) && (this.#persistence?.isStable(state) ?? true))
  }

  /** Appends the states of the walk to `path`. */
  #extend(path: State[], stepsMax: number, isSpent?: () => boolean): WalkEnd {
    const draws = randomDrawsFor(stepsMax)
    const lengthMax = path[0]!.length + BACKLOG_MAX
    let idleTicks = 0
    for (let step = 0; !this.#isKnownToReach(path.at(-1)!); step++) {
      const state = path.at(-1)!
      if (state.length >= lengthMax || this.#failures > FAILURES_MAX) return 'cut short'
      if (step >= stepsMax || this.#hasOutgrown(path[0]!, state, path.length)) return 'endless'
      if (isSpent?.()) return 'cut short'
      const at = 3 * (step + 1)
      const events = this.continuation.events(state, draws[at]! % TIME_STEP_ODDS !== 0)
      if (events.length === 0) return 'dead end'
      const event = events[draws[at + 1]! % events.length]!
      const count = this.continuation.alternativeCount(state, event)
      const next =
        count === 0 ? undefined : this.continuation.after(state, { event, alternative: draws[at + 2]! % count })
      if (next === undefined && events.length === 1 && count <= 1 && this.continuation.events(state).length === 1)
        return 'dead end'
      const isTick = kindOf(event) === EVENT.tick
      if (isTick) idleTicks++
      else if (next?.some((word, slot) => word !== state[slot])) idleTicks = 0
      path.push(isTick && idleTicks === IDLE_TICKS ? this.continuation.skipIdleTicks(next!) : (next ?? state))
    }
    return 'goal'
  }

  /** `count` is the number of states visited so far. Returns false between growth checks. */
  #hasOutgrown(start: State, state: State, count: number): boolean {
    if (count % GROWTH_CHECK_INTERVAL !== 0) return false
    return entryCountOf(this.system, state) - entryCountOf(this.system, start) > GROWTH_MAX
  }

  #breadthFirst(start: State, statesMax: number): GoalReachability {
    const seen = new StateSet(this.system)
    seen.add(start)
    const queue = [start]
    let result: GoalReachability = 'unreachable'
    for (const state of queue) {
      if (queue.length > statesMax || state.length >= start.length + BACKLOG_MAX) return 'not-found'
      if (this.#failures > FAILURES_MAX) return 'not-found'
      for (const next of this.continuation.successors(state)) {
        if (next === undefined) result = 'not-found'
        if (next === undefined || !seen.add(next)) continue
        if (this.#isKnownToReach(next)) return 'reachable'
        queue.push(next)
        if (this.#hasOutgrown(start, next, queue.length)) return 'not-found'
      }
    }
    return result
  }

  /**
   * A timer that resends makes the states infinite, because copies pile up. This search drops the network from the state,
   * and lets every message that was ever sent arrive any number of times, which only adds behaviours. A state that meets
   * the goal still does with its network emptied, unless the goal reads the network or the network repeats.
   */
  #isUnreachableWithAnyMessages(start: State, stepsMax: number): boolean {
    const { at, cluster } = this.system
    if (cluster.repeats) return false
    const seen = new StateSet(this.system)
    const found: { readonly state: State; tried: number }[] = []
    const envelopes: number[] = []
    const add = (state: State): boolean => {
      for (const envelope of state.slice(at.network)) if (!envelopes.includes(envelope)) envelopes.push(envelope)
      const emptied = state.slice(0, at.network)
      if (!seen.add(emptied)) return true
      found.push({ state: emptied, tried: -1 })
      return !this.#isMet(emptied) && !this.#hasOutgrown(start, emptied, found.length)
    }
    if (!add(start)) return false
    for (let steps = 0; found.some(({ tried }) => tried < envelopes.length);)
      for (const entry of found)
        for (; entry.tried < envelopes.length; entry.tried++) {
          if (++steps > stepsMax) return false
          const state = entry.tried < 0 ? entry.state : [...entry.state, envelopes[entry.tried]!]
          for (const next of this.continuation.successors(state)) if (next === undefined || !add(next)) return false
        }
    return !this.#goal.hasRead(NETWORK_BIT)
  }
}

const DRAWS = new Map<number, Uint32Array>()

/** Three random numbers per step. Every walk of one length uses the same, so a walk depends only on its first state. */
function randomDrawsFor(steps: number): Uint32Array {
  let draws = DRAWS.get(steps)
  if (draws === undefined) {
    const random = seedrandom.alea(String(steps))
    draws = Uint32Array.from({ length: 3 * (steps + 1) }, () => random.int32())
    DRAWS.set(steps, draws)
  }
  return draws
}
