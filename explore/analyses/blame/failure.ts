/** A counterexample together with its design, and the two things that are asked of a change to that design. */
import { isLiveness, isQuiescenceProperty, isReachability } from '../../../kernel/base/property-kinds/index.js'
import { type AnyProtocol, modelKind, System, type SystemOptions } from '../../../kernel/index.js'
import type { AnyProperty } from '../../../properties/kinds/index.js'
import { shrinkRun, systemOptionsOf, type Trace, unshrunkScenarioOf } from '../../../traces/index.js'
import { reductionsFor } from '../../exhaustive/declared.js'
import type { SearchReport } from '../../exhaustive/index.js'
import type { EventFilterOf } from '../../exhaustive/model/protocol-instance.js'
import { reproduceRun } from '../../following/reproduce.js'
import { storedRunOfTrace } from '../../following/stored-run.js'
import { Judge } from '../../judging/judge.js'
import { checkedTrace } from '../../judging/recorded.js'
import { lassoTrace } from '../../liveness/graph/index.js'
import { endsInStall, stallTrace } from '../../liveness/progress/index.js'
import { counterpartOf, isFiniteViolation, unlessBroken } from '../rechecks/counterpart.js'
import { Trial, trialConditionsOf } from '../rechecks/trial.js'

/** The limits of one search. All are counts, so its result is the same on every machine. */
export interface ShortEffort {
  readonly runs: number
  /** Ends the runs early if their steps are many or slow. */
  readonly runWork: number
  readonly rolloutWork: number
  readonly states: number
  /** Ends the search early if its states call the model's code this often. */
  readonly calls: number
}

/** A search that found no violation. */
export interface CleanSearch {
  readonly runs: number
  readonly states: number
  /** Present if it visited every state: what is needed to state the conditions of that proof. */
  readonly proof?: Pick<SearchReport, 'activity' | 'freeTimerStates' | 'diagnostics' | 'declarations'>
}

/** The design with other code, other settings, lower budgets or fewer events. */
export interface Alteration {
  readonly protocol?: AnyProtocol
  readonly patch?: object | undefined
  readonly budgets?: Readonly<Record<string, number>>
  readonly mayHappen?: EventFilterOf | undefined
}

export interface FailureOptions {
  readonly protocol: AnyProtocol
  /** As it was checked, before shrinking reduced it. */
  readonly setting: SystemOptions & { readonly config: string | object }
  readonly trace: Trace
  /** Returns the model to search and its property. They are derived from the protocol if the failure is an assertion. */
  readonly judged: (protocol: AnyProtocol) => { readonly protocol: AnyProtocol; readonly property: AnyProperty }
  /** The other properties that should hold here, and that a design which does nothing would fail: `sometimes` and `finally`. */
  readonly goals: readonly AnyProperty[]
  readonly effort: ShortEffort
  readonly shouldStop: () => boolean
}

const BATCH_RUNS = 10
const CONTINUATIONS = 5

export class FailingDesign {
  readonly system: System
  /** The work of all searches so far, in units of the effort of one. */
  spent = 0
  #missedAsWritten: readonly AnyProperty[] | undefined

  constructor(readonly options: FailureOptions) {
    this.system = new System(options.protocol, { ...options.setting, checkPurity: false })
  }

  /**
   * Returns a violation of the altered design, or what was searched with this share of the effort. Returns `undefined` if the verdict
   * is unknown, or a handler throws.
   */
  search(alteration: Alteration, share = 1): Trace | CleanSearch | undefined {
    const { judged, effort, shouldStop } = this.options
    const { protocol: altered, mayHappen } = alteration
    const conditions = this.#conditionsOf(alteration)
    return unlessBroken(() => {
      const { protocol, property } = judged(altered ?? this.options.protocol)
      // A machine has no rollouts, so its runs get their work.
      const runWork = effort.runWork + (modelKind(protocol).hasNetwork ? 0 : effort.rolloutWork)
      const limits = { batchRuns: BATCH_RUNS, workMax: share * runWork, mayHappen, keepsCounterexamples: true }
      const reductions = mayHappen === undefined ? reductionsFor([property], undefined) : {}
      const trial = new Trial(protocol, [property], {
        ...conditions,
        ...limits,
        reductions,
        wanted: [property],
        watched: [],
        shouldStop,
      })
      const { isViolated, hasStall, searched } = trial.recheck(property, {
        runs: BATCH_RUNS,
        continuations: CONTINUATIONS,
        rolloutWork: share * effort.rolloutWork,
        ...(effort.states > 0 && {
          limits: { states: Math.ceil(share * effort.states), callsMax: share * effort.calls },
        }),
      })
      const isCut = searched !== undefined && searched.report.end === 'states'
      this.spent += isCut ? share : (searched?.bound.states ?? 0) / Math.max(1, effort.states)
      const isComplete = searched?.bound.complete === true
      // Further runs come last, since a proof makes them needless.
      const rest = isViolated || isComplete ? undefined : trial.recheck(property, { runs: effort.runs })
      if (isViolated || rest?.isViolated) return trial.counterexample(property)
      const verdicts = [searched?.verdict, ...(isComplete ? [] : [trial.sampledVerdict(property)])]
      if (hasStall || rest?.hasStall || !verdicts.some((each) => each?.verdict === 'valid')) return undefined
      const work = { runs: trial.findings.runs, states: searched?.bound.states ?? 0 }
      // A search does not judge every tick of a leap.
      const isProved = isComplete && searched.bound.upTo === undefined && !('leaps' in conditions.system)
      if (!isProved || searched.report.findings[0]!.probedStates) return work
      const { activity, freeTimerStates, diagnostics, declarations } = searched.report
      return {
        ...work,
        proof: { activity, freeTimerStates, diagnostics, declarations } as NonNullable<CleanSearch['proof']>,
      }
    })
  }

