/**
 * Confirms and collects the failures in configurations that the check has generated itself. Two searches generate those: one makes
 * larger configurations, called worlds, and the other raises the bounds of the named ones. Both use this file, so that one rule
 * decides which of their failures fail the suite.
 */
import { isChangedAnswer } from '../../../explore/vary/index.js'
import { ModelError } from '../../../kernel/index.js'
import type { AnyProperty } from '../../../properties/kinds/index.js'
import type { Target } from '../../loading/targets.js'
import { wireTarget } from '../../loading/wire-target.js'
import { answerTo, type JobRunner, SHRINK_GRACE } from '../../workers/deadline.js'
import type { ScopePolicy, StageTurn } from '../beyond/policy.js'
import { isMisjudged } from '../direct-runs.js'
import { breaksContract, hasUnexpectedViolation } from '../goal.js'
import type { CheckedProperty } from '../result.js'
import type { SamplingPlan } from '../sampling-plan.js'
import { type FailedWorld, type TargetOutcome, withFacts } from '../target-outcome.js'
import { shippedBaseOf } from './shipped-base.js'

export interface WorldContext extends JobRunner {
  /** Checks a generated configuration like a named one. With `usesDatabase`, it first replays the failures saved for it. */
  readonly checkWorld: (target: Target, plan: SamplingPlan, usesDatabase: boolean) => Promise<TargetOutcome>
}

/** The search of one suite in generated worlds, or with raised bounds. */
export interface FurtherSearch {
  readonly policy: ScopePolicy
  /** The suite's first configuration in the check. */
  readonly firstConfig: Target
  readonly findings: WorldFindings
  /** Does the work that is due at this point of the check. `outcomes` are the results of the named configurations so far. */
  take(turn: StageTurn, outcomes: readonly TargetOutcome[]): Promise<void>
  /** Adds a summary of the search to the outcome of a named configuration, if that configuration's report should show it. */
  addTo(outcome: TargetOutcome): TargetOutcome
}

/** Whether the model threw, or violated a property that the suite expects to hold. */
const hasFailed = ({ properties, error }: TargetOutcome): boolean =>
  error instanceof ModelError || hasUnexpectedViolation(properties)

/**
 * Whether the property is violated, but the suite does not say if that is expected. It lists its expected violations by the names of
 * configurations, and a generated one has no name. The verdict is then `unknown`.
 */
export const isUnlisted = ({ cause }: CheckedProperty): boolean => cause === 'unlisted'

/** Whether a run made no progress, without a proof that it never could. The verdict is then `unknown`. */
export const isStall = ({ cause }: CheckedProperty): boolean => cause === 'no-progress'

/**
 * Whether the outcome has a failure, or a suspected one that the check could neither confirm nor rule out. A property that searches
 * would evaluate wrongly (`isMisjudged`) is of the second kind, because the check does not search it at all.
 */
const hasFinding = (outcome: TargetOutcome): boolean =>
  hasFailed(outcome) ||
  outcome.world?.isUnconfirmed === true ||
  outcome.properties.some((each) => isUnlisted(each) || isStall(each) || isMisjudged(outcome.direct, each))

/** Whether the property has given two answers for one state. It is then impure, so none of its failures can be trusted. */
export const hasChangedAnswer = ({ properties }: Pick<TargetOutcome, 'properties'>, property: AnyProperty): boolean =>
  properties.some(({ name, reason }) => name === property.name && isChangedAnswer(reason, property))

const NOT_REPEATED = {
  cause: 'undecided',
  reason:
    'a run failed, but not when it was repeated; look for a handler or a property that reads a value outside the state',
} as const

/**
 * Turns every pass into `unknown`, because a failure that was seen once rules out a pass even if it does not recur. A property that is
 * undecided already keeps its own reason, which is more specific.
 */
function withoutPasses(checked: TargetOutcome): TargetOutcome {
  const withoutReason = checked.properties.filter(({ cause }) => cause !== 'undecided')
  return withFacts(
    checked,
    ...withoutReason.map(({ name }) => ({ type: 'undecided', property: name, gap: NOT_REPEATED }) as const),
  )
}

/**
 * Reruns a failure as an ordinary check, which gives it a verdict and a counterexample. If the model is derived from a shipped one, it
 * also finds out whether that base fails in the same way. Returns `undefined` if the suite turns out to expect the violation.
 *
 * `property` names the violated property, and is `undefined` if the model threw.
 */
