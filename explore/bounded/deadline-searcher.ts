/** One search, or one batch of random runs, with a clock that goes beyond the declared horizon. */
import { isReachability, isStepProperty } from '../../kernel/base/property-kinds/index.js'
import { type AnyProtocol, type Run, System, type SystemOptions } from '../../kernel/index.js'
import { findDeadlines } from '../../kernel/internal.js'
import { allowanceOfSteps, WorkMeter } from '../../kernel/run/extra-work/index.js'
import { buildCluster, ReductionError } from '../../kernel/system/index.js'
import { CatchUpError, CatchUpLimit, type ExtendedClock } from '../../kernel/system/time/index.js'
import type { AnyProperty } from '../../properties/kinds/index.js'
import { replayTrace, systemOf, type Trace } from '../../traces/index.js'
import { shrunkTrace } from '../counterexamples/counterexample.js'
import { buildWitness } from '../counterexamples/witness.js'
import { exhaustVerdictOf } from '../exhaustive/explicit/conclude.js'
import type { Reductions } from '../exhaustive/explicit/reduction/index.js'
import type { SearchReport } from '../exhaustive/explicit/search-report.js'
import { searchOf } from '../exhaustive/sound-search.js'
import { diagnose } from '../judging/coverage/diagnose.js'
import { Judge } from '../judging/judge.js'
import { type RefinementActivity, RefinementJudge, refinementActivityOf } from '../judging/steps/index.js'
import type { LeapEffort } from '../judging/tick-by-tick.js'
import { Situations } from '../random/first/situations.js'
import type { RandomSource } from '../walks/schedulers/index.js'
import { DEPTH_DEFAULT } from '../walks/schedules.js'
import { seededSource } from '../walks/seeded-source.js'
import { walk } from '../walks/walk.js'
import { BEFORE_AND_AT_DEADLINE, FollowingSearch, omissionsOfFaults, type Stops } from './following-clock.js'
import { lastTickAt, leapingRun } from './leaps.js'

/** What was checked with one later horizon. */
export interface DeadlineSearch {
  /**
   * Where time stops: at every tick, only around the deadlines, after leaps of random lengths, or after a few very long ones. `none` only
   * says why no search went further.
   */
  readonly stops: 'every tick' | 'deadlines' | 'random' | 'long leaps' | 'none'
  readonly horizon: number
  readonly states: number
  /** Whether it visited every state up to its horizon, which takes a clock that stops at every tick. */
  readonly isComplete: boolean
  /** The properties that hold, non-vacuously, in all states. Empty unless the search is complete. */
  readonly proved: readonly string[]
  /** The properties that hold, non-vacuously, in the states that it searched. Random runs add only refinements. */
  readonly passed: readonly string[]
  /** Those at the times that it did not reach, or skipped. */
  readonly deadlines: readonly number[]
  readonly unfiredTimers: readonly string[]
  /** Absent unless the search visited every state that its clock allows. */
  readonly handlersNever?: readonly string[]
  /** Of its diagnostics. They refute warnings, such as that a field never changed. */
  readonly facts: readonly string[]
  /** An action of a refined machine, such as an expiry, may occur only at these times. */
  readonly refinements?: readonly RefinementActivity[]
  /** A handler that catches up tick by tick, and so ended a search early. */
  readonly slowHandler?: string
  /** A deadline that no search reached. */
  readonly missedDeadline?: number
}

/** A run that violates a property, or reaches a `sometimes`. */
export interface LateWitness {
  readonly trace: Trace
  /** The error that the property threw instead of returning `false`. */
  readonly threw?: string | undefined
}

export interface DeadlineFindings extends DeadlineSearch {
  readonly witnesses: readonly LateWitness[]
}

export interface SearcherOptions {
  /** State limit of each search. */
  readonly states: number
  readonly seed: number
  /** The names of the properties whose violation ends the search for the others. */
  readonly until: readonly string[]
  readonly modelFile: string | null
  readonly shouldStop: () => boolean
}

interface SearchEffort {
  readonly states: number
  readonly slowCallsMs: number
  /** Set if the deadlines that the search meets are not wanted. */
  readonly skipsDeadlines?: boolean
}

