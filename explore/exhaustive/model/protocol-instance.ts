/** A protocol in one configuration, set up for exhaustive search. */

import { isLiveness, isReachability, isStepProperty } from '../../../kernel/base/property-kinds/index.js'
import {
  type AnyProtocol,
  catchModelError,
  ModelError,
  protocolName,
  type Run,
  System,
  type SystemOptions,
} from '../../../kernel/index.js'
import { findDeadlines } from '../../../kernel/internal.js'
import type { LivenessProperty } from '../../../properties/internal.js'
import type { AnyProperty } from '../../../properties/kinds/index.js'
import type { Trace } from '../../../traces/index.js'
import { ClusterRowModel } from '../../engine/cluster/model.js'
import { searchActivityOf } from '../../judging/coverage/activity.js'
import { diagnose } from '../../judging/coverage/diagnose.js'
import { Judge } from '../../judging/judge.js'
import { reachedTrace } from '../../judging/recorded.js'
import type { ShortestOptions } from '../../judging/results.js'
import { refinementActivityOf } from '../../judging/steps/index.js'
import { concretiseLasso, fairCluster, lassoTrace, reductionFlaw } from '../../liveness/graph/index.js'
import type { FairModel } from '../../liveness/graph/steps.js'
import { ProgressChecker } from '../../liveness/progress/index.js'
import { ClusterSpace, type EventFilter } from '../../state-space/cluster-space.js'
import { distanceOf, runTo, withSchedule } from '../../state-space/path.js'
import type { States } from '../../state-space/states.js'
import type { SearchState } from '../explicit/breadth-first.js'
import { ClusterMonitor } from '../explicit/cluster-monitor.js'
import { shortestTrace, type TraceBuilder } from '../explicit/counterexample.js'
import { orderFlaw } from '../explicit/depth-first.js'
import { type EventRestriction, restrictionFilter } from '../explicit/event-restriction.js'
import { ModelChecker, type ModelCheckerOptions } from '../explicit/model-checker.js'
import type { ModelInstance, SearchEvidence } from '../explicit/model-instance.js'
import { clusterOutline } from '../explicit/outline/cluster.js'
import type { OutlineSource } from '../explicit/outline/index.js'
import { checkProgress, type EndedSearch } from '../explicit/progress.js'
import { type StateFinding, stopConditionOf } from '../explicit/property-monitor.js'
import { unblockingStep } from '../explicit/reduction/concrete-run.js'
import {
  ClusterDeclarations,
  clusterVerdicts,
  concreteRunTo,
  ReducedSpace,
  ReductionCheck,
  type ReductionDeclaration,
  type ReductionValidator,
  reductionReport,
  representative,
  type SearchedStates,
  SymmetryCheck,
  samplingValidator,
  VerdictSymmetry,
} from '../explicit/reduction/index.js'
import type { ModelStatistics } from '../explicit/search-report.js'
import { findUnusedHandlers, hasRunHandler } from '../explicit/unused-handlers.js'

/** Creates an event filter for one system, because event ids are specific to a system. */
export type EventFilterOf = (system: System) => EventFilter

export interface ProtocolSearchOptions extends ModelCheckerOptions {
  readonly system?: SystemOptions
  /** Restricts the search, and so the verdict, to runs of the selected events. Default: all events. */
  readonly mayHappen?: EventFilterOf
  /** The same, for a restriction that is compatible with symmetry. Reductions are then checked only on a sample. */
  readonly restriction?: EventRestriction
}

export type ProtocolChecker = ModelChecker<ProtocolInstance>

/** Creates a single search of a protocol. Unlike `searchOf`, it does not retry without an unsound reduction. */
export const protocolChecker = (
  protocol: AnyProtocol,
  properties: readonly AnyProperty[],
  options: ProtocolSearchOptions = {},
): ProtocolChecker => new ModelChecker(new ProtocolInstance(protocol, properties, options), options)

export class ProtocolInstance implements ModelInstance {
  readonly rows: ClusterRowModel
  readonly judge: Judge
  readonly space: ClusterSpace
  readonly reduced: ReducedSpace
  readonly monitor: ClusterMonitor
  readonly fair: FairModel
  readonly livenessProperties: readonly LivenessProperty<never>[]
  readonly validator: ReductionValidator | undefined
  readonly progress: ProgressChecker
  readonly #skipsProgress: boolean
  readonly #isRestricted: boolean
  readonly #check: ReductionCheck | undefined
  readonly #declarations: ClusterDeclarations
  #deadlines: readonly number[] | undefined