export async function confirmFailure(
  context: WorldContext,
  target: Target,
  plan: SamplingPlan,
  { property, ...origin }: Pick<FailedWorld, 'path' | 'smallest'> & { readonly property: string | undefined },
): Promise<TargetOutcome | undefined> {
  const rerun = await context.checkWorld(target, plan, false)
  // A rerun that a time limit or Ctrl-C has interrupted says nothing about the failure. It is returned with its verdict `unknown`.
  const isUnconfirmed = !hasFinding(rerun) && context.stop.reason() === undefined
  if (isUnconfirmed && rerun.verdict === 'invalid') return undefined
  const checked = isUnconfirmed ? withoutPasses(rerun) : rerun
  const { seed, depth } = plan
  const trace = property === undefined ? undefined : checked.counterexamples.get(property)
  const failure = { seed, depth, path: origin.path ?? 0, trace }
  const job = { type: 'baseFailure', target: wireTarget(target, plan.faults), property, failure } as const
  const base = shippedBaseOf(target.suite, property) && (await answerTo(context, job, SHRINK_GRACE))
  const world = { ...origin, seed, depth, ...(isUnconfirmed && { isUnconfirmed }) }
  return { ...checked, world: { ...world, ...(base?.isSharedByBase && { isSharedByBase: true }) } }
}

/** What one search has found so far, and which properties it still has to check. */
export class WorldFindings {
  /** The generated configuration that fails the suite. */
  failure: TargetOutcome | undefined
  /** The first one in which the shipped base fails too. The report mentions it, but it changes no verdict. */
  failureSharedWithBase: TargetOutcome | undefined
  /** The first one with a suspected failure, whose verdict is `unknown`. */
  #undecided: TargetOutcome | undefined
  /** The replays of saved failures that did not fail again, each with the named configuration whose report lists it. */
  readonly #passedReplays: { readonly named: Target; readonly outcome: TargetOutcome }[] = []

  constructor(
    private readonly policy: ScopePolicy,
    private readonly context: WorldContext,
    /** The properties that further runs are judged by. The search ends when none is left. */
    public stillChecked: readonly AnyProperty[],
  ) {}

  /** The failing generated configuration, or else an undecided one. The report shows it beside the named configurations. */
  get reported(): TargetOutcome | undefined {
    return this.failure ?? this.#undecided
  }

  /** Records a confirmed or suspected failure. A rerun that was interrupted is kept as the failure, so that the suite cannot pass. */
  add(outcome: TargetOutcome): void {
    const { world, target, properties, error } = outcome
    if (!this.policy.counts({ target, isSharedByBase: world?.isSharedByBase })) {
      if (hasFinding(outcome)) this.failureSharedWithBase ??= outcome
    } else if (hasFinding(outcome) && !hasFailed(outcome)) this.#undecided ??= outcome
    else {
      this.failure = outcome
      // A violation of the contract matters more than one of a lemma. So after a lemma, the search goes on to look for one.
      if (error !== undefined || breaksContract(properties)) this.stillChecked = []
      else this.stopCheckingLemmas()
    }
  }

  /**
   * Replays the failures that earlier checks saved for the generated `target`. `plan` adds a short check, in case an edit has only moved
   * the bug. If nothing fails, the report of the `named` configuration says so.
   */
  async replaySaved(
    named: Target,
    target: Target,
    plan: SamplingPlan,
    smallest?: FailedWorld['smallest'],
  ): Promise<void> {
    const world = { seed: plan.seed, path: undefined, depth: plan.depth, ...(smallest && { smallest }) }
    const outcome = { ...(await this.context.checkWorld(target, plan, true)), world }
    if (!hasFinding(outcome)) this.#passedReplays.push({ named, outcome })
    // No property is left to check once the contract has failed, so a later failure can replace only that of a lemma.
    else if (this.stillChecked.length > 0) this.add(outcome)
  }

  /** Adds the saved failures that did not fail again to the outcome of the named configuration whose report lists them. */
  withSavedFailures(ofNamed: TargetOutcome): TargetOutcome {
    const saved = this.#passedReplays.flatMap(({ named, outcome }) => (named === ofNamed.target && outcome.saved) || [])
    return saved.length === 0 ? ofNamed : { ...ofNamed, saved: [...(ofNamed.saved ?? []), ...saved] }
  }

  stopChecking(properties: readonly AnyProperty[]): void {
    this.stillChecked = this.stillChecked.filter((each) => !properties.includes(each))
  }

  stopCheckingLemmas(): void {
    this.stillChecked = this.stillChecked.filter(({ lemma }) => !lemma)
  }
}