/** Up to this distance from the declared horizon, a search can stop at every tick, and any handler can catch up. */
export const NEAR_TICKS = 512
/** The steps that a random run gets for each time at which its clock stops, in addition to its usual depth. */
const STEPS_PER_STOP = 4
/** A shorter run counts as this many steps. */
const RUN_STEPS_MIN = 20
/** The least steps in which deadlines are looked for. */
const DISCOVERY_STEPS_MIN = 2_000
/** The time that slow calls of handlers may take in one round. A known deadline is worth more than a guess. */
const SLOW_CALLS_MS = { deadlines: 1_000, random: 100 }
/** A round has thousands of leaps, so it looks inside only the first ones, and mostly at their landmarks. */
const LEAP_EFFORT: LeapEffort = { everyTickMax: 16, innerTicksMax: 1_000 }

export const UNSEARCHED = { states: 0, isComplete: false, proved: [], passed: [], unfiredTimers: [], deadlines: [] }

/** Its methods throw `ModelError` if a handler fails, and `CatchUpError` if one is too costly before they have found a violation. */
export class DeadlineSearcher {
  readonly declared: number
  readonly limitsDelays: boolean

  constructor(
    private readonly protocol: AnyProtocol,
    private readonly given: SystemOptions,
    private readonly options: SearcherOptions,
  ) {
    const { horizon, maxDelay } = buildCluster(protocol, given).clock!
    this.declared = horizon
    this.limitsDelays = maxDelay < Infinity
  }

  /** Whether a witness of this property ends the search for the others. */
  readonly endsSearch = (property: AnyProperty): boolean => this.options.until.includes(property.name)

  /** Looks for deadlines in random runs within the horizon, until their second half shows no new kind of step that reads the clock. */
  discover(stepsMax: number): readonly number[] {
    const system = new System(this.protocol, this.given)
    const { reactions } = system
    const [situations, seen] = [new Situations(system), new Set<number>()]
    const random = seededSource(`deadlines ${this.options.seed}`)
    let [taken, classified, due] = [0, 0, stepsMax]
    const meter = new WorkMeter(system)
    while (taken < due && meter.total <= allowanceOfSteps(due) && !this.options.shouldStop()) {
      const run = walk(system, random, depthFor({ lastTick: this.declared }))
      taken += Math.max(run.length, RUN_STEPS_MIN)
      meter.addRun(run)
      const known = seen.size
      for (; classified < reactions.size; classified++) {
        const reaction = reactions.reaction(classified)
        if (reactions.isTimed(reaction)) seen.add(situations.of(reaction))
      }
      if (seen.size > known) due = Math.min(stepsMax, Math.max(DISCOVERY_STEPS_MIN, 2 * taken))
    }
    return findDeadlines(system, allReactions(system))
  }

  /** A breadth-first search. It proves something only if `time` has no leaps. */
  search(time: ExtendedClock, properties: readonly AnyProperty[]): DeadlineFindings {
    return this.#searchReduced(time, properties, { states: this.options.states, slowCallsMs: SLOW_CALLS_MS.deadlines })
  }

  /** A breadth-first search of at most `states` states, with a clock that knows no deadline. */
  searchLongLeaps(time: ExtendedClock, properties: readonly AnyProperty[], states: number): DeadlineFindings {
    const effort = { states, slowCallsMs: SLOW_CALLS_MS.random, skipsDeadlines: true }
    return { ...this.#searchReduced(time, properties, effort), stops: 'long leaps' }
  }

  #searchReduced(time: ExtendedClock, properties: readonly AnyProperty[], effort: SearchEffort): DeadlineFindings {
    try {
      return this.#search(time, properties, effort, { obsolete: true })
    } catch (error) {
      // A declaration that messages are obsolete need not hold beyond the horizon.
      if (error instanceof ReductionError) return this.#search(time, properties, effort, {})
      throw error
    }
  }

  /** Random runs with the clock of a search that was too large. Such a search is shallow, and may not even get to a deadline. */
  sample(time: ExtendedClock, properties: readonly AnyProperty[], steps: number, batch: number): DeadlineFindings {
    const system = this.#systemFor(time, SLOW_CALLS_MS.deadlines)
    const runs = this.#drawn(system, steps, `batch ${batch}`, (random) => walk(system, random, depthFor(time)))
    const found = this.#judged(system, properties, runs)
    return { ...found, stops: 'deadlines', deadlines: findDeadlines(system, allReactions(system)) }
  }

