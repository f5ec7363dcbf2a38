/** A trial: the phases of `check` on one protocol in one configuration, with reduced budgets and without shrinking. */

import { withModelReplaced } from '../../explore/analyses/mutation/index.js'
import type { PropertyVerdict } from '../../explore/index.js'
import { isLiveness, isReachability, isSafety, requiresProgress } from '../../kernel/base/property-kinds/index.js'
import { type AnyProtocol, type Budgets, ModelError, protocolName } from '../../kernel/index.js'
import type { AnyProperty, Suite } from '../../properties/kinds/index.js'
import { CHECK_OPTIONS } from '../check/options.js'
import { traceFailedAssertion, traceOnlyAssertions } from '../check/phases/assertion.js'
import { startDirectRuns } from '../check/phases/direct.js'
import { checkPhases } from '../check/phases/index.js'
import { checkPlan } from '../check/plan.js'
import type { SamplingPlan } from '../check/sampling-plan.js'
import { TargetCheck } from '../check/target-check.js'
import type { TargetOutcome } from '../check/target-outcome.js'
import type { FaultBudgets } from '../loading/fault-budgets.js'
import { createModelPool } from '../model-worker/index.js'
import { withDefaults } from '../options/library-call.js'
import { withEnvironment } from '../platform/environment.js'
import { UsageError } from '../platform/errors.js'
import type { Stop } from '../workers/stop.js'

/**
 * The budgets of a trial. Except for `shallow` and `retrial`, the runs of a trial are a prefix of those of the default check.
 * - `shallow`: only invariants, on short runs. It terminates even if the states of a mutant grow with every step.
 * - `screen`: a few runs, without a search.
 * - `neighbour`: more runs and a small search, for a configuration outside the suite.
 * - `retrial`: a few short runs and a small search, for the other properties of a mutant that was caught.
 * - `search`: for a small configuration, searches with the state limit of the default check.
 * - `sample` and `deep`: for a large configuration, increasing fractions of the default check.
 */
export type Effort = 'shallow' | 'screen' | 'neighbour' | 'retrial' | 'search' | 'sample' | 'deep' | 'default'

export interface TrialSetting {
  /** The name of a configuration, or JSON fields that replace those of the first configuration. */
  readonly config: string
  readonly faults?: FaultBudgets
  /** The state limit of a `search` trial. Default: `SEARCH_STATES`. */
  readonly searchStates?: number
}

export interface TrialRequest extends TrialSetting {
  readonly effort: Effort
  readonly seed: number
  /** The names of the properties to check. Default: all that apply to the configuration. */
  readonly properties?: readonly string[] | undefined
  readonly omitsLemmas?: boolean
}

export interface TrialProperty
  extends Pick<PropertyVerdict, 'name' | 'title' | 'kind' | 'verdict' | 'expected' | 'cause' | 'run'> {
  /** Whether a default check would certainly give the same verdict. */
  readonly isFinal: boolean
  /** Whether the verdict rests on a witness or a complete search, so that no higher limit could change it. */
  readonly isProved: boolean
}

export interface TrialResult {
  readonly properties: readonly TrialProperty[]
  readonly budgets: Budgets | undefined
  readonly runs: number
  /** The runs that the depth limit ended. */
  readonly truncatedRuns: number
  /** The message of an error in the model. */
  readonly error: string | undefined
}

/** The state limit of a `search` trial. It equals that of the default check. */
export const SEARCH_STATES = 200_000

export const TIME_LIMIT_REASON = 'it exceeded its time limit'

function withEffort(plan: SamplingPlan, { effort, searchStates = SEARCH_STATES }: TrialRequest): SamplingPlan {
  const reduced = (runs: number, states: number, guidedSteps = 0): SamplingPlan => ({
    ...plan,
    runs,
    searchStates: states,
    restrictionStates: 0,
    scopeStates: 0,
    livenessStates: { initial: states, max: states },
    guided: guidedSteps === 0 ? undefined : plan.guided && { ...plan.guided, steps: guidedSteps },
  })
  switch (effort) {
    case 'shallow':
      return { ...reduced(10, 200), depth: 12 }
    case 'screen':
      return reduced(40, 0)
    case 'neighbour':
      return reduced(100, 1_000)
    case 'retrial':
      return { ...reduced(20, 500), depth: 60 }
    case 'search':
      return reduced(100, searchStates)
    case 'sample':
      return reduced(400, 2_000)
    case 'deep':
      return { ...reduced(2_500, 10_000, 60_000), restrictionStates: 10_000 }
    case 'default':
      return plan
  }
}