  /** Throws `ModelError` if the protocol cannot be set up. */
  constructor(
    protocol: AnyProtocol,
    readonly properties: readonly AnyProperty[],
    options: ProtocolSearchOptions = {},
  ) {
    const { checkReductions = false, restriction } = options
    const system = new System(protocol, options.system)
    const reductions = checkReductions ? {} : (options.reductions ?? {})
    const flaw = reductionFlaw(properties, reductions) ?? orderFlaw(properties, options.order, options.limits ?? {})
    if (flaw !== undefined) throw new ModelError(protocolName(protocol), flaw)
    const space = new ClusterSpace(
      system,
      options.mayHappen?.(system) ?? (restriction && restrictionFilter(restriction)),
    )
    const reduced = new ReducedSpace(system, reductions, restriction)
    const { dropsDead, symmetry } = reduced
    if (dropsDead || checkReductions) system.obsolete.isStrict = true
    const { mayHappen } = space
    const renamings = symmetry?.renamings ?? []
    const onlyStateChanges = restriction?.onlyStateChanges
    this.rows = new ClusterRowModel(system, { dropsDead, mayHappen, onlyStateChanges, renamings })
    this.rows.wideWorkMax = options.wideWorkMax ?? Infinity
    this.judge = new Judge(system)
    this.space = space
    this.reduced = reduced
    this.#declarations = new ClusterDeclarations(reduced, this.judge, properties)
    // Comparing a step property takes all successors of a state, which is too slow for a sample during the search.
    const verdicts = new VerdictSymmetry(
      clusterVerdicts(this.judge),
      properties.filter((property) => !isLiveness(property) && (checkReductions || !isStepProperty(property))),
    )
    this.#check = checkReductions ? new ReductionCheck(system, verdicts) : undefined
    const handlers = restriction && new SymmetryCheck(system, renamings.slice(1))
    this.validator = this.#check ?? samplingValidator(verdicts, renamings.slice(1), handlers)
    this.#isRestricted = restriction !== undefined
    this.#skipsProgress = options.skipsProgress ?? mayHappen !== undefined
    this.monitor = new ClusterMonitor(this.judge, this.rows, properties, stopConditionOf(options), this.#skipsProgress)
    this.fair = fairCluster(space, this.judge)
    this.livenessProperties = properties.filter(isLiveness)
    this.progress = new ProgressChecker(this.judge)
  }

  countCalls(): number {
    return this.rows.system.reactions.size
  }

  countValueWork(): number {
    return this.rows.system.locals.parts.sizeWork + this.monitor.readingWork
  }

  countInFlightMax(): number {
    return this.rows.engine.wasm.inFlightMax()
  }

  listsNetwork(): boolean {
    return this.properties.some((property) => !isLiveness(property) && this.monitor.readsNetwork(property))
  }

  /** Each search has a new system, so the count ignores what a worker has cached of the programs. O(reactions). */
  countProgramSteps(): number {
    const { cluster, locals, reactions } = this.rows.system
    // A log has a runtime for its evictions, but runs no program.
    const isProgram = cluster.nodes.map(({ definition: { runtime } }) => runtime && !runtime.eviction)
    let count = 0
    for (let first = 0; first < reactions.size; first += reactions.countFrom(first))
      if (isProgram[locals.nodeOf(reactions.reaction(first).before)]) count++
    return count
  }

  checkProgress(search: EndedSearch): void {
    if (!this.#skipsProgress) checkProgress(this, search)
  }

  declarations(): ReductionDeclaration[] {
    return this.#declarations.list()
  }

  verifyDeclarations(states: SearchedStates, set: States): void {
    // Verification follows all events, so it cannot cover a search that filters them.
    if (this.space.mayHappen !== undefined) return
    const findings = this.monitor.findings(0)
    const hasWitness = ({ name, kind }: AnyProperty): boolean => {
      const finding = findings.find(({ property }) => property === name)!
      return (
        isReachability({ kind }) && finding.index !== undefined && !catchModelError(() => this.confirm(finding, set))
      )
    }
    const readers = this.properties.filter((property) => this.monitor.readsNetwork(property) && !hasWitness(property))
    this.#declarations.verify(states, readers, () => this.rows.taken())
  }

  confirm(finding: StateFinding, set: States): void {
    if (!this.reduced.isActive) return
    const property = this.properties.find(({ name }) => name === finding.property)!
    const run = this.runOf(finding, set)
    const isReal = isReachability(property)
      ? this.judge.answer(property, run.last) !== false
      : this.judge.failsAt(run, property) === run.length
    if (!isReal) throw this.reduced.irreproducible()
  }

  statistics(search: SearchState): ModelStatistics {
    const { rows } = this
    const { reactions, cluster } = rows.system
    const never = findUnusedHandlers(rows)
    return {
      quiescentStates: this.monitor.quiescentStates,
      isAlive: hasRunHandler(rows.system, never),
      never,
      budgets: cluster.budgets,
      budgetsSpent: rows.budgetsSpent(),
      activity: {
        ...searchActivityOf(rows.system, rows.taken(), rows.budgetsDecremented()),
        ...refinementActivityOf(this.monitor.stepJudges),
      },
      diagnostics: diagnose(rows.system, this.properties),
      handlerCalls: reactions.handlerCalls,
      // Every transition is either a handler call or a cache hit.
      lookups: Math.max(reactions.lookups, search.generated - 1),
      reductions: reductionReport(this.reduced, rows.engine.wasm.dropped(), this.#check),
    }
  }

  deadlines(): readonly number[] {
    this.#deadlines ??= findDeadlines(this.rows.system, this.rows.taken())
    return this.#deadlines
  }

  counterexample(name: string, { set, order, lasso: violation }: SearchEvidence, options: ShortestOptions): Trace {
    const stall = this.progress.counterexample(name, options)
    if (stall !== undefined) return stall
    const property = this.properties.find((candidate) => candidate.name === name)!
    if (isLiveness(property)) {
      const { lasso, graph } = violation!
      return lassoTrace(concretiseLasso(this.judge.system, lasso, graph), property, options.modelFile)
    }
    const finding = this.monitor.findings(0).find((each) => each.property === name)!
    const { index, isStep, undecided } = finding
    const run = this.runOf(finding, set)
    const { modelFile } = options
    if (isReachability(property))
      return reachedTrace(run, property, {
        modelFile,
        minimality: order === 'breadth-first' ? 'shortest' : 'unshrunk',
        searched: { states: set.size, among: 'all' },
        origin: { seed: null, run: null, steps: run.length },
      })
    // An undecided history might hide a shorter counterexample. So might a concrete run that needed extra deliveries to
    // clear a FIFO link.
    const isNearest = order === 'breadth-first' && undecided === undefined && !this.#isRestricted
    const isProved = isNearest && run.length === distanceOf(set, index!) + (isStep ? 1 : 0)
    const isAssumed = this.declarations().some(({ status }) => status === 'assumed')
    return shortestTrace(run, property, this.judge, { ...options, isProved, isAssumed, states: set.size })
  }

  detachCounterexample(finding: StateFinding, { set }: SearchEvidence): TraceBuilder {
    const property = this.properties.find(({ name }) => name === finding.property)!
    const run = this.runOf(finding, set)
    const claim = { isProved: false, isAssumed: true, states: set.size }
    return (options) => shortestTrace(run, property, this.judge, { ...options, ...claim })
  }

  outlineSource(set: States): OutlineSource {
    return clusterOutline(this, set)
  }

  withSchedule(error: unknown, set: States, index: number): unknown {
    const runToState = () => this.runTo(set, index)
    if (this.#check?.choice) return runToState().blame(error, this.#check.choice)
    if (!this.reduced.isActive) return withSchedule(error, runToState)
    const { system } = this.reduced
    return withSchedule(error, runToState, ({ last }, { event, alternative }) => {
      representative(this.reduced, system.successor(last, event, alternative))
    })
  }

  /** Returns the concrete run to a finding, including its violating step. */
  runOf({ property: name, index, isStep }: StateFinding, set: States): Run {
    const run = this.runTo(set, index!)
    const property = this.properties.find((candidate) => candidate.name === name)!
    if (!isStep || !isStepProperty(property)) return run
    const violatingChoice = () => this.judge.stepsOf(property).violatingChoice(run.last, this.space.mayHappen)
    for (let choice = violatingChoice(); ; choice = violatingChoice()) {
      const next = choice ?? unblockingStep(this.reduced, run.last)
      if (next === undefined) throw this.reduced.irreproducible()
      run.take(next)
      if (choice !== undefined) return run
    }
  }

  /** Returns the concrete run on which a state was discovered. */
  runTo(set: States, index: number): Run {
    return this.reduced.isActive ? concreteRunTo(this.reduced, set, index) : runTo(this.space, set, index)
  }
}