  /** Random runs with leaps of up to `scale` ticks. */
  leap(scale: number, properties: readonly AnyProperty[], steps: number): DeadlineFindings {
    const system = this.#systemFor({ lastTick: lastTickAt(scale, this.declared) }, SLOW_CALLS_MS.random)
    const runs = this.#drawn(system, steps, `scale ${scale}`, (random) => leapingRun(system, random, scale))
    return { ...this.#judged(system, properties, runs), stops: 'random' }
  }

  /** A breadth-first search whose clock leaps from each state to the deadlines of its steps, up to tick `reach`. */
  follow(stops: Stops, reach: number, properties: readonly AnyProperty[]): DeadlineFindings {
    const system = this.#systemFor({ lastTick: reach }, SLOW_CALLS_MS.deadlines)
    const search = new FollowingSearch(system, stops, this.options.states)
    // With `maxDelay`, a margin that is too short fails in a window that random runs miss, and faults can use up this search before it
    // gets there. So the search with the most stops is then repeated with fewer faults.
    const omissions = this.limitsDelays && stops === BEFORE_AND_AT_DEADLINE ? omissionsOfFaults(system) : []
    const smaller = omissions.map((omitted) => new FollowingSearch(system, stops, this.options.states, omitted))
    function* runs(): Generator<Run> {
      yield* search.runs()
      if (search.isCut) for (const each of smaller) yield* each.runs()
    }
    const found = this.#judged(system, properties, runs())
    const horizon = Math.max(this.declared, ...[search, ...smaller].map(({ lastTick }) => lastTick))
    return { ...found, stops: 'deadlines', horizon, states: search.states }
  }

  #limitOf(slowCallsMs: number): CatchUpLimit {
    return new CatchUpLimit(this.declared + NEAR_TICKS, slowCallsMs)
  }

  #systemFor(time: ExtendedClock, slowCallsMs: number): System {
    return new System(this.protocol, { ...this.given, ...time, catchUpLimit: this.#limitOf(slowCallsMs) })
  }

  *#drawn(system: System, steps: number, name: string, draw: (random: RandomSource) => Run): Generator<Run> {
    const random = seededSource(`deadlines ${this.options.seed} ${name}`)
    const meter = new WorkMeter(system)
    for (let taken = 0; taken < steps && meter.total <= allowanceOfSteps(steps);) {
      const run = draw(random)
      taken += Math.max(run.length, RUN_STEPS_MIN)
      meter.addRun(run)
      yield run
    }
  }

  #judged(system: System, properties: readonly AnyProperty[], runs: Iterable<Run>): Omit<DeadlineFindings, 'stops'> {
    const judge = new Judge(system, LEAP_EFFORT)
    const found = new Map<AnyProperty, Run>()
    const isOver = (): boolean =>
      found.size === properties.length || [...found.keys()].some(this.endsSearch) || this.options.shouldStop()
    try {
      for (const run of runs) {
        for (const property of properties.filter((each) => !found.has(each))) {
          const length = isReachability(property) ? judge.reachedAt(run, property) : judge.failsAt(run, property)
          if (length !== undefined) found.set(property, run.prefix(length))
        }
        if (isOver()) break
      }
    } catch (error) {
      if (!(error instanceof CatchUpError) || found.size === 0) throw error
    }
    const { clock } = system.cluster
    clock!.reader.limit!.lift()
    const { facts } = diagnose(system, properties)
    const witnesses = [...found].map(([property, run]) => this.#shrunk(run, property))
    return { ...UNSEARCHED, horizon: clock!.horizon, facts, witnesses, ...refinementsIn(judge, properties, found) }
  }

