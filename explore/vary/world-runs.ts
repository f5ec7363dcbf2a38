/**
 * The runs of one world, with a count of their work. It has a system of its own, so the count depends on no earlier job.
 *
 * The runs are the numbered ones of an ordinary check of that configuration, which can therefore repeat any of them.
 */
import { LimitExceeded, stepsOfWideWork } from '../../kernel/base/index.js'
import { isQuiescenceProperty } from '../../kernel/base/property-kinds/index.js'
import { type AnyProtocol, catchModelError, ModelError, type Run } from '../../kernel/index.js'
import type { AnyProperty } from '../../properties/index.js'
import { followSteps, labelsOf, settle } from '../../traces/follow/index.js'
import { embeddedSchedules } from '../../traces/shrink/index.js'
import { announceRun } from '../judging/coverage/index.js'
import { findLikelyStall } from '../liveness/progress/index.js'
import { CALL_WORK } from '../random/first/index.js'
import { Sampler } from '../random/sample/sampler.js'
import { FIRST_LONG_RUN } from '../walks/schedulers/index.js'

/** A run is cut short at this much work. With a network that repeats messages, one step may call hundreds of handlers. */
const RUN_WORK_MAX = 3_000
/** The ways of assigning the nodes and clients of a run to those of another world that are tried. */
const ASSIGNMENTS_MAX = 2

export interface FailingRun {
  /** Absent if the model threw. */
  readonly property?: AnyProperty
  /** The steps up to the violation. Absent after an error or a stall, which following them would not show. */
  readonly run?: Run
}

export interface NumberedFailure extends FailingRun {
  /** The number of the run, as `--path` takes it. */
  readonly path: number
}

export class WorldRuns {
  readonly sampler: Sampler
  runs = 0
  steps = 0

  /** The earlier of `properties` are reported first. Throws `ModelError` if the system cannot be built. */
  constructor(
    protocol: AnyProtocol,
    private readonly properties: readonly AnyProperty[],
    config: string | object,
    private readonly depth: number,
    faults?: Readonly<Record<string, number>>,
  ) {
    // The check that repeats a failure has the guards, and the named configurations have had them too.
    this.sampler = new Sampler(protocol, properties, { config, ...(faults && { faults }), checkPurity: false })
  }

  /** A step is one unit, and a call of a handler whose result was not cached is several more. */
  get work(): number {
    const { handlerCalls, wideWork } = this.sampler.system.reactions
    return this.steps + CALL_WORK * handlerCalls + stepsOfWideWork(wideWork)
  }

  /** Makes runs until one fails, or the total work has reached `work`. */
  sample(seed: number, work: number): NumberedFailure | undefined {
    while (this.work < work) {
      const path = FIRST_LONG_RUN + this.runs++
      const failure = this.runAt(seed, path)
      if (failure !== undefined) return { ...failure, path }
    }
    return undefined
  }

  runAt(seed: number, path: number): FailingRun | undefined {
    const end = this.work + RUN_WORK_MAX
    // The test is made before every step, and before the first even if there is none, so the work always grows.
    const isSpent = (): boolean => {
      this.steps++
      return this.work >= end
    }
    let failure: FailingRun | undefined
    const judge = (run: Run): boolean => {
      announceRun(run)
      failure = this.#violationOf(run) ?? (this.work < end ? this.#stallAfter(run, isSpent) : undefined)
      return true
    }
    const request = { seed, start: path, count: 1, depth: this.depth }
    const error = catchModelError(() => this.sampler.forEachRun(request, judge, isSpent))
    // A large world may need more timers or choices than a search allows, which only ends the run.
    return error instanceof ModelError && !(error instanceof LimitExceeded) ? {} : failure
  }

  /** Takes the steps of a run of another world, as far as they are possible here. */
  follow(other: Run): FailingRun | undefined {
    const { system, judge } = this.sampler
    const schedules = embeddedSchedules(labelsOf(other), other.system.cluster.nodes, system)
    for (const labels of schedules.slice(0, ASSIGNMENTS_MAX)) {
      const failure = catchModelError(() => {
        const { run } = followSteps(system, labels, 'closest')
        const waiting = this.properties.find(isQuiescenceProperty)
        if (waiting !== undefined) settle(run, () => judge.isQuiescent(run.last, waiting))
        this.steps += run.length + 1
        return this.#violationOf(run)
      })
      if (failure !== undefined && !(failure instanceof ModelError)) return failure
    }
    return undefined
  }

  #violationOf(run: Run): FailingRun | undefined {
    for (const property of this.properties) {
      const length = this.sampler.judge.failsAt(run, property)
      if (length !== undefined) return { property, run: run.prefix(length) }
    }
    return undefined
  }

  /** A long run seldom ends quiescent, so its `finally` properties are judged only by a probe that lets it finish. */
  #stallAfter(run: Run, isSpent: () => boolean): FailingRun | undefined {
    const { judge } = this.sampler
    const waiting = this.properties.filter((each) => isQuiescenceProperty(each) && !judge.isQuiescent(run.last, each))
    const property = findLikelyStall(judge, waiting, run, isSpent)
    return property && { property }
  }
}
