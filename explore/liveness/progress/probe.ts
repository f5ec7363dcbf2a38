/** Decides whether the fault-free continuation of a state can reach a goal. */
import { catchModelError, ModelError, type State } from '../../../kernel/index.js'
import { hasExpiredMessage } from '../../../kernel/system/time/index.js'
import type { Listing } from '../../../kernel/system/workload/index.js'
import type { Judge } from '../../judging/judge.js'
import { ContinuationExplorer, type GoalReachability } from './explorer.js'
import type { ProgressGoal } from './goal.js'
import { listingsFrom, type ProbedWorkloads } from './listings.js'

/** The steps of a walk, and the states of a search, in successive rounds. */
const EFFORTS = [64, 512, 8_192]
/** A simulated program's steps are more expensive, so its last round is smaller. */
const PROGRAM_EFFORTS = [64, 512, 2_048]
/** The steps of a last walk, for a model that needs very many attempts. */
const LONG_WALK_STEPS = 32_768

export type ProbeEffort = 'quick' | 'normal' | 'full'

export class ProgressProbe {
  readonly #explorer: ContinuationExplorer
  readonly #efforts: readonly number[]
  #usesLongWalks: boolean

  /** A `quick` probe skips the last round, and only a `full` one takes the long walk. */
  constructor(
    judge: Judge,
    goalFor: (judge: Judge) => ProgressGoal,
    effort: ProbeEffort = 'full',
    readonly workloads: ProbedWorkloads = 'all',
  ) {
    const goal = goalFor(judge)
    this.#explorer = new ContinuationExplorer(judge.system, goal)
    const isProgram = judge.system.cluster.protocol.definition.runtime !== undefined
    const efforts = isProgram ? PROGRAM_EFFORTS : EFFORTS
    this.#efforts = effort === 'quick' ? efforts.slice(0, -1) : efforts
    this.#usesLongWalks = effort === 'full' && !isProgram && goal.stableUnder === undefined
  }

  get error(): string | undefined {
    return this.#explorer.error?.message
  }

  /** A step that fails with a model error is not taken. That neither reaches the goal nor proves it unreachable. */
  probe(state: State): GoalReachability {
    const listings = listingsFrom(this.#explorer.system, state, this.workloads)
    if (listings.length === 0) return this.probeIn(state, undefined)
    for (const listing of listings) {
      const result = this.probeIn(state, listing)
      if (result !== 'reachable') return result
    }
    return 'reachable'
  }

  /** Like `probe`, in one listed workload of an open one. A run in which a message has expired need not finish. */
  probeIn(state: State, listing: Listing | undefined): GoalReachability {
    const explorer = this.#explorer
    if (hasExpiredMessage(explorer.system, state)) return 'reachable'
    explorer.continuation.listing = listing
    explorer.forgetFailures()
    const result = catchModelError(() => this.#probe(explorer.continuation.enter(state)))
    if (!(result instanceof ModelError)) return result
    explorer.error ??= result
    return 'not-found'
  }

  #probe(start: State): GoalReachability {
    const explorer = this.#explorer
    for (const effort of this.#efforts) {
      const result = explorer.walk(start, effort) === 'goal' ? 'reachable' : explorer.search(start, effort)
      if (result !== 'not-found') return result
    }
    // After one stall, no further long walk can save the pass.
    this.#usesLongWalks &&= explorer.walk(start, LONG_WALK_STEPS) === 'goal'
    return this.#usesLongWalks ? 'reachable' : 'not-found'
  }
}
