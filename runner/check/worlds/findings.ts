/**
 * What a search beyond the named configurations has found, and which properties it still judges. Generated worlds and raised bounds
 * each have one of these, so the same rule says whose failure counts.
 */
import { ModelError } from '../../../kernel/index.js'
import type { AnyProperty } from '../../../properties/index.js'
import type { Target } from '../../loading/targets.js'
import type { WorkerPool } from '../../workers/pool.js'
import type { Stop } from '../../workers/stop.js'
import { breaksContract, hasUnexpectedViolation } from '../goal.js'
import type { SamplingPlan } from '../sampling-plan.js'
import type { TargetOutcome } from '../target-outcome.js'

/**
 * The saved failures come before all rounds, `first` follows the first round, `rest` the second, and `last` the end of all. The
 * searches are cheap beside the later rounds, which a time limit may never finish.
 */
export type WorldTurn = 'saved' | 'first' | 'rest' | 'last'

/** The ordinary check of one world. With `usesDatabase`, it replays that world's saved failures. */
export type WorldCheck = (target: Target, plan: SamplingPlan, usesDatabase: boolean) => Promise<TargetOutcome>

export interface WorldContext {
  readonly pool: WorkerPool
  readonly stop: Stop
  readonly checkWorld: WorldCheck
}

/** A search of one suite beyond its named configurations. */
export interface FurtherSearch {
  /** The suite's first configuration in the check. */
  readonly lead: Target
  readonly findings: WorldFindings
  /** `outcomes` are those of the suite's configurations so far. */
  take(turn: WorldTurn, outcomes: readonly TargetOutcome[]): Promise<void>
  /** Adds what the search did to the outcome of a configuration that reports it. Any other is returned as it is. */
  addTo(outcome: TargetOutcome): TargetOutcome
}

const hasFailed = ({ properties, error }: TargetOutcome): boolean =>
  error instanceof ModelError || hasUnexpectedViolation(properties)

/** A property that lists configurations by name is `unknown` if it is violated in one that has no name. */
export const isUnlisted = ({ cause }: TargetOutcome['properties'][number]): boolean => cause === 'unlisted'

export const hasFinding = (outcome: TargetOutcome): boolean => hasFailed(outcome) || outcome.properties.some(isUnlisted)

export class WorldFindings {
  /** The check that fails the suite. */
  failure: TargetOutcome | undefined
  /** The first check whose failure the shipped base has too. It changes no verdict. */
  advice: TargetOutcome | undefined
  #undecided: TargetOutcome | undefined

  /** `open` are the properties that are still judged. */
  constructor(public open: readonly AnyProperty[]) {}

  /** The further target of the check, if there is one. A failure says more than a violation that is `unknown`. */
  get result(): TargetOutcome | undefined {
    return this.failure ?? this.#undecided
  }

  /** Takes a check that has a finding, or that a stop interrupted before it could confirm one. */
  add(outcome: TargetOutcome): void {
    const { world, target, properties, error } = outcome
    // Shrinking may end in a named configuration, where any model must keep its promises.
    if (world?.isSharedByBase && target.isWorld) {
      if (hasFinding(outcome)) this.advice ??= outcome
    } else if (hasFinding(outcome) && !hasFailed(outcome)) this.#undecided ??= outcome
    else {
      this.failure = outcome
      // After a lemma, the search goes on for the contract, whose violation would then take its place.
      if (error !== undefined || breaksContract(properties)) this.open = []
      else this.dropLemmas()
    }
  }

  close(properties: readonly AnyProperty[]): void {
    this.open = this.open.filter((each) => !properties.includes(each))
  }

  dropLemmas(): void {
    this.open = this.open.filter(({ lemma }) => !lemma)
  }
}
