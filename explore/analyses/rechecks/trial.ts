/**
 * The search of a changed design. `recheck` is the one routine behind a remedy, the hint about durable fields, the change at fault
 * and the triggers of a failure. Its work is cached, so that several properties share it.
 */
import { isLiveness, isReachability } from '../../../kernel/base/property-kinds/index.js'
import { type AnyProtocol, modelKind, type Run, type SystemOptions } from '../../../kernel/index.js'
import { extendedClockOf } from '../../../kernel/system/time/index.js'
import type { AnyProperty } from '../../../properties/kinds/index.js'
import type { Trace } from '../../../traces/index.js'
import { buildCounterexample, shrunkTrace } from '../../counterexamples/counterexample.js'
import type { Reductions } from '../../exhaustive/explicit/reduction/index.js'
import { coveredSteps, type SearchLimits, type SearchReport, searchOf } from '../../exhaustive/index.js'
import type { EventFilterOf } from '../../exhaustive/model/protocol-instance.js'
import { ConfigurationSearch } from '../../random/first/configuration-search.js'
import { replayPath } from '../../random/guided/index.js'
import { PropertyFindings } from '../../random/sample/conclude.js'
import { findLassoRuns } from '../../random/sample/lassos.js'
import { Sampler } from '../../random/sample/sampler.js'
import {
  factsOfSearch,
  Ledger,
  type LedgerVerdict,
  randomRuns,
  runPhasesOrThrow,
  type SamplingContext,
} from '../../verdicts/ledger/index.js'
import { rolloutScheduler, type Scheduler } from '../../walks/schedulers/index.js'
import { DEPTH_DEFAULT } from '../../walks/schedules.js'
import { seededSource } from '../../walks/seeded-source.js'

/** Run counts are multiples of this, so that results do not depend on the order of the queries. */
export const TRIAL_BATCH_RUNS = 100

export interface TrialOptions {
  readonly system: SystemOptions
  readonly seed: number
  /** Maximum length of a random run, in steps. */
  readonly depth: number
  /** Properties that later queries may refer to. They are evaluated together. */
  readonly wanted: readonly AnyProperty[]
  /** Further properties that are evaluated in every random run, but not in searches. */
  readonly watched: readonly AnyProperty[]
  readonly shouldStop: () => boolean
  /** Default: `TRIAL_BATCH_RUNS`. */
  readonly batchRuns?: number
  /** No batch starts after the runs have done this much work. Default: no limit. */
  readonly workMax?: number
  /** Restricts the runs and the searches to these events. Default: all. */
  readonly mayHappen?: EventFilterOf | undefined
  /** Default: none, because a declaration such as `obsolete` may be wrong for the changed design. */
  readonly reductions?: Reductions
  /** Whether `counterexample` will be called. */
  readonly keepsCounterexamples?: boolean
}

export interface TrialEffort {
  readonly runs: number
  /** How many of the runs are continued, to look for a violation of liveness. Default: none. */
  readonly continuations?: number
  /** Default: no search. */
  readonly limits?: SearchLimits
  /** The work of guided rollouts after a search that has not finished, for a protocol with pure handlers. Default: none. */
  readonly rolloutWork?: number
}

export interface TrialSearch {
  readonly verdict: LedgerVerdict
  readonly bound: {
    readonly complete: boolean
    readonly states: number
    readonly steps: number
    readonly upTo?: string
  }
  readonly report: SearchReport
}

export interface RecheckOutcome {
  readonly isViolated: boolean
  /** Whether some run could not finish, which may or may not be a violation. */
  readonly hasStall: boolean
  /** Absent if there was no search, as after a violating run. */
  readonly searched?: TrialSearch
}

/** A step is one unit of work. A call of a handler, whose result is not cached yet, takes as long as this many. */
const WORK_PER_CALL = 5
const WALK_STEPS = 2_000

/** Gives a trial the counterexample's stream of random values. Its clock goes as far, and makes the same leaps. */
export function trialConditionsOf<Setting extends SystemOptions>(trace: Trace, given: Setting, horizon = 0) {
  const { origin, steps, stream } = trace
  const scenario = { ...given, stream }
  const time = extendedClockOf(steps.map(({ event }) => event))
  const isPlain = (time.leaps.length === 0 && time.lastTick <= horizon) || isLiveness(trace.property)
  return {
    system: isPlain ? scenario : { ...scenario, ...time },
    seed: origin.seed ?? 1,
    depth: DEPTH_DEFAULT * Math.max(1, Math.ceil((2 * origin.steps) / DEPTH_DEFAULT)),
  }
}

/** Aborts a recheck that was asked to stop, or ran out of memory. */
export class RecheckStopped extends Error {}

