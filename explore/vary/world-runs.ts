/**
 * The runs of one world, with a count of their work. It has a system of its own, so the count depends on no earlier job.
 *
 * The runs are the numbered ones of an ordinary check of that configuration, which can therefore repeat any of them.
 */
import { LimitExceeded, stepsOfWideWork } from '../../kernel/base/index.js'
import { isLiveness, isQuiescenceProperty } from '../../kernel/base/property-kinds/index.js'
import { type AnyProtocol, catchModelError, ModelError, type Run, type State } from '../../kernel/index.js'
import { WorkMeter } from '../../kernel/run/extra-work/index.js'
import { buildCluster } from '../../kernel/system/index.js'
import { CatchUpError } from '../../kernel/system/time/index.js'
import type { AnyProperty } from '../../properties/kinds/index.js'
import { followSteps, labelsOf, settle } from '../../traces/follow/index.js'
import { embeddedSchedules } from '../../traces/shrink/index.js'
import { announceRun } from '../judging/coverage/index.js'
import { isChangedAnswer } from '../judging/held-answers.js'
import { CALL_WORK, workOfStep } from '../random/first/index.js'
import { Sampler } from '../random/sample/sampler.js'
import { FIRST_BACKLOG_RUN, FIRST_LONG_RUN, firstLeapingRunAt } from '../walks/schedulers/index.js'
import { type ClearedSuspicions, calmPrefixOf, WorldProgress } from './world-progress.js'
import { leapingClockOf } from './world-time.js'

/** A run is cut short at this much work. With a network that repeats messages, one step may call hundreds of handlers. */
const RUN_WORK_MAX = 3_000
/** The calls that show a handler to be too slow for a leap take about as long as this much work. */
const SLOW_WORK = 6_000
/** The ways of assigning the nodes and clients of a run to those of another world that are tried. */
const ASSIGNMENTS_MAX = 2

export interface FailingRun {
  /** Absent if the model threw. */
  readonly property?: AnyProperty
  /** The steps up to the violation. Absent after an error or a symptom, which following them would not show. */
  readonly run?: Run
  /**
   * Set if the run does not violate the property itself. A `stall` is the suspicion of a walk, which a full check may clear. After a
   * `changed answer`, the property is known to be impure, and the judge counts none of its failures.
   */
  readonly symptom?: 'stall' | 'changed answer'
}

export interface NumberedFailure extends FailingRun {
  /** The number of the run, as `--path` takes it. */
  readonly path: number
}

export interface WorldOptions {
  readonly depth: number
  /** Budgets that replace those of the configuration. */
  readonly faults?: Readonly<Record<string, number>> | undefined
  /** The scales of leaps at which each run is made, in ascending order. Default: none, so that time stays within the horizon. */
  readonly scales?: readonly number[]
  /** Whether the runs begin with a backlog. Time does not leap in those. */
  readonly hasBacklog?: boolean
  readonly cleared?: ClearedSuspicions | undefined
}

export class WorldRuns {
  readonly sampler: Sampler
  /** The random runs so far. */
  readonly made: Run[] = []
  readonly progress: WorldProgress
  /** The work that the walks have taken from their reserve. It is no part of `work`, so that it displaces no run and no world. */
  reserveWork = 0
  readonly #depth: number
  /** The number of the first run at each scale. */
  readonly #firstPaths: readonly number[]
  readonly #meter: WorkMeter
  #position = 0
  #stepWork = 0
  /** Set once a handler could not afford to catch up with a leap. The world then gets no more runs. */
  #isTooSlow = false

  /** The earlier of `properties` are reported first. Throws `ModelError` if the system cannot be built. */
  constructor(
    protocol: AnyProtocol,
    properties: readonly AnyProperty[],
    config: string | object,
    { depth, faults, scales = [], hasBacklog, cleared }: WorldOptions,
  ) {
    const time = scales.length > 0 && leapingClockOf(buildCluster(protocol, { config }), scales)
    const sampled = properties.filter((each) => !isLiveness(each))
    // The check that repeats a failure has the guards, and the named configurations have had them too.
    this.sampler = new Sampler(protocol, sampled, { config, ...(faults && { faults }), ...time, checkPurity: false })
    this.#meter = new WorkMeter(this.sampler.system)
    this.progress = new WorldProgress(properties, cleared)
    this.#depth = depth
    this.#firstPaths = time ? scales.map(firstLeapingRunAt) : [hasBacklog ? FIRST_BACKLOG_RUN : FIRST_LONG_RUN]
  }

