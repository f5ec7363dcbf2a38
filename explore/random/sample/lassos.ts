/** Liveness in random runs. Each property has its own budgets, so that its result depends on no other. */
import type { AnyView, Run } from '../../../kernel/index.js'
import type { LivenessProperty } from '../../../properties/internal.js'
import { type AnyProperty, isLiveness } from '../../../properties/kinds/index.js'
import type { Judge } from '../../judging/judge.js'
import { type RunValidator, runValidatorsOf } from '../../liveness/graph/index.js'
import {
  CycleTables,
  continueStall,
  endsInStall,
  isProvedStall,
  LassoFinder,
  PendingRun,
  StuckRunDetector,
} from '../../liveness/progress/index.js'
import type { BatchRequest, Sampler } from './sampler.js'

export interface LassoRequest extends Pick<BatchRequest, 'seed' | 'start' | 'count' | 'depth'> {
  /** This many of the runs are continued fairly, and more for a property that is still untested. */
  readonly continuations: number
  /** The budget of the walks that avoid the goal, for one instance of a property. */
  readonly walkSteps: number
  /** The first run that no batch has examined for a state without a fair step. */
  readonly unjudgedFrom: number
  /** Properties that no earlier run has put to the test. */
  readonly untested: readonly string[]
}

export interface LassoFinding {
  readonly property: string
  /** The runs that were continued. */
  readonly runs: number
  /** The index of the first run that leads to a violation. */
  readonly violatedIn: number | undefined
  /** The index of the first run whose continuation found neither a cycle nor the goal, and from which a probe finds no progress. */
  readonly stalledIn: number | undefined
  /** Whether an obligation arose and was then met. */
  readonly isTested: boolean
  readonly forcedOutcomes: readonly string[]
}

export interface LassoResult {
  readonly findings: readonly LassoFinding[]
}

/** A sampler frees its tables only between batches. */
const BATCH_RUNS = 500
/** More instances of a property than this share its budgets, and take turns at the runs. */
const FULLY_FUNDED_INSTANCES = 4

export function findLassoRuns(
  sampler: Sampler,
  properties: readonly AnyProperty[],
  request: LassoRequest,
  shouldStop: () => boolean,
): LassoResult {
  const tables = new CycleTables(sampler.system)
  const tallies = properties
    .filter(isLiveness)
    .map((each) => new LassoTally(each, LassoFinder.allOf(sampler.system, each, tables), sampler.judge, request))
  let next = request.start
  sampler.forEachRun(request, (run) => {
    for (const tally of tallies) tally.add(run, next)
    next++
    return tallies.some((tally) => tally.needsRuns) && !shouldStop()
  })
  const open = tallies.filter(({ violatedIn }) => violatedIn === undefined)
  const stuck = new Map<string, number>()
  const end = request.start + request.count
  for (
    let start = Math.max(next, request.unjudgedFrom);
    start < end && stuck.size < open.length && !shouldStop();
    start += BATCH_RUNS
  ) {
    const batch = { ...request, start, count: Math.min(BATCH_RUNS, end - start), open: [], statesBelow: 0 }
    const wanted = open.map(({ property }) => property).filter(({ name }) => !stuck.has(name))
    for (const { property, run } of sampler.batch(batch, shouldStop, wanted).stuckRuns ?? []) stuck.set(property, run)
  }
  for (const tally of open) tally.violatedIn = stuck.get(tally.property.name)
  return { findings: tallies.map((tally) => tally.finding()) }
}

interface InstanceSearch {
  readonly finder: LassoFinder
  readonly validator: RunValidator
  walkStepsLeft: number
}

class LassoTally {
  violatedIn: number | undefined
  #stalledIn: number | undefined
  #runs = 0
  #isTested = false
  readonly #instances: readonly InstanceSearch[]
  readonly #stuck: StuckRunDetector

  constructor(
    readonly property: LivenessProperty<AnyView>,
    finders: readonly LassoFinder[],
    private readonly judge: Judge,
    private readonly request: LassoRequest,
  ) {
    const validators = runValidatorsOf(property, judge)
    this.#instances = finders.map((finder, i) => ({
      finder,
      validator: validators[i]!,
      walkStepsLeft: request.walkSteps * Math.min(1, FULLY_FUNDED_INSTANCES / finders.length),
    }))
    this.#stuck = new StuckRunDetector(validators)
  }

  get #continues(): boolean {
    const { continuations, untested } = this.request
    const awaitsTest = !this.#isTested && this.#stalledIn === undefined && untested.includes(this.property.name)
    return this.#runs < continuations || awaitsTest
  }

  get needsRuns(): boolean {
    return this.violatedIn === undefined && (this.#continues || this.#instances.some((each) => each.walkStepsLeft > 0))
  }

  add(run: Run, index: number): void {
    if (this.violatedIn !== undefined) return
    const continues = this.#continues
    if (continues) this.#runs++
    const isStuck = index >= this.request.unjudgedFrom && this.#stuck.find(run) !== undefined
    const hasTurn = (i: number): boolean =>
      (i + index * FULLY_FUNDED_INSTANCES) % this.#instances.length < FULLY_FUNDED_INSTANCES
    if (isStuck || this.#instances.some((instance, i) => this.#violates(instance, run, index, continues && hasTurn(i))))
      this.violatedIn = index
  }

  #violates(instance: InstanceSearch, run: Run, index: number, continues: boolean): boolean {
    if (!continues && instance.walkStepsLeft <= 0) return false
    const { finder, validator } = instance
    const pending = new PendingRun(run, validator)
    const goalsBefore = finder.goalsReached
    const stem = continues ? pending.continuationStem : undefined
    if (stem !== undefined && finder.extendFairly(stem) !== undefined) return true
    const mayStall = stem !== undefined && finder.goalsReached === goalsBefore && this.#stalledIn === undefined
    const isStalled = mayStall && endsInStall(stem, validator.property, this.judge)
    if (isStalled) {
      if (isProvedStall(continueStall(stem, validator.property))) return true
      this.#stalledIn = index
    }
    // The trace of a stall is looked for with the whole walk, so the verdict must be too.
    if (instance.walkStepsLeft > 0 || isStalled) {
      const [start, stepsBefore] = [pending.walkStem(index), finder.steps]
      if (start && finder.avoidGoal(start, index, isStalled ? undefined : instance.walkStepsLeft)) return true
      instance.walkStepsLeft -= Math.max(run.length + 1, finder.steps - stepsBefore)
    }
    if (continues)
      this.#isTested ||= pending.hasMetObligation || (finder.goalsReached > goalsBefore && pending.hasWaited)
    return false
  }

  finding(): LassoFinding {
    return {
      property: this.property.name,
      runs: this.#runs,
      violatedIn: this.violatedIn,
      stalledIn: this.#stalledIn,
      isTested: this.#isTested,
      forcedOutcomes: this.#instances.flatMap(({ finder }) => [...finder.forcedOutcomes]),
    }
  }
}