const STOPPED = 'the check was stopped'

export class Trial implements SamplingContext {
  readonly ledger = new Ledger()
  readonly sampler: Sampler
  readonly findings: PropertyFindings
  #firstBatchSteps: number | undefined
  readonly #reports = new Map<string, SearchReport>()
  /** By property. */
  readonly #counterexamples = new Map<string, () => Trace>()

  /** Throws `ModelError` if the protocol cannot be set up. */
  constructor(
    readonly protocol: AnyProtocol,
    properties: readonly AnyProperty[],
    readonly options: TrialOptions,
  ) {
    const sampled = properties.filter((property) => !isLiveness(property))
    const { system, mayHappen } = options
    this.sampler = new Sampler(protocol, sampled, system, mayHappen && restrictedScheduler(mayHappen))
    this.findings = new PropertyFindings(sampled)
  }

  /**
   * Looks for a violation of `property` or of one of `others` in random runs, and then for one of `property` in a search. Throws
   * `ModelError` if a handler fails.
   */
  recheck(property: AnyProperty, effort: TrialEffort, others: readonly AnyProperty[] = []): RecheckOutcome {
    const all = [property, ...others]
    const violated = { isViolated: true, hasStall: false }
    if (all.some((each) => this.findRun(each, effort.runs) !== undefined)) return violated
    const continued = this.#continueRuns(all.filter(isLiveness), effort)
    if (continued === 'violated') return violated
    const searched = effort.limits && this.search(property, effort.limits)
    const hasStall = continued === 'stalled' || all.some(({ name }) => this.ledger.about(name).stall !== undefined)
    const isViolated =
      searched?.verdict.verdict === 'invalid' ||
      (!searched?.bound.complete && this.#rollOut(property, effort.rolloutWork))
    return { isViolated, hasStall, ...(searched && { searched }) }
  }

  /** The violation that `recheck` has found, shrunk within the trial's configuration. */
  counterexample(property: AnyProperty): Trace {
    const known = this.#counterexamples.get(property.name)
    if (known !== undefined) return known()
    const { seed, depth } = this.options
    return this.#traceOf(
      this.sampler.runAt(seed, this.ledger.about(property.name).witness!.origin.run!, depth),
      property,
    )
  }

