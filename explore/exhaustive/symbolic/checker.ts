/** The symbolic model checker: runs one search of a protocol, confirms its findings by real runs, and reports. */
import {
  isHistoryProperty,
  isLiveness,
  isQuiescenceProperty,
  isReachability,
  isStepProperty,
} from '../../../kernel/base/property-kinds/index.js'
import { type AnyProtocol, ModelError, protocolName, type Run, type State, System } from '../../../kernel/index.js'
import { findDeadlines } from '../../../kernel/internal.js'
import { InapplicableReduction, ReductionError } from '../../../kernel/system/index.js'
import type { AnyProperty } from '../../../properties/kinds/index.js'
import { shrinkRun, type Trace } from '../../../traces/index.js'
import { FieldValues, mostValuesFirst } from '../../engine/value-counts.js'
import { searchActivityOf } from '../../judging/coverage/activity.js'
import { diagnose } from '../../judging/coverage/diagnose.js'
import { Judge } from '../../judging/judge.js'
import { checkedTrace, reachedTrace } from '../../judging/recorded.js'
import type { ShortestOptions } from '../../judging/results.js'
import { type SearchError, toSearchError } from '../../judging/search-error.js'
import { refinementActivityOf } from '../../judging/steps/index.js'
import { awaitsAnswer, ProgressChecker } from '../../liveness/progress/index.js'
import { withSchedule } from '../../state-space/path.js'
import type { TraceBuilder } from '../explicit/counterexample.js'
import { isUnfinished } from '../explicit/growth.js'
import type { SearchAttempt } from '../explicit/model-checker.js'
import type { StateFinding } from '../explicit/property-monitor.js'
import { concreteRunAlong, unblockingStep } from '../explicit/reduction/concrete-run.js'
import { ClusterDeclarations, ReducedSpace, reductionReport, representative } from '../explicit/reduction/index.js'
import type { SearchReport } from '../explicit/search-report.js'
import { findUnusedHandlers, hasRunHandler } from '../explicit/unused-handlers.js'
import { exceededBudget } from './budget.js'
import { StoreFull } from './diagram/index.js'
import { type DecidingState, SymbolicMonitor } from './monitor.js'
import { PathFinder } from './path-finder.js'
import { listStates, sampleStates, someStateOf } from './progress.js'
import { NOT_MEASURED, type SymbolicOptions, UNSUPPORTED_LIVENESS } from './report.js'
import { SymbolicSpace } from './space.js'
import { SymbolicStepMonitor } from './step-monitor.js'
import { IN_FLIGHT_MAX, TooManyMessages } from './transitions.js'
import { verifyObsoleteSymbolically } from './verify-obsolete.js'

/** Just below a power of two, because the store doubles its array when it is full. */
const COLLECT_AT_BYTES = 448 * 2 ** 20
/** The share of a memory limit that vertices may take before a collection. Tables, caches and the copy need the rest. */
const COLLECT_AT_SHARE = 1 / 10
const INITIAL_QUOTA = 2 ** 12

/** Unwinds the search when it is told to stop. */
class Interrupted extends Error {}

/** A real run that ends in the first of its states that decides the property. */
interface Witness {
  readonly property: AnyProperty
  readonly run: Run
  readonly threw: string | undefined
}

export class SymbolicChecker implements SearchAttempt {
  /** The diagrams are typed arrays, which the runtime accounts for. */
  readonly unaccountedBytes = 0
  readonly #system: System
  readonly #fieldValues: FieldValues
  readonly #judge: Judge
  readonly #reduced: ReducedSpace
  readonly #space: SymbolicSpace
  readonly #monitor: SymbolicMonitor
  readonly #steps: SymbolicStepMonitor
  readonly #paths: PathFinder
  readonly #progress: ProgressChecker
  readonly #witnesses = new Map<string, Witness>()
  #shouldStop: () => string | undefined = () => undefined
  #end: SearchReport['end'] = 'running'
  #reason: string | undefined
  #error: SearchError | undefined
  #deadlines: readonly number[] | undefined
  #polls = 0
  #isExplored = false

