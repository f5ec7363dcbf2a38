/** The result of an exhaustive search, explicit or symbolic. */

import type { DiagnosticReport } from '../../../kernel/guards/index.js'
import type { Budgets } from '../../../kernel/index.js'
import type { FailedAssertion } from '../../../kernel/vocabulary/assertions/index.js'
import type { ValueCount } from '../../engine/value-counts.js'
import type { Activity } from '../../judging/coverage/activity.js'
import type { LivenessFinding } from '../../liveness/graph/index.js'
import type { ProgressFinding } from '../../liveness/progress/index.js'
import type { ResumeInfo, SearchCutoff } from './breadth-first.js'
import type { SearchOrder } from './depth-first.js'
import type { ComponentGrowth } from './growth.js'
import type { StateFinding } from './property-monitor.js'
import type { ReductionDeclaration, ReductionReport } from './reduction/index.js'
import type { UnusedHandlers } from './unused-handlers.js'

/**
 * How a search ended. `complete`: every reachable state was checked. `violation` and `reached`: after the level of the
 * deciding state. `running`: not yet. The other values name the limit that was hit.
 */
export type SearchEnd = 'complete' | 'violation' | 'reached' | 'running' | SearchCutoff['by']

/** The result of a search so far. Survives structured cloning, and contains no timings. */
export interface SearchReport {
  readonly end: SearchEnd
  readonly order: SearchOrder | 'symbolic'
  /** Why the search was stopped. */
  readonly reason?: string
  /** @internal Set if it stopped at a step with too many outcomes, where more time would not help. */
  readonly isTooWide?: true
  /** @internal Set if a larger budget would not help either. */
  readonly isTooWideForAnySearch?: true
  /** The property for which the search continues after the first violation. */
  readonly until?: string
  readonly untilTitle?: string | undefined
  /** Number of distinct states found. */
  readonly distinct: number
  /** Number of initial states and successors, including repeats. */
  readonly generated: number
  /** Number of states whose properties were checked. */
  readonly judged: number
  /** `statesPerDepth[d]` is the number of states at distance `d` from an initial state. */
  readonly statesPerDepth: readonly number[]
  /** Out-degree of the expanded states. */
  readonly branching: { readonly mean: number; readonly max: number }
  /** Number of states without any enabled event, including faults. */
  readonly deadEnds: number
  /** Number of quiescent states; 0 unless there is a `finally` property. */
  readonly quiescentStates: number
  /** Whether any handler other than `init` ran. */
  readonly isAlive: boolean
  /** Handlers, or actions of a machine, that never ran. */
  readonly never: UnusedHandlers
  readonly budgets: Budgets
  /** @internal Present if added timers were counted against the bound, because a search in which they are free stopped after this many states. */
  readonly freeTimerStates?: number
  /** For each finite budget, the number of states in which it is exhausted. */
  readonly budgetsSpent: Readonly<Record<string, number>>
  /** The faults, operations and roles that occurred. Absent for a plain machine, unless it refines another. */
  readonly activity?: Activity
  /** The deadlines beyond the clock's horizon, in ascending order. Present if they were asked for, and the search is complete. */
  readonly deadlines?: readonly number[]
  /** Storage for states: `bytes` in memory and `onDisk` bytes spilled. */
  readonly storage: { readonly wordBits: number; readonly bytes: number; readonly onDisk: number }
  /** Number of calls of user code. */
  readonly handlerCalls: number
  /** Number of memo lookups, including the misses. */
  readonly lookups: number
  /** The size of a symbolic search: its explicit contexts, and the vertices of its decision diagrams. */
  readonly diagrams?: { readonly contexts: number; readonly vertices: number }
  readonly reductions: ReductionReport
  readonly diagnostics?: DiagnosticReport
  /** The declarations that the result relies on, and those that were dropped. */
  readonly declarations: readonly ReductionDeclaration[]
  /** A model error that ended the search after it had found a violation. */
  readonly error?: string
  /** Present if that error is a failed assertion. */
  readonly failedAssertion?: FailedAssertion
  readonly fastest?: ComponentGrowth
  /** The fields or variables with the most distinct values, if the search is unfinished and was asked for them. */
  readonly distinctValues?: readonly ValueCount[]
  readonly resumed?: ResumeInfo
  readonly findings: readonly (StateFinding & LivenessFinding & ProgressFinding)[]
}

export type ModelStatistics = Pick<
  SearchReport,
  'quiescentStates' | 'isAlive' | 'never' | 'budgets' | 'budgetsSpent' | 'reductions'
> &
  Pick<SearchReport, 'handlerCalls' | 'lookups' | 'diagnostics' | 'activity'>