  /** The run violates the property, or leads to a stall or a cycle that does. */
  #traceOf(run: Run, property: AnyProperty): Trace {
    const { judge } = this.sampler
    if (isLiveness(property) || judge.failsAt(run, property) === undefined)
      return buildCounterexample(run, property, judge, { seed: this.options.seed, run: null, modelFile: null })
    const origin = { seed: null, run: null, steps: run.length }
    return shrunkTrace(run, property, judge, { origin, modelFile: null, keepsCause: true })
  }

  /** Returns whether the rollouts of the first search find a violation. They reach further than random runs for the same work. */
  #rollOut(property: AnyProperty, work = 0): boolean {
    const {
      protocol,
      options: { system, seed, depth, mayHappen },
    } = this
    const isPure = modelKind(protocol).hasNetwork && protocol.definition.runtime === undefined
    if (work === 0 || !isPure || isLiveness(property) || mayHappen !== undefined) return false
    const configuration = { protocol, options: system, properties: [property], isGeneral: false }
    const search = new ConfigurationSearch(configuration, { random: seededSource(String(seed)), depth })
    while (search.work < work && !search.hasViolations) search.rollOut()
    const [found] = search.takeViolations()
    if (found !== undefined)
      this.#counterexamples.set(property.name, () =>
        this.#traceOf(replayPath(this.sampler.system, found.path), property),
      )
    return found !== undefined
  }

  #continueRuns(
    liveness: readonly AnyProperty[],
    { runs, continuations }: TrialEffort,
  ): 'violated' | 'stalled' | undefined {
    if (liveness.length === 0 || continuations === undefined) return undefined
    const { seed, depth, shouldStop } = this.options
    const request = {
      seed,
      depth,
      start: 0,
      count: runs,
      continuations,
      walkSteps: WALK_STEPS,
      unjudgedFrom: 0,
      untested: [],
    }
    const { findings } = findLassoRuns(this.sampler, liveness, request, shouldStop)
    for (const [i, { property, violatedIn }] of findings.entries())
      if (violatedIn !== undefined)
        this.#counterexamples.set(property, () =>
          this.#traceOf(this.sampler.runAt(seed, violatedIn, depth), liveness[i]!),
        )
    if (findings.some(({ violatedIn }) => violatedIn !== undefined)) return 'violated'
    return findings.some(({ stalledIn }) => stalledIn !== undefined) ? 'stalled' : undefined
  }

  /**
   * Returns the index of the first of `runs` runs that violates the property, or reaches it if it is a `sometimes`.
   * Safety properties outside `wanted` and `watched` are evaluated in the first batch only. Fewer runs are made if they are
   * costly, so a report takes their number from `findings`.
   */
  findRun(property: AnyProperty, runs: number): number | undefined {
    const { findings, ledger } = this
    const { wanted, watched } = this.options
    if (!findings.properties.includes(property)) return undefined
    this.firstBatchSteps()
    const firstRun = (): number | undefined => ledger.about(property.name).witness?.origin.run
    const isEvaluated = (each: AnyProperty): boolean =>
      isReachability(each) || wanted.includes(each) || watched.includes(each)
    this.#sample(runs, (each) => firstRun() === undefined && isEvaluated(each))
    const run = firstRun()
    return run !== undefined && run < runs ? run : undefined
  }

  /** The steps of the first batch of runs, which it makes if need be. */
  firstBatchSteps(): number {
    if (this.#firstBatchSteps === undefined) this.#sample(this.options.batchRuns ?? TRIAL_BATCH_RUNS, () => true)
    this.#firstBatchSteps ??= this.findings.steps
    return this.#firstBatchSteps
  }

  /** Continues the runs up to this total, while an open property is selected. */
  #sample(runs: number, isSelected: (property: AnyProperty) => boolean): void {
    const { seed, depth, shouldStop, batchRuns = TRIAL_BATCH_RUNS, workMax = Infinity } = this.options
    const select = (open: readonly string[]): string[] => {
      if (this.findings.steps + WORK_PER_CALL * this.findings.handlerCalls >= workMax) return []
      const selected = this.findings.properties.filter((each) => open.includes(each.name) && isSelected(each))
      if (selected.length > 0 && shouldStop()) throw new RecheckStopped(STOPPED)
      return selected.map(({ name }) => name)
    }
    runPhasesOrThrow([randomRuns({ seed, depth, runs, batchRuns, select, paysExtraWork: true })], this)
  }

  sampledVerdict(property: AnyProperty): LedgerVerdict {
    return this.ledger.verdict(property, null, 'sampled')
  }

  search(property: AnyProperty, limits: SearchLimits): TrialSearch {
    if (!this.#reports.has(keyOf(property, limits)))
      runPhasesOrThrow([{ run: () => this.#searchStates(property, limits) }], this)
    const report = this.#reports.get(keyOf(property, limits))!
    const verdict = this.ledger.verdict(property, null, 'searched')
    const bound = { complete: report.end === 'complete', states: report.distinct, steps: coveredSteps(report) }
    return { verdict, bound: verdict.upTo === undefined ? bound : { ...bound, upTo: verdict.upTo }, report }
  }

  #searchStates(property: AnyProperty, limits: SearchLimits): void {
    const { system, wanted, shouldStop, mayHappen, reductions = {}, keepsCounterexamples } = this.options
    const others = isLiveness(property) ? [] : wanted.filter(({ name }) => this.findings.open.includes(name))
    const together = [...new Set([property, ...others])]
    const search = searchOf(this.protocol, together, {
      system,
      limits,
      reductions,
      untilDecided: true,
      ...(mayHappen && { mayHappen }),
    })
    try {
      const report = search.run(() => (shouldStop() ? STOPPED : undefined))
      if (report.end === 'stop') throw new RecheckStopped(report.reason)
      for (const each of together) {
        this.#reports.set(keyOf(each, limits), report)
        this.ledger.add(...factsOfSearch(each, report, { limit: report.distinct }))
      }
      if (!keepsCounterexamples || !this.ledger.hasWitness(property.name)) return
      // Shrinking could put a forbidden event in the place of another.
      const trace = search.counterexample(property.name, { modelFile: null, shouldStop: () => mayHappen !== undefined })
      this.#counterexamples.set(property.name, () => trace)
    } finally {
      search.release()
    }
  }
}

/** Ends a run once none of its enabled events may happen. */
const restrictedScheduler = (filterOf: EventFilterOf): Scheduler => ({
  name: 'restricted',
  begin(system, random, depthMax) {
    const [policy, mayHappen] = [rolloutScheduler.begin(system, random, depthMax), filterOf(system)]
    return {
      choose(state, allSteps, allFaults) {
        const [steps, faults] = [allSteps.filter(mayHappen), allFaults.filter(mayHappen)]
        return steps.length + faults.length === 0 ? undefined : policy.choose(state, steps, faults)
      },
    }
  },
})

const keyOf = ({ name }: AnyProperty, limits: SearchLimits): string => JSON.stringify([name, limits])