  /** The goals that a short search of the design meets as it is written, and misses once it is altered. */
  goalsLostBy(alteration: Alteration): AnyProperty[] {
    const missed = this.#missedGoals(alteration)
    if (missed.length === 0) return []
    this.#missedAsWritten ??= this.#missedGoals({})
    return missed.filter((goal) => !this.#missedAsWritten!.includes(goal))
  }

  #missedGoals(alteration: Alteration): readonly AnyProperty[] {
    const { protocol, goals, effort, shouldStop } = this.options
    if (goals.length === 0) return []
    const limits = { batchRuns: BATCH_RUNS, workMax: effort.runWork + effort.rolloutWork, wanted: [], watched: [] }
    const missed = unlessBroken(() => {
      const options = { ...this.#conditionsOf(alteration), ...limits, shouldStop }
      const trial = new Trial(alteration.protocol ?? protocol, goals, options)
      const searchLimits = { states: effort.states, callsMax: effort.calls }
      const isReached = (goal: AnyProperty): boolean =>
        trial.findRun(goal, effort.runs) !== undefined ||
        (effort.states > 0 && trial.search(goal, searchLimits).verdict.verdict === 'valid')
      return goals.filter((goal) => {
        if (isReachability(goal)) return !isReached(goal)
        const { isViolated, hasStall } = trial.recheck(goal, { runs: BATCH_RUNS })
        return isViolated || hasStall
      })
    })
    return missed ?? goals
  }

  #conditionsOf({ patch, budgets }: Alteration) {
    const { setting, trace } = this.options
    const { cluster } = this.system
    const config = patch === undefined ? setting.config : { ...cluster.config, ...patch }
    const given = { ...setting, config, faults: { ...setting.faults, ...budgets }, checkPurity: false }
    return trialConditionsOf(trace, given, cluster.declaredHorizon ?? 0)
  }

  /** Whether the steps of a trace violate the property in the altered design too. It is `undefined` if a handler throws. */
  survives(trace: Trace, { protocol = this.options.protocol, patch }: Alteration = {}): boolean | undefined {
    return unlessBroken(() => this.#follow(trace, protocol, (config) => ({ ...config, ...patch })) !== undefined)
  }

  /** Returns the counterexample that the steps of an altered design's trace give in the design as it is written, if they give one. */
  confirm(trace: Trace): Trace | undefined {
    const { protocol, setting } = this.options
    const { cluster } = this.system
    return unlessBroken(() => this.#follow(trace, protocol, () => setting.config, cluster.budgets)?.())
  }

  /** Follows the trace with its own workload. If the property is violated, the result records that run. */
  #follow(
    trace: Trace,
    design: AnyProtocol,
    configOf: (recorded: object) => string | object,
    budgets?: SystemOptions['faults'],
  ): (() => Trace) | undefined {
    const { protocol, property } = this.options.judged(design)
    const recorded = systemOptionsOf(trace, protocol)
    const faults = isFiniteViolation(trace) ? (budgets ?? recorded.faults!) : recorded.faults!
    const config = configOf(trace.config.value as object)
    const system = new System(protocol, { ...recorded, config, faults, checkPurity: false })
    const judge = new Judge(system)
    const { modelFile } = this.options.trace
    const unshrunk = unshrunkScenarioOf(this.system)
    const origin = { seed: null, run: null, steps: trace.origin.steps }
    if (isFiniteViolation(trace) && !isLiveness(property)) {
      const { run, failsAt } = counterpartOf(trace, system, property)
      if (failsAt !== undefined)
        return () => {
          // Shrinking it further here could turn it into the first counterexample.
          const failing = run.prefix(failsAt)
          const shrunk = shrinkRun(failing, (each) => judge.failsAt(each, property), { isQuick: true })
          const minimality = shrunk.isMinimal && shrunk.run.length === failsAt ? '1-minimal' : 'unshrunk'
          return checkedTrace(failing, property, judge, { modelFile, minimality, origin, unshrunk })
        }
      if (!isQuiescenceProperty(property) || recorded.faults?.timeout !== Infinity) return undefined
    }
    const result = reproduceRun(storedRunOfTrace(trace, system), property, judge)
    if (result.type === 'reproduced') {
      const { run, cycleStart } = result
      return () =>
        cycleStart === undefined
          ? checkedTrace(run, property, judge, { modelFile, minimality: 'unshrunk', origin, unshrunk })
          : lassoTrace({ run, start: cycleStart }, property as never, modelFile, origin, unshrunk)
    }
    const { closest } = result
    if (closest === undefined || !isQuiescenceProperty(property) || !endsInStall(closest, property, judge))
      return undefined
    return () => stallTrace(closest, property, { modelFile, unshrunk, seed: null, run: null })
  }
}

export const isTrace = (result: Trace | CleanSearch | undefined): result is Trace =>
  result !== undefined && 'steps' in result