  #search(
    time: ExtendedClock,
    properties: readonly AnyProperty[],
    effort: SearchEffort,
    reductions: Reductions,
  ): DeadlineFindings {
    const { protocol, options } = this
    const isEveryTick = time.leaps === undefined || time.leaps.length === 0
    const catchUpLimit = isEveryTick ? undefined : this.#limitOf(effort.slowCallsMs)
    const search = searchOf(protocol, properties, {
      system: { ...this.given, ...time, catchUpLimit },
      limits: { states: effort.states },
      reductions,
      untilDecided: true,
      findsDeadlines: !effort.skipsDeadlines,
      // Only a proof needs to know that every run can finish.
      skipsProgress: !isEveryTick,
    })
    try {
      const report = runUntilTooCostly(search, options.shouldStop)
      catchUpLimit?.lift()
      const verdicts = properties.map((property) => exhaustVerdictOf(property, report, null, undefined))
      const passes = verdicts.filter(({ verdict, length }) => verdict === 'valid' && length === undefined)
      const isComplete = report.end === 'complete' && isEveryTick
      const isTrusted = isComplete && report.declarations.every(({ status }) => status !== 'assumed')
      return {
        stops: isEveryTick ? 'every tick' : 'deadlines',
        horizon: time.lastTick,
        states: report.distinct,
        isComplete,
        proved: passes.flatMap((each) => (isTrusted && !each.probedStates ? each.name : [])),
        passed: passes.map(({ name }) => name),
        deadlines: report.deadlines ?? [],
        unfiredTimers: report.activity?.unfiredTimers ?? [],
        ...(report.end === 'complete' && { handlersNever: report.never.handlersNever }),
        facts: report.diagnostics?.facts ?? [],
        refinements: report.activity?.refinements ?? [],
        witnesses: verdicts.flatMap(({ name, length, reason }, i) =>
          length === undefined ? [] : this.#witnessOf(search.counterexample(name, options), properties[i]!, reason),
        ),
      }
    } finally {
      search.release()
    }
  }

  /** A search shrinks its counterexamples, but not its run to a `sometimes`, whose ticks can still be merged and shortened. */
  #witnessOf(trace: Trace, property: AnyProperty, threw: string | undefined): LateWitness {
    if (!isReachability(property) || threw !== undefined) return { trace, threw }
    return this.#shrunk(replayTrace(trace, systemOf(trace, this.protocol)), property)
  }

  #shrunk(run: Run, property: AnyProperty): LateWitness {
    const judge = new Judge(run.system)
    const { modelFile, shouldStop } = this.options
    if (isReachability(property))
      return { trace: buildWitness(run, property, judge, { seed: null, run: null, modelFile, shouldStop }) }
    const origin = { seed: null, run: null, steps: run.length }
    const threw = judge.thrownAt(run, run.length, property)
    return { trace: shrunkTrace(run, property, judge, { origin, modelFile, shouldStop }), threw }
  }
}

/** Only runs look inside a leap, so they may be the only work that sees the mapping of a refinement change. */
function refinementsIn(
  judge: Judge,
  properties: readonly AnyProperty[],
  found: ReadonlyMap<AnyProperty, Run>,
): Pick<DeadlineSearch, 'passed' | 'refinements'> {
  const stepJudges = properties.filter(isStepProperty).map((property) => judge.stepsOf(property).judge)
  const decided = [...found.keys()].map(({ name }) => name)
  const passed = stepJudges
    .filter((each) => each instanceof RefinementJudge && each.happened.size > 0)
    .map(({ property }) => property.name)
    .filter((name) => !decided.includes(name) && !judge.system.cluster.guards.reservations.has(name))
  return { passed, ...refinementActivityOf(stepJudges, decided) }
}

/** A costly handler must not lose the violations that the search has found before it. */
function runUntilTooCostly(search: ReturnType<typeof searchOf>, shouldStop: () => boolean): SearchReport {
  try {
    return search.run(() => (shouldStop() ? 'stopped' : undefined))
  } catch (error) {
    if (!(error instanceof CatchUpError)) throw error
    const report = search.report()
    if (report.findings.every(({ length }) => length === undefined)) throw error
    return report
  }
}

function depthFor({ lastTick, leaps = [] }: ExtendedClock): number {
  const skipped = leaps.reduce((sum, [, ticks]) => sum + ticks - 1, 0)
  return DEPTH_DEFAULT + STEPS_PER_STOP * (lastTick - skipped)
}

const allReactions = ({ reactions }: System): number[] => Array.from({ length: reactions.size }, (_, id) => id)
