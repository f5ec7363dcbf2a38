/** Looks for a fair cycle that violates a liveness property, by continuing a random or guided run of a protocol or a machine. */

import seedrandom from 'seedrandom'
import { isPersistence } from '../../../kernel/base/property-kinds/index.js'
import {
  type AnyView,
  canonicalText,
  catchModelError,
  ModelError,
  type Run,
  replayExactly,
  type System,
  toJson,
} from '../../../kernel/index.js'
import { timeoutsSpentBy } from '../../../kernel/internal.js'
import { wideAlternatives } from '../../../kernel/system/draws/index.js'
import { instancesOf, type LivenessProperty } from '../../../properties/internal.js'
import { Judge } from '../../judging/judge.js'
import { isTimeEvent } from '../../state-space/continuation.js'
import { forEachScopeOf } from '../graph/cluster-steps.js'
import { type LassoRun, withoutTimeoutBound } from '../graph/concretise.js'
import { isForced } from '../graph/labels.js'
import { lassoPathOf, type RunValidator, runValidatorsOf } from '../graph/lasso-run.js'
import { LazyGraph } from '../graph/lazy-graph.js'
import { repeatsUnderView } from '../graph/view-check.js'
import { AvoidingWalk } from './avoiding-walk.js'
import { hasObligation } from './goal.js'
import { fairEvents, LassoRepair } from './lasso-repair.js'
import { shrinkLasso } from './lasso-shrinker.js'
import { StateSet } from './state-set.js'
import { StuckRunDetector } from './stuck-runs.js'

/** Maximum steps of a continuation, and of a walk that avoids the goal. */
const STEPS_MAX = 200
const WALK_STEPS_MAX = 1_000
/** Checking fairness visits every successor of a cycle, so a continuation that keeps repeating is checked at this interval. */
const CHECK_INTERVAL = 8
/** A repair is abandoned after this many of its candidates have turned out to be unfair. */
const CANDIDATES_MAX = 3
/** Number of interned values above which the system is replaced, to free memory. */
const TABLE_MAX = 250_000

type Property = LivenessProperty<AnyView>

/** A system of its own, because a cycle may need more timeouts than the runs have. */
export class CycleTables {
  judge: Judge

  constructor(system: System) {
    const unbounded = withoutTimeoutBound(system)
    this.judge = new Judge(unbounded === system ? system.copy() : unbounded)
  }

  release(): void {
    this.judge = new Judge(this.judge.system.copy())
  }
}

export class LassoFinder {
  /** Steps taken so far, including those that replayed a run. A costly walk counts with its extra work. */
  steps = 0
  /** The continuations that have fulfilled a pending obligation. */
  goalsReached = 0
  /** See `LivenessFinding`. */
  readonly forcedOutcomes = new Set<string>()
  readonly #allowsTimeouts: boolean
  readonly #validators = new WeakMap<Judge, RunValidator>()

  /** For a property with `forEach`, `property` is one of its instances. */
  constructor(
    system: System,
    readonly property: Property,
    private readonly tables = new CycleTables(system),
  ) {
    this.#allowsTimeouts = system.cluster.budgets.timeout > 0
  }

  /** One for each instance of the property. */
  static allOf(system: System, property: Property, tables = new CycleTables(system)): LassoFinder[] {
    return instancesOf(property, forEachScopeOf(system)).map((instance) => new LassoFinder(system, instance, tables))
  }

