/** What a worker needs to search one target exhaustively, and the defaults that the suite declares for it. */
import { type Reductions, reductionsFor, type SearchLimits, type SearchOrder } from '../../explore/exhaustive/index.js'
import { currentHost } from '../host/index.js'
import type { FaultBudgets } from '../loading/fault-budgets.js'
import type { Target } from '../loading/targets.js'

/** The folder in which a search is saved periodically, or from which it is resumed. */
export interface CheckpointRequest {
  readonly folder: string
  readonly isResumed: boolean
}

/** The parameters that are sent to the search worker. */
export interface SearchRequest {
  /** Number of search threads. */
  readonly workers: number
  readonly checkpoint: CheckpointRequest | undefined
  /** The folder to which states spill when memory is full. */
  readonly disk: string | undefined
  readonly limits: SearchLimits
  /** See `ModelCheckerOptions`. */
  readonly wideWorkMax?: number
  /** Report the search of the requested scope even if it was cut short, and never a smaller one (`shared-bound.ts`). */
  readonly keepsScope?: true
  /** Continue after the first violation until every property is decided. */
  readonly untilDecided: boolean
  readonly order: SearchOrder | 'symbolic' | 'auto'
  /** Continue after the first violation until this property is decided. */
  readonly until: string | undefined
  /** Continue while only the properties with these names are violated. It is not part of a checkpoint's identity. */
  readonly searchesPast?: readonly string[]
  readonly reductions: Reductions
  /** Debug mode: reduce nothing, and verify the declarations. */
  readonly checkReductions: boolean
  readonly memoryLimitBytes: number
  /** Return a witness trace for each `sometimes`. */
  readonly showsReached: boolean
  /** Compute the outline of the state space for a page, which takes a second pass. */
  readonly outline: boolean
}

export interface TargetSearch {
  readonly target: Target
  readonly faults: FaultBudgets
  readonly request: SearchRequest
}

/** Default share of the machine's memory that a search may use. */
const MEMORY_SHARE = 0.7

/** The outcomes of wide calls that a search of `check` may compute for each state of its limit, and whatever that limit is. */
const WIDE_WORK_PER_STATE = 16
const WIDE_WORK_MIN = 2_000_000

/**
 * Applies the user's budgets on top of those of a declared search. In a scope that a variant inherits, its added timers
 * do not count against the bound on timeouts (`freeTimers`). A bound that the user gives counts every timer.
 */
function overridden({ freeTimers, ...declared }: NonNullable<FaultBudgets>, given: FaultBudgets): FaultBudgets {
  return { ...declared, ...(freeTimers && given?.timeout === undefined && { freeTimers }), ...given }
}

/** A single-threaded, breadth-first search without limits. If the suite declares one, it has its budgets and reductions. */
export function defaultSearchOf(target: Target, faults: FaultBudgets): TargetSearch {
  const { properties, exhaustive, caughtBy } = target
  return {
    target,
    faults: exhaustive?.faults === undefined ? faults : overridden(exhaustive.faults, faults),
    request: {
      // A checkpoint identifies its search by these fields, so their order must not change.
      reductions: reductionsFor(properties, exhaustive),
      // The declared search of a planted bug goes on until the property that must catch it is violated, since the bug
      // may violate others earlier.
      until: exhaustive === undefined ? undefined : (caughtBy ?? undefined),
      limits: {},
      order: 'breadth-first',
      untilDecided: false,
      checkReductions: false,
      memoryLimitBytes: currentHost().memory.available() * MEMORY_SHARE,
      showsReached: false,
      outline: false,
      workers: 1,
      checkpoint: undefined,
      disk: undefined,
    },
  }
}

/** Plans a search of at most `states` states that decides every property. */
export function boundedSearchPlan(target: Target, faults: FaultBudgets, states: number): TargetSearch {
  const search = defaultSearchOf(target, faults)
  // A limit on states alone would let each of them cost a million outcomes.
  const wideWorkMax = Math.max(WIDE_WORK_MIN, WIDE_WORK_PER_STATE * states)
  return {
    ...search,
    request: { ...search.request, limits: { states }, untilDecided: true, wideWorkMax, keepsScope: true },
  }
}
