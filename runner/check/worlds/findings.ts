/**
 * What a search beyond the named configurations has found, and which properties it still judges. Generated worlds and raised bounds
 * each have one of these, so the same rule says whose failure counts.
 */
import { isChangedAnswer } from '../../../explore/vary/index.js'
import { ModelError } from '../../../kernel/index.js'
import type { AnyProperty } from '../../../properties/index.js'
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
  /** The ordinary check of one world. With `usesDatabase`, it replays that world's saved failures. */
  readonly checkWorld: (target: Target, plan: SamplingPlan, usesDatabase: boolean) => Promise<TargetOutcome>
}

/** A search of one suite beyond its named configurations. */
export interface FurtherSearch {
  readonly policy: ScopePolicy
  /** The suite's first configuration in the check. */
  readonly lead: Target
  readonly findings: WorldFindings
  /** `outcomes` are those of the suite's configurations so far. */
  take(turn: StageTurn, outcomes: readonly TargetOutcome[]): Promise<void>
  /** Adds what the search did to the outcome of a configuration that reports it. Any other is returned as it is. */
  addTo(outcome: TargetOutcome): TargetOutcome
}

const hasFailed = ({ properties, error }: TargetOutcome): boolean =>
  error instanceof ModelError || hasUnexpectedViolation(properties)

/** A property that lists configurations by name is `unknown` if it is violated in one that has no name. */
export const isUnlisted = ({ cause }: CheckedProperty): boolean => cause === 'unlisted'

/** A stall that is not proved leaves the property `unknown`. */
export const isStall = ({ cause }: CheckedProperty): boolean => cause === 'no-progress'

/** A property that searches would misjudge is not searched, so its failure is neither confirmed nor refuted. */
const hasFinding = (outcome: TargetOutcome): boolean =>
  hasFailed(outcome) ||
  outcome.world?.isUnconfirmed === true ||
  outcome.properties.some((each) => isUnlisted(each) || isStall(each) || isMisjudged(outcome.direct, each))

/** Whether the property has failed in a state in which it once held. It is then `unknown`, and none of its failures counts. */
export const hasChangedAnswer = ({ properties }: Pick<TargetOutcome, 'properties'>, property: AnyProperty): boolean =>
  properties.some(({ name, reason }) => name === property.name && isChangedAnswer(reason, property))

const NOT_REPEATED = {
  cause: 'undecided',
  reason:
    'a run failed, but not when it was repeated; look for a handler or a property that reads a value outside the state',
} as const

/** A failure that was seen forbids a pass, even if it does not recur. A doubt that the check has found is the better reason. */
function withoutPasses(checked: TargetOutcome): TargetOutcome {
  const undoubted = checked.properties.filter(({ cause }) => cause !== 'undecided')
  return withFacts(
    checked,
    ...undoubted.map(({ name }) => ({ type: 'undecided', property: name, gap: NOT_REPEATED }) as const),
  )
}

/**
 * Has the ordinary check repeat a failure, and asks whether the shipped base has it too. Returns `undefined` if that check shows
 * the failure to be an expected one. `property` is absent if the model threw.
 */
export async function confirmFailure(
  context: WorldContext,
  target: Target,
  plan: SamplingPlan,
  { property, ...origin }: Pick<FailedWorld, 'path' | 'smallest'> & { readonly property: string | undefined },
): Promise<TargetOutcome | undefined> {
  const repeated = await context.checkWorld(target, plan, false)
  // A stop must not turn a failure into a pass, so the check that it interrupted stands, with the verdict `unknown`.
  const isUnconfirmed = !hasFinding(repeated) && context.stop.reason() === undefined
  if (isUnconfirmed && repeated.verdict === 'invalid') return undefined
  const checked = isUnconfirmed ? withoutPasses(repeated) : repeated
  const { seed, depth } = plan
  const trace = property === undefined ? undefined : checked.counterexamples.get(property)
  const failure = { seed, depth, path: origin.path ?? 0, trace }
  const job = { type: 'baseFailure', target: wireTarget(target, plan.faults), property, failure } as const
  const base = shippedBaseOf(target.suite, property) && (await answerTo(context, job, SHRINK_GRACE))
  const world = { ...origin, seed, depth, ...(isUnconfirmed && { isUnconfirmed }) }
  return { ...checked, world: { ...world, ...(base?.isSharedByBase && { isSharedByBase: true }) } }
}

export class WorldFindings {
  /** The check that fails the suite. */
  failure: TargetOutcome | undefined
  /** The first check whose failure the shipped base has too. It changes no verdict. */
  advice: TargetOutcome | undefined
  #undecided: TargetOutcome | undefined
  /** The replays of saved failures that have found nothing, each with the configuration that reports it. */
  readonly #replays: { readonly config: Target; readonly outcome: TargetOutcome }[] = []

  /** `open` are the properties that are still judged. */
  constructor(
    private readonly policy: ScopePolicy,
    private readonly context: WorldContext,
    public open: readonly AnyProperty[],
  ) {}

  /** The further target of the check, if there is one. A failure says more than a violation that is `unknown`. */
  get result(): TargetOutcome | undefined {
    return this.failure ?? this.#undecided
  }

  /** Takes a check that has a finding, or that a stop interrupted before it could confirm one. */
  add(outcome: TargetOutcome): void {
    const { world, target, properties, error } = outcome
    if (!this.policy.counts({ target, isSharedByBase: world?.isSharedByBase })) {
      if (hasFinding(outcome)) this.advice ??= outcome
    } else if (hasFinding(outcome) && !hasFailed(outcome)) this.#undecided ??= outcome
    else {
      this.failure = outcome
      // After a lemma, the search goes on for the contract, whose violation would then take its place.
      if (error !== undefined || breaksContract(properties)) this.open = []
      else this.dropLemmas()
    }
  }

  /** Replays the saved failures of the target. The plan adds a short check, in case an edit has only moved the bug. */
  async replay(config: Target, target: Target, plan: SamplingPlan, smallest?: FailedWorld['smallest']): Promise<void> {
    const world = { seed: plan.seed, path: undefined, depth: plan.depth, ...(smallest && { smallest }) }
    const outcome = { ...(await this.context.checkWorld(target, plan, true)), world }
    if (!hasFinding(outcome)) this.#replays.push({ config, outcome })
    // A violation of the contract takes the place of one of a lemma, and of no other.
    else if (this.open.length > 0) this.add(outcome)
  }

  /** Adds the saved failures that were not reproduced to the outcome of the configuration that reports them. */
  withSaved(named: TargetOutcome): TargetOutcome {
    const saved = this.#replays.flatMap(({ config, outcome }) => (config === named.target && outcome.saved) || [])
    return saved.length === 0 ? named : { ...named, saved: [...(named.saved ?? []), ...saved] }
  }

  close(properties: readonly AnyProperty[]): void {
    this.open = this.open.filter((each) => !properties.includes(each))
  }

  dropLemmas(): void {
    this.open = this.open.filter(({ lemma }) => !lemma)
  }
}