  get #validator(): RunValidator {
    const { judge } = this.tables
    return this.#validators.getOrInsertComputed(judge, () => runValidatorsOf(this.property, judge)[0]!)
  }

  /** Returns the lasso on this finder's system, if it violates the property. */
  confirm({ run: given, start }: LassoRun): LassoRun | undefined {
    return this.#search(given, (run) => {
      if (run.states[start] === undefined) return undefined
      const [lasso, validator] = [{ run, start }, this.#validator]
      return validator.flawOf(lassoPathOf(lasso, validator.steps)) === undefined ? lasso : undefined
    })
  }

  /** Returns a lasso that begins with `stem`, if its continuation is one. */
  extend(stem: Run): LassoRun | undefined {
    return this.#search(stem, (run, random) => this.#continue(run, random))
  }

  /**
   * The same with only the steps that the property's fairness forces, and with timers last. Other steps, such as a new election,
   * would often hide that the protocol is stuck, and messages that pile up would keep any state from recurring.
   */
  extendFairly(stem: Run): LassoRun | undefined {
    const { fairness } = this.#validator
    const offer = (run: Run, events: readonly number[]): number[] => {
      const forced = events.filter((event) => isForced(fairness, run.system, event))
      const work = forced.filter((event) => !isTimeEvent(event))
      // A network that repeats its messages always has one to deliver.
      return work.length > 0 && !run.system.cluster.repeats ? work : forced
    }
    return this.#search(stem, (run, random) => this.#continue(run, random, offer))
  }

  /** The same with a walk that avoids the goal. Each `attempt` gives another walk. */
  avoidGoal(stem: Run, attempt: number, stepsMax = WALK_STEPS_MAX): LassoRun | undefined {
    return this.#search(stem, (run, random) => {
      const walk = new AvoidingWalk(run, this.#validator, seedrandom.alea(`${random()} ${attempt}`))
      try {
        return walk.find(Math.min(stepsMax, WALK_STEPS_MAX))
      } finally {
        this.steps += walk.work
        if (walk.hasSeenGoal) this.goalsReached++
        for (const name of walk.forcedOutcomes) this.forcedOutcomes.add(name)
      }
    })
  }

  /** If `stem` ends in a cycle that violates the property but is unfair, searches for a similar lasso that is fair. */
  repair(stem: Run): LassoRun | undefined {
    return this.#search(stem, (run, random) => {
      const unfair = finalCycleOf(run)
      if (unfair === undefined) return undefined
      const repair = new LassoRepair(unfair, this.property, this.tables.judge, random)
      let [lasso, candidates]: [LassoRun | undefined, number] = [undefined, 0]
      for (const candidate of repair.candidates()) {
        lasso = this.#continue(candidate, random)
        if (lasso !== undefined || ++candidates === CANDIDATES_MAX) break
      }
      this.steps += repair.steps
      return lasso
    })
  }

  /** Returns the run up to a state in which it may stay forever, if that violates the property. */
  findStuck(run: Run): LassoRun | undefined {
    return new StuckRunDetector([this.#validator]).find(replayExactly(this.tables.judge.system, run.schedule()).run)
  }

  /** Removes the steps that the last result does not need. */
  shrink(lasso: LassoRun, shouldStop: () => boolean): LassoRun {
    const shrunk = shrinkLasso(lasso, this.#validator, shouldStop)
    return this.#isReachable(shrunk) ? shrunk : lasso
  }

  /** Calls `find` with a copy of the stem on this finder's system. */
  #search(stem: Run, find: (stem: Run, random: () => number) => LassoRun | undefined): LassoRun | undefined {
    if (this.tables.judge.system.size > TABLE_MAX) this.tables.release()
    const [{ judge }, validator] = [this.tables, this.#validator]
    const result = catchModelError(() => {
      const schedule = stem.schedule()
      this.steps += stem.length + 1
      const { run } = replayExactly(judge.system, schedule)
      if (!hasObligation(run, this.property, judge)) return undefined
      // Seeded by the stem, so that another finder gives the same result.
      const lasso = find(run, seedrandom.alea(canonicalText(toJson(schedule))))
      if (lasso === undefined || !this.#isReachable(lasso)) return undefined
      return repeatsUnderView(validator, lassoPathOf(lasso, validator.steps)) ? lasso : undefined
    })
    if (!(result instanceof ModelError)) return result
    // Not reported: the continuation may have exceeded the configuration's bounds.
    return undefined
  }

  #continue(
    run: Run,
    random: () => number,
    offer = (_: Run, events: readonly number[]): readonly number[] => events,
  ): LassoRun | undefined {
    const [{ system }, validator] = [run, this.#validator]
    const { isGoal, steps } = validator
    const mustPersist = isPersistence(this.property)
    const below = (count: number): number => Math.floor(random() * count)
    const graph = new LazyGraph(steps)
    const firstVisits: number[] = []
    let checkAt = 0
    for (const end = run.length + STEPS_MAX; run.length <= end; this.steps++) {
      if (!mustPersist && isGoal(run.last)) return void this.goalsReached++
      const vertex = graph.vertexOf(run.last)
      firstVisits[vertex] ??= run.length
      const events = offer(run, fairEvents(run))
      const start = events.length === 0 ? run.length : firstVisits[vertex]
      if (events.length === 0 || (start < run.length && run.length >= checkAt)) {
        const path = lassoPathOf({ run, start }, steps)
        if (validator.flawOf(path, graph) === undefined) return { run, start }
        // A fair cycle that is no violation has settled at the goal.
        if (mustPersist && validator.starvedLabels(path, graph).length === 0) return void this.goalsReached++
        checkAt = run.length + CHECK_INTERVAL
      }
      if (events.length === 0) return undefined
      const event = events[below(events.length)]!
      const sample = wideAlternatives(system, run.last, event, random)
      const index = below(sample?.length ?? system.alternativeCount(run.last, event))
      run.take({ event, alternative: sample?.[index] ?? index })
    }
    return undefined
  }

  /** A positive bound on timeouts limits only the search, but a bound of zero is an assumption. */
  #isReachable({ run }: LassoRun): boolean {
    return this.#allowsTimeouts || timeoutsSpentBy(run) === 0
  }
}

/** If the run ends in a state that it has had before, returns it up to the first repetition of that state. */
function finalCycleOf(run: Run): LassoRun | undefined {
  const states = new StateSet(run.system)
  const indices = run.states.map((state) => states.indexOf(state))
  const start = indices.indexOf(indices.at(-1)!)
  return start === run.length ? undefined : { run: run.prefix(indices.indexOf(indices[start]!, start + 1)), start }
}
