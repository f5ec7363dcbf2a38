/**
 * Looks briefly for a failure of one configuration with raised bounds, finds the lowest bounds that still show it, and has the
 * ordinary check turn it into a counterexample. All limits are counts, so the result is the same for any number of workers.
 */
import { FIRST_LONG_RUN } from '../../../explore/index.js'
import type { WitnessFact } from '../../../explore/verdicts/ledger/index.js'
import type { BudgetName } from '../../../kernel/base/events/index.js'
import { LimitExceeded } from '../../../kernel/base/index.js'
import { isQuiescenceProperty } from '../../../kernel/base/property-kinds/index.js'
import { ModelError } from '../../../kernel/index.js'
import type { AnyProperty } from '../../../properties/kinds/index.js'
import type { Target } from '../../loading/targets.js'
import { hasUnexpectedViolation } from '../goal.js'
import { safetyPhases } from '../phases/index.js'
import type { CheckedProperty } from '../result.js'
import type { SamplingPlan } from '../sampling-plan.js'
import { TargetCheck } from '../target-check.js'
import type { TargetOutcome } from '../target-outcome.js'
import { observationsIn } from '../wording/warnings.js'
import { confirmFailure, hasChangedAnswer, isStall, isUnlisted, type WorldContext } from './findings.js'
import type { RaisableBounds } from './raised-target.js'

export interface RaisedEffort {
  readonly runs: number
  /** Runs with the scheduler of generated worlds, which cuts a node off until its peers run out of attempts. */
  readonly longRuns: number
  readonly states: number
}

export interface RaisedFailure {
  readonly target: Target
  /** Absent if the model threw. */
  readonly property: AnyProperty | undefined
  /** The number of the run. Absent if the search found the failure. */
  readonly path: number | undefined
  /** Set if the property has proved impure. It then fails with any bounds, so there are no lowest ones. */
  readonly isImpure?: true
  /** Whether the run only makes no progress, which leaves the property `unknown`. */
  readonly isStall?: boolean
}

export interface ProbeResult {
  readonly runs: number
  readonly failure: RaisedFailure | undefined
  /** The runs that reach a `sometimes`. */
  readonly witnesses: readonly WitnessFact[]
  /** What the guards saw happen, such as the change of a field. */
  readonly facts: readonly string[]
}

export class RaisedProbe {
  /** `plan` is that of a single run, with the configuration's depth and its limits on shrinking. */
  constructor(
    readonly bounds: RaisableBounds,
    private readonly plan: SamplingPlan,
    private readonly context: WorldContext,
  ) {}

  async search(target: Target, { runs, longRuns, states }: RaisedEffort): Promise<ProbeResult> {
    const usual = await this.#check(target, { start: 0, runs, searchStates: states })
    if (usual.failure !== undefined || longRuns === 0) return usual
    const long = await this.#check(target, { start: FIRST_LONG_RUN, runs: longRuns, searchStates: 0 })
    return {
      runs: usual.runs + long.runs,
      failure: long.failure,
      witnesses: [...usual.witnesses, ...long.witnesses],
      facts: [...usual.facts, ...long.facts],
    }
  }

  /** Leaves out the nodes and a bound that the failure does not need, and then bisects the amount by which the others are raised. */
  async shrink(found: RaisedFailure, effort: RaisedEffort): Promise<RaisedFailure> {
    // Each probe of a stall costs seconds, and its shrunk run shows the bound that it needs.
    if (found.isImpure || found.isStall) return found
    const { declared } = this.bounds
    const properties = found.property === undefined ? found.target.properties : [found.property]
    let smallest = found
    const raisedNames = () => Object.keys(smallest.target.raised!.bounds) as BudgetName[]
    const failsWith = async (names: readonly BudgetName[], more: number, nodes = smallest.target.raised!.nodes) => {
      const target = this.bounds.raise(this.bounds.above(names, more), properties, nodes)
      const failure = target && (await this.search(target, effort)).failure
      if (failure === undefined || failure.isImpure || failure.isStall || failure.property !== found.property)
        return false
      smallest = failure
      return true
    }
    let failing = Math.max(...raisedNames().map((name) => found.target.raised!.bounds[name]! - declared[name]!))
    const added = Object.entries(found.target.raised!.nodes ?? {})
    for (const [field, value] of added.length > 1 ? added : [])
      if (await failsWith(raisedNames(), failing, { [field]: value })) break
    for (const name of raisedNames().length > 1 ? raisedNames() : []) if (await failsWith([name], failing)) break
    for (let passing = 0; passing + 1 < failing;) {
      const middle = Math.floor((passing + failing) / 2)
      if (await failsWith(raisedNames(), middle)) failing = middle
      else passing = middle
    }
    return smallest
  }

  /** Checks the failure as the printed command does. Returns `undefined` if it is an expected one. */
  confirm({ target: whole, property, path }: RaisedFailure, effort: RaisedEffort): Promise<TargetOutcome | undefined> {
    const target = property === undefined ? whole : { ...whole, properties: [property] }
    const limits = path === undefined ? { runs: effort.runs, searchStates: effort.states } : { start: path }
    return confirmFailure(this.context, target, this.planOf(target, limits), { property: property?.name, path })
  }

  planOf({ replacedBudgets: faults }: Target, limits: Partial<SamplingPlan>): SamplingPlan {
    return { ...this.plan, ...limits, faults }
  }

  async #check(target: Target, limits: Pick<SamplingPlan, 'start' | 'runs' | 'searchStates'>): Promise<ProbeResult> {
    const { pool, stop } = this.context
    if (stop.reason() !== undefined) return { runs: 0, failure: undefined, witnesses: [], facts: [] }
    const plan = this.planOf(target, { ...limits, proofStates: 0, goal: { ...this.plan.goal, stopsAt: 'violation' } })
    // Only shrinking decides whether a run that cannot finish is a violation. Any other finding needs no trace yet.
    const isShrunk = (name: string): boolean =>
      target.properties.some((each) => each.name === name && isQuiescenceProperty(each))
    const outcome = await new TargetCheck({ pool, target, plan, stop }, safetyPhases(isShrunk)).run()
    const found = target.properties.flatMap(({ name }) => outcome.ledger.about(name).witness ?? [])
    return {
      runs: outcome.runs,
      failure: firstFailureOf(target, outcome),
      witnesses: found.filter(({ verdict }) => verdict === 'valid'),
      facts: observationsIn(outcome).flatMap((each) => each?.facts ?? []),
    }
  }
}

/** A violation of the contract comes first, then one of a lemma, then an error, and a stall last. */
function firstFailureOf(target: Target, { properties, error, ledger }: TargetOutcome): RaisedFailure | undefined {
  const failureOf = (failed: readonly CheckedProperty[]): RaisedFailure | undefined => {
    const first = failed.find(({ lemma }) => !lemma) ?? failed[0]
    const property = target.properties.find(({ name }) => name === first?.name)
    return property && { target, property, path: first!.run, isStall: isStall(first!) }
  }
  const violation = failureOf(properties.filter((each) => hasUnexpectedViolation([each]) || isUnlisted(each)))
  if (violation !== undefined) return violation
  // Higher bounds may need more timers or memory than a search allows, which says nothing about the model.
  const hasThrown = error instanceof ModelError && !(error instanceof LimitExceeded)
  if (hasThrown) return { target, property: undefined, path: ledger.error?.origin?.run }
  const impure = target.properties.find((each) => hasChangedAnswer({ properties }, each))
  return impure ? { target, property: impure, path: undefined, isImpure: true } : failureOf(properties.filter(isStall))
}