  /** Throws `ModelError` if the protocol cannot be set up. */
  constructor(
    protocol: AnyProtocol,
    readonly properties: readonly AnyProperty[],
    readonly options: SymbolicOptions = {},
  ) {
    const { memoryLimitBytes = Infinity, quota = INITIAL_QUOTA } = options
    this.#system = new System(protocol, options.system)
    this.#fieldValues = new FieldValues(this.#system)
    this.#judge = new Judge(this.#system)
    this.#reduced = new ReducedSpace(this.#system, { obsolete: options.reductions?.obsolete ?? false })
    if (this.#reduced.dropsDead) this.#system.obsolete.isStrict = true
    this.#space = new SymbolicSpace(this.#system, {
      dropsObsolete: this.#reduced.dropsDead,
      collectAtBytes: Math.min(COLLECT_AT_BYTES, COLLECT_AT_SHARE * memoryLimitBytes),
      quota,
      poll: () => {
        const reason = this.#shouldStop() ?? this.#exceededBudget()
        if (reason !== undefined) throw new Interrupted(reason)
      },
    })
    const ofStates = properties.filter((each) => !isStepProperty(each))
    this.#monitor = new SymbolicMonitor(this.#space, this.#judge, ofStates)
    this.#steps = new SymbolicStepMonitor(this.#space, this.#judge, properties.filter(isStepProperty))
    this.#progress = new ProgressChecker(this.#judge)
    this.#paths = new PathFinder(this.#space, (state) => representative(this.#reduced, state))
  }

  /**
   * Searches to the end. `shouldStop` is polled for a reason to stop. Throws `ModelError` if the model fails before a violation
   * is found, and `ReductionError` if `obsolete` is false or cannot be relied on.
   */
  run(shouldStop: () => string | undefined = () => undefined): SearchReport {
    this.#shouldStop = shouldStop
    try {
      this.#space.options.poll()
      this.#search()
    } catch (error) {
      const isAfterViolation = !(error instanceof ReductionError) && this.confirmedViolations().length > 0
      if (error instanceof ModelError && isAfterViolation) this.abort(error)
      else this.#stop(stopReasonOf(error))
    }
    return this.report()
  }

  abort(error: ModelError): void {
    this.#error = toSearchError(error)
    this.#stop('the search ended at an error in the model')
  }

  confirmedViolations(): string[] {
    return [...this.#witnesses].flatMap(([name, { property }]) => (isReachability(property) ? [] : [name]))
  }

  /** The shrunk run to a violation, or to the state that a `sometimes` asks for. It is not necessarily a shortest one. */
  counterexample(name: string, options: ShortestOptions): Trace {
    const stall = this.#progress.counterexample(name, options)
    if (stall !== undefined) return stall
    const { property, run: found } = this.#witnesses.get(name)!
    const { run, isMinimal } =
      found.length === 0
        ? { run: found, isMinimal: true }
        : shrinkRun(found, (candidate) => this.#decidedAt(candidate, property), options)
    const context = {
      modelFile: options.modelFile,
      minimality: isMinimal ? '1-minimal' : 'unshrunk',
      origin: { seed: null, run: null, steps: found.length },
    } as const
    return isReachability(property)
      ? reachedTrace(run, property, context)
      : checkedTrace(run, property, this.#judge, context)
  }

  detachCounterexample({ property }: StateFinding): TraceBuilder {
    return (options) => this.counterexample(property, options)
  }

  outlineSource(): undefined {
    return undefined
  }

  /** Frees the diagrams. Counterexamples remain available. */
  release(): void {
    this.#space.sets.release()
  }

  report(): SearchReport {
    const system = this.#system
    const { states, quiescentStates, budgetsSpent } = this.#monitor
    const { sets, contexts, steps } = this.#space
    const { until, untilDecided } = this.options
    const untilTitle = this.properties.find(({ name }) => name === until)?.title
    const taken = steps.compiler.taken.map(({ id }) => id)
    const never = findUnusedHandlers({ system, taken: () => taken })
    const findings = this.#monitor.findings()
    const status = this.#end === 'complete' ? 'verified' : 'assumed'
    if (this.options.findsDeadlines && this.#end === 'complete') this.#deadlines ??= findDeadlines(system, taken)
    return {
      ...NOT_MEASURED,
      end: this.#end,
      ...(this.#reason === undefined ? {} : { reason: this.#reason }),
      ...this.#error,
      ...(until === undefined || untilDecided ? {} : { until, untilTitle }),
      distinct: states,
      judged: states,
      quiescentStates,
      isAlive: hasRunHandler(system, never),
      never,
      budgets: system.cluster.budgets,
      budgetsSpent: { ...budgetsSpent },
      activity: {
        ...searchActivityOf(system, taken, [...this.#monitor.budgetsDecremented]),
        ...refinementActivityOf(this.#steps.judges),
      },
      ...(this.#deadlines && { deadlines: this.#deadlines }),
      storage: { ...NOT_MEASURED.storage, bytes: sets.allocatedBytes },
      ...(this.options.countsValues &&
        isUnfinished(this.#end) && { distinctValues: mostValuesFirst(this.#fieldValues.counts()) }),
      diagrams: { contexts: contexts.all.length, vertices: sets.vertices },
      handlerCalls: system.reactions.handlerCalls,
      lookups: system.reactions.lookups,
      reductions: reductionReport(this.#reduced, 0, undefined),
      diagnostics: diagnose(system, this.properties),
      declarations: this.#declarations().map((declaration) => ({ ...declaration, status })),
      findings: this.properties.map((each) =>
        this.#withWitness(
          findings.find(({ property }) => property === each.name) ?? this.#steps.finding(each.name),
          each,
        ),
      ),
    }
  }

  #search(): void {
    this.#steps.start()
    const end = this.#space.run((context) => {
      const found = this.#monitor.check(context)
      for (const deciding of found) this.#confirm(deciding)
      return (this.#confirmSteps() || found.length > 0) && this.#isDecided()
    })
    this.#confirmSteps()
    if (end === 'failed') throw this.#failureWithSchedule()
    if (end === 'complete') {
      this.#isExplored = true
      this.#verifyDeclarations()
      if (!this.options.skipsProgress) this.#checkProgress()
    }
    this.#end = end === 'complete' ? end : this.confirmedViolations().length > 0 ? 'violation' : 'reached'
  }

  #exceededBudget(): string | undefined {
    const { budget } = this.options
    if (budget === undefined) return undefined
    const { sets, contexts } = this.#space
    return exceededBudget(budget, {
      polls: this.#polls++,
      handlerCalls: this.#system.reactions.handlerCalls,
      sizeWork: this.#system.locals.parts.sizeWork,
      contexts: contexts.all.length,
      states: this.#monitor.states,
      vertices: this.#isExplored ? 0 : sets.vertices,
    })
  }

  #checkProgress(): void {
    const space = this.#space
    const runTo = (state: State): Run => this.#runTo(state)
    const searched = {
      isComplete: true,
      taken: () => space.steps.compiler.taken.map(({ id }) => id),
      renamings: [],
      resting: () => listStates(space, (context) => this.#monitor.restingOf(context), runTo),
      all: () => listStates(space, ({ words }) => words, runTo),
    }
    const open = this.properties.filter((each) => isQuiescenceProperty(each) && !this.#witnesses.has(each.name))
    this.#progress.checkFinally(open, searched, space.options.poll)
    const held = this.properties.filter((each) => !this.#witnesses.has(each.name))
    this.#progress.checkChangedAnswers(held, () => sampleStates(space))
    for (const property of this.properties.filter(isHistoryProperty)) {
      if (!this.#monitor.awaitingAnswers.has(property) || this.#witnesses.has(property.name)) continue
      const awaiting = space.contexts.all.filter(({ state }) =>
        awaitsAnswer(this.#judge.verdict(property.checker, state)),
      )
      this.#progress.checkAnswers(property, (test) => someStateOf(space, awaiting.reverse(), test), space.options.poll)
    }
  }

  #stop(reason: string): void {
    this.#end = 'stop'
    this.#reason = reason
  }

  /** Whether the search has found all that it was asked for. */
  #isDecided(): boolean {
    const { until, untilDecided = false, searchesPast = [] } = this.options
    if (this.#witnesses.size === 0) return false
    const violated = this.confirmedViolations()
    const awaitsAll = untilDecided || (until === undefined && violated.every((name) => searchesPast.includes(name)))
    const isAwaited = ({ name }: AnyProperty) => !this.#witnesses.has(name) && (awaitsAll || name === until)
    const seeksWitness = !untilDecided && this.properties.every(({ name }) => name === until)
    return (seeksWitness || violated.length > 0) && !this.properties.some(isAwaited)
  }

  /** Replays a finding on the protocol itself, without any reduction. */
  #confirm({ property, state }: DecidingState): void {
    const whole = this.#runTo(state)
    const length = this.#decidedAt(whole, property)
    if (length === undefined) throw this.#irreproducible(property)
    const run = whole.prefix(length)
    this.#witnesses.set(property.name, { property, run, threw: this.#judge.thrown(property, run.last) })
  }

  /** Finds runs for the violated step properties, and returns whether there are new ones. One without a run is undecided. */
  #confirmSteps(): boolean {
    const known = this.#witnesses.size
    for (const { property, state } of this.#steps.takeViolations()) {
      const whole = this.#runTo(state)
      let length = this.#judge.failsAt(whole, property)
      while (length === undefined) {
        const steps = this.#judge.stepsOf(property)
        const choice = steps.violatingChoice(whole.last) ?? unblockingStep(this.#reduced, whole.last)
        if (choice === undefined) break
        whole.take(choice)
        length = this.#judge.failsAt(whole, property)
      }
      if (length === undefined) continue
      const run = whole.prefix(length)
      this.#witnesses.set(property.name, { property, run, threw: this.#judge.thrownAt(run, length, property) })
    }
    return this.#witnesses.size > known
  }

  #decidedAt(run: Run, property: AnyProperty): number | undefined {
    return isReachability(property) ? this.#judge.reachedAt(run, property) : this.#judge.failsAt(run, property)
  }

  #irreproducible({ name }: AnyProperty): ModelError {
    if (this.#reduced.isActive) return this.#reduced.irreproducible()
    const location = protocolName(this.#system.cluster.protocol)
    return new ModelError(location, `property '${name}' is impure: it gave two different results for one state`)
  }

  #runTo(state: State): Run {
    return concreteRunAlong(this.#reduced, this.#paths.pathTo(state))
  }

  #failureWithSchedule(): unknown {
    const failure = this.#space.steps.failure!
    return withSchedule(failure.error, () => this.#runTo(this.#space.stateWith(failure)!))
  }

  #declarations(): SearchReport['declarations'] {
    return new ClusterDeclarations(this.#reduced, this.#judge, this.properties).list()
  }

  /** Unlike the explicit search, this one does not trust the declarations of the catalogue. */
  #verifyDeclarations(): void {
    if (this.#declarations().length === 0) return
    const [reader] = this.#monitor.networkReaders()
    if (reader !== undefined && this.#reduced.dropsDead && this.#system.obsolete.deadPairs.length > 0)
      throw new InapplicableReduction(
        'obsolete',
        protocolName(this.#system.cluster.protocol),
        `property '${reader.name}' reads inFlight, which includes obsolete messages`,
      )
    verifyObsoleteSymbolically(this.#space, this.#reduced)
  }

  #withWitness(finding: StateFinding, property: AnyProperty): SearchReport['findings'][number] {
    if (isLiveness(property)) return { ...finding, undecided: UNSUPPORTED_LIVENESS }
    const witness = this.#witnesses.get(property.name)
    if (witness === undefined) return { ...finding, ...this.#progress.finding(property.name) }
    return { ...finding, length: witness.run.length, ...(witness.threw === undefined ? {} : { threw: witness.threw }) }
  }
}

/** Describes an error that ends a search without a verdict. Rethrows any other. */
function stopReasonOf(error: unknown): string {
  if (error instanceof Interrupted || error instanceof StoreFull) return error.message
  if (error instanceof TooManyMessages)
    return `a state has more than ${IN_FLIGHT_MAX} messages in flight, the limit of symbolic search; bound the timers and faults that send them`
  if (error instanceof RangeError && /allocation failed|Invalid typed array length|size exceeded/i.test(error.message))
    return 'there is no more memory'
  throw error
}