/** Runs in the calling thread, with `protocol` in place of the suite's. */
export function runTrial(suite: Suite, protocol: AnyProtocol, request: TrialRequest, stop: Stop): Promise<TrialResult> {
  const { config, faults, effort, seed, properties: names, omitsLemmas } = request
  // A mutant that only outgrows a required proof has not been caught, and the efforts decide how far it is searched.
  const { proved: _, ...mutated } = withModelReplaced(suite, protocol)
  const inMemory = { suite: { ...mutated, variants: [] }, file: null }
  return withEnvironment({ inProcess: true, inMemory }, () =>
    createModelPool(1).use(async (pool) => {
      pool.observe(stop)
      // Shrinking cannot change a result.
      const all = checkPhases(() => false)
      // Direct runs only withdraw passes, so they kill no mutant.
      const opening = all.opening.filter((phase) => phase !== startDirectRuns)
      const closing = all.closing.map((phase) => (phase === traceFailedAssertion ? traceOnlyAssertions : phase))
      const phases = { ...all, opening, closing }
      // In a neighbour, the original may violate some properties, and the others are still of interest.
      const bail = effort !== 'neighbour' && effort !== 'retrial'
      const flags = { config, seed, bail, database: false, ...(faults && { faults }) }
      const given = { ...withDefaults(CHECK_OPTIONS, flags), expectationsOnly: true, testsEachProperty: true }
      const { groups, sampling } = await checkPlan([protocolName(protocol)], given)
      const whole = groups[0]!.targets[0]!
      const isSelected = (property: AnyProperty): boolean =>
        effort === 'shallow'
          ? isSafety(property) && !requiresProgress(property)
          : (names?.includes(property.name) ?? true)
      const isWanted = (property: AnyProperty): boolean => isSelected(property) && !(omitsLemmas && property.lemma)
      const target = {
        ...whole,
        properties: whole.properties.filter(isWanted),
        notSampled: whole.notSampled!.filter(isWanted),
        scripts: [],
      }
      // A failed assertion is always shrunk, but need not be proved shortest.
      const plan = {
        ...withEffort(sampling, request),
        // The efforts are the rounds of a mutant.
        firstRound: undefined,
        // A script was written with a bug in mind, so it would overstate what the properties catch.
        scripts: undefined,
        // After a violated lemma, the contract gets a trial of its own.
        goal: { ...sampling.goal, isLemmaDecisive: bail },
        finishesBatches: true,
        proofStates: 0,
      }
      return trialOf(await new TargetCheck({ pool, target, plan, stop }, phases).run(), request)
    }),
  )
}

function trialOf(outcome: TargetOutcome, { effort }: TrialRequest): TrialResult {
  const { budgets, error, runs, coverage } = outcome
  // A failure of Faultline itself must not count as a crash of the mutant.
  if (error !== undefined && !(error instanceof ModelError || error instanceof UsageError)) throw error
  const properties = outcome.properties.map((property): TrialProperty => {
    const { name, title, kind, verdict, expected, cause, run } = property
    const isStopped = cause === 'interrupted' || cause === 'bail'
    const isProved = !isStopped && isDecided(property, outcome)
    const isFinal = isProved || (!isStopped && effort === 'default')
    const optional = { ...(title && { title }), ...(cause && { cause }), ...(run !== undefined && { run }) }
    return { name, kind, verdict, expected, isFinal, isProved, ...optional }
  })
  return { properties, budgets, runs, truncatedRuns: coverage?.ends.depth ?? 0, error: error?.message }
}

/** Whether the verdict rests on a witness or on a complete search, so that more effort cannot change it. */
function isDecided(property: PropertyVerdict, { searched: search, ledger }: TargetOutcome): boolean {
  const { witness, searched, undecided } = ledger.about(property.name)
  if (witness !== undefined) return true
  if (isLiveness(property)) return searched?.end === 'complete'
  if (property.cause === 'no-progress') return true
  const isAssumed = search?.requested.declarations.some(({ status }) => status === 'assumed')
  if (searched?.end !== 'complete' || isAssumed) return false
  // A property that only the runs found vacuous may be exercised by further runs.
  return undecided !== undefined || (property.verdict === 'valid') === ledger.holdsEverywhere(property.name)
}

export const isAsExpected = ({ verdict, expected }: TrialProperty): boolean =>
  expected === null ? verdict !== 'unknown' : verdict === (expected === 'holds' ? 'valid' : 'invalid')

/** Whether a violation of the property is a catch. Without an expectation, it must be valid in `original`. */
export const mustHold = ({ name, kind, expected }: TrialProperty, original?: TrialResult): boolean =>
  !isReachability({ kind }) &&
  (expected === 'holds' ||
    (expected === null && original?.properties.find((each) => each.name === name)?.verdict === 'valid'))

/** Returns the properties that must hold, but are violated or stall. */
export const findViolations = ({ properties }: TrialResult, original?: TrialResult): TrialProperty[] =>
  properties.filter((each) => (each.verdict === 'invalid' || each.cause === 'no-progress') && mustHold(each, original))

export const findViolation = (trial: TrialResult, original?: TrialResult): TrialProperty | undefined =>
  findViolations(trial, original)[0]
