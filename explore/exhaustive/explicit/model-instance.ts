/** What explicit search needs of a model. `../model/` implements it for protocols and for plain machines. */

import type { Encoding } from '../../../kernel/machine/members/index.js'
import type { LivenessProperty } from '../../../properties/internal.js'
import type { Trace } from '../../../traces/index.js'
import type { RowModel } from '../../engine/rows.js'
import type { ShortestOptions } from '../../judging/results.js'
import type { FairLasso } from '../../liveness/graph/liveness.js'
import type { FairModel } from '../../liveness/graph/steps.js'
import type { ProgressChecker } from '../../liveness/progress/index.js'
import type { States } from '../../state-space/states.js'
import type { SearchState } from './breadth-first.js'
import type { TraceBuilder } from './counterexample.js'
import type { SearchOrder } from './depth-first.js'
import type { OutlineSource } from './outline/index.js'
import type { EndedSearch } from './progress.js'
import type { StateFinding } from './property-monitor.js'
import type { ReductionDeclaration, ReductionValidator, SearchedStates } from './reduction/index.js'
import type { ModelStatistics } from './search-report.js'

/** A model in one configuration, with its properties and reductions. It serves one search. */
export interface ModelInstance {
  /** The encoding of states for the engine. */
  readonly rows: RowModel
  /** The calls of the user's code that no cache has answered. */
  countCalls(): number
  /** The distinct steps that simulated programs have taken in this search. A machine has no such count. */
  countProgramSteps?(): number
  /** Returns a way to store the states that suits the values so far better, if there is one. */
  improveEncoding?(states: number): Encoding | undefined
  /** Evaluates the safety and reachability properties in each state. */
  readonly monitor: {
    readonly seeksWitness: boolean
    readonly isDecidedByStep: boolean
    endSteps(): void
    titleOf(name: string): string | undefined
    findings(judged: number): readonly StateFinding[]
    violations(): readonly StateFinding[]
  }
  /** The labelled transitions on which liveness is checked. */
  readonly fair: FairModel
  readonly livenessProperties: readonly LivenessProperty<never>[]
  /** Checks reduction declarations while the search runs. */
  readonly validator: ReductionValidator | undefined
  readonly progress: Pick<ProgressChecker, 'finding'>
  /** Looks for states from which a `finally` cannot be judged, or a liveness goal cannot be reached. */
  checkProgress(search: EndedSearch): void
  /** Called when the search has ended. Confirming and recording what it found repeats some calls, which its budget must not refuse. */
  liftWideWorkLimit?(): void
  statistics(search: SearchState): ModelStatistics
  /** The deadlines of the steps that were taken. Call it only after the search has ended. */
  deadlines?(): readonly number[]
  /** The declarations that the result relies on. */
  declarations(): ReductionDeclaration[]
  /** Throws `ReductionError` if the result may differ from that of an unreduced search. */
  verifyDeclarations(states: SearchedStates, set: States): void
  /** Throws `ModelError` unless a run of the unreduced model reproduces the finding. */
  confirm(finding: StateFinding, set: States): void
  /** Adds the schedule that leads to the state at `index` to a model error. */
  withSchedule(error: unknown, set: States, index: number): unknown
  counterexample(name: string, evidence: SearchEvidence, options: ShortestOptions): Trace
  /** Keeps a safety violation available after the states are released. Its trace does not claim to be shortest. */
  detachCounterexample(violation: StateFinding, evidence: SearchEvidence): TraceBuilder
  /** The state graph for an outline; `undefined` if its transitions are unavailable. */
  outlineSource(set: States): OutlineSource | undefined
}

export interface SearchEvidence {
  readonly set: States
  readonly order: SearchOrder
  /** The violation of a liveness property. */
  readonly lasso?: FairLasso | undefined
}