  /** A step is about one unit, and a call of a handler whose result was not cached is several more. The extra work counts if it is more than that. */
  get work(): number {
    const { handlerCalls, wideWork } = this.sampler.system.reactions
    const slowWork = this.#isTooSlow ? SLOW_WORK : 0
    const work = this.#stepWork + CALL_WORK * handlerCalls + stepsOfWideWork(wideWork)
    return Math.max(work, Math.floor(this.#meter.total)) + slowWork - this.reserveWork
  }

  /** Makes runs until one fails, or the total work has reached `work`. A run that has begun is made at every scale. */
  sample(seed: number, work: number): NumberedFailure | undefined {
    while (this.work < work && !this.#isTooSlow) {
      const position = this.#position++
      for (const path of this.#firstPaths.map((first) => first + position)) {
        const failure = this.runAt(seed, path)
        if (failure !== undefined) return { ...failure, path }
      }
    }
    return undefined
  }

  runAt(seed: number, path: number): FailingRun | undefined {
    const end = this.work + RUN_WORK_MAX
    // The test is made before every step, and before the first even if there is none, so the work always grows.
    const isSpent = (state: State): boolean => this.#chargeStep(state) >= end
    let failure: FailingRun | undefined
    const judge = (run: Run): boolean => {
      announceRun(run)
      this.made.push(run)
      failure = this.#violationOf(run) ?? this.#stallAfter(run, end) ?? this.#changedAnswer()
      return true
    }
    const request = { seed, start: path, count: 1, depth: this.#depth }
    const error = this.ifAffordable(() => catchModelError(() => this.sampler.forEachRun(request, judge, isSpent)))
    // A large world may need more timers or choices than a search allows, which only ends the run.
    return error instanceof ModelError && !(error instanceof LimitExceeded) ? {} : failure
  }

  /** Returns `undefined` if a handler cannot afford to catch up with the time, now or in earlier work on this world. */
  ifAffordable<T>(work: () => T): T | undefined {
    try {
      return this.#isTooSlow ? undefined : work()
    } catch (error) {
      if (!(error instanceof CatchUpError)) throw error
      this.#isTooSlow = true
      return undefined
    }
  }

  /** Takes the steps of a run of another world, as far as they are possible here. */
  follow(other: Run): FailingRun | undefined {
    const { system, judge } = this.sampler
    const schedules = embeddedSchedules(labelsOf(other), other.system.cluster.nodes, system)
    for (const labels of schedules.slice(0, ASSIGNMENTS_MAX)) {
      const failure = catchModelError(() => {
        const { run } = followSteps(system, labels, 'closest')
        const waiting = this.sampler.properties.find(isQuiescenceProperty)
        if (waiting !== undefined) settle(run, () => judge.isQuiescent(run.last, waiting))
        this.#stepWork += run.length + 1
        return this.#violationOf(run)
      })
      if (failure !== undefined && !(failure instanceof ModelError)) return failure
    }
    return undefined
  }

  #violationOf(run: Run): FailingRun | undefined {
    for (const property of this.sampler.properties) {
      const length = this.sampler.judge.failsAt(run, property)
      if (length !== undefined) return { property, run: run.prefix(length) }
    }
    return undefined
  }

  /** Returns the total work, with that of a step from this state. */
  #chargeStep(state: State): number {
    const { system } = this.sampler
    this.#stepWork += workOfStep(system, state)
    // The system is the world's own, so its latest reaction depends on no other job.
    this.#meter.addStep(state, system.lastReaction)
    return this.work
  }

  /**
   * A long run seldom ends quiescent, so walks let it finish. Those for `finally` get the work that the run has left before `end`.
   * The reserve pays for liveness, and for a second try at whatever is still undecided.
   */
  #stallAfter(run: Run, end: number): FailingRun | undefined {
    const { progress } = this
    const suspectAfter = (stem: Run, isSelected: (property: AnyProperty) => boolean, limit: number) =>
      this.work < limit
        ? progress.suspectAfter(this.sampler.judge, stem, isSelected, () => this.#chargeStep(stem.last) >= limit)
        : undefined
    const isUndecided = (each: AnyProperty): boolean => progress.undecided.has(each)
    const suspect = suspectAfter(run, isQuiescenceProperty, end)
    const before = this.work
    const limit = before + progress.reserve - this.reserveWork
    const property = suspect ?? suspectAfter(calmPrefixOf(run), (each) => isLiveness(each) || isUndecided(each), limit)
    this.reserveWork += this.work - before
    return property && { property, symptom: 'stall' }
  }

  #changedAnswer(): FailingRun | undefined {
    const { properties, judge } = this.sampler
    const property = properties.find((each) => isChangedAnswer(judge.undecidedReasonOf(each), each))
    return property && { property, symptom: 'changed answer' }
  }
}
