/** The outcome of checking one target: the work that was done, and the verdicts that follow from its ledger. */

import { type Verdict, worst } from '../../checkers/index.js'
import type { BoundedSearch, IdleDeliveries, LaterSearch, ScopeProofs } from '../../explore/analyses/bounded/index.js'
import type { DirectReport } from '../../explore/analyses/direct/index.js'
import { toModel } from '../../explore/exhaustive/model/index.js'
import type { CoverageReport, PropertyVerdict } from '../../explore/index.js'
import type { Activity } from '../../explore/judging/coverage/index.js'
import type { LivenessFinding } from '../../explore/liveness/graph/index.js'
import { type Ledger, type LedgerFact, type LedgerVerdict, missingToolOf } from '../../explore/verdicts/ledger/index.js'
import type { Unexercised } from '../../explore/verdicts/unexercised/index.js'
import type { BudgetName } from '../../kernel/base/events/index.js'
import type { DiagnosticReport } from '../../kernel/guards/index.js'
import type { Budgets } from '../../kernel/index.js'
import { type AnyProperty, isLiveness } from '../../properties/index.js'
import { ASSERTIONS_HOLD, assertionsPlaceholder, isAssertionsProperty } from '../../properties/internal.js'
import type { Trace } from '../../traces/index.js'
import type { ChangeEffect, ChangeOutput } from '../change/result.js'
import type { AdvisedOutcome } from '../counterexamples/advice.js'
import { assertionExpectation } from '../counterexamples/assertions.js'
import { settleExpectation } from '../counterexamples/inherited.js'
import { expected, expectedViolationReason, type Target } from '../loading/targets.js'
import { areAsExpected } from '../summary/index.js'
import type { GuidedOutput } from './guided/result.js'
import type { CheckedProperty, SavedFailure } from './result.js'

export type ForcedOutcomes = Pick<LivenessFinding, 'property' | 'forcedOutcomes'>

export interface TargetWork extends AdvisedOutcome {
  readonly target: Target
  /** Its properties that get a verdict, liveness last. */
  readonly checked: readonly AnyProperty[]
  /** Undefined if sampling stopped before the cluster was built. */
  readonly budgets: Budgets | undefined
  readonly runs: number
  readonly steps: number
  /** Further runs, with late messages. */
  readonly lateRuns: number
  /** The step limit that applied to this target. */
  readonly stepsMax: number | undefined
  /** Undefined if no batch finished. */
  readonly coverage: CoverageReport | undefined
  /** What the direct runs found. Undefined for shipped code. */
  readonly direct?: DirectReport | undefined
  readonly diagnostics?: DiagnosticReport
  /** What occurred in the runs, and in the largest liveness search. */
  readonly activity?: Activity | undefined
  readonly livenessActivity?: Activity | undefined
  /** The faults and bounds that occurred in the runs with late messages, and in guided search. */
  readonly furtherBudgets?: readonly BudgetName[]
  /** What was declared and never happened. Set after the last round, unless an error ended the check. */
  readonly unexercised?: readonly Unexercised[]
  readonly seconds: number
  readonly memoHitRate: number
  /** The last safety search, if any. */
  readonly searched?: Omit<BoundedSearch, 'facts'>
  /** Present if that search did not finish, and smaller scopes were tried. */
  readonly scopes?: Omit<ScopeProofs, 'facts'> & { readonly idle: IdleDeliveries | undefined }
  /** The searches past the deadlines beyond the clock's horizon. */
  readonly laterSearches?: readonly LaterSearch[]
  /** Absent if guided search is disabled. */
  readonly guided?: GuidedOutput
  /** Liveness properties that a search with a higher state limit might still decide or refute. */
  readonly unfinishedLiveness?: readonly string[]
  readonly forcedOutcomes?: readonly ForcedOutcomes[]
  /** Liveness violations in a declared smaller configuration that did not carry over to the requested one. */
  readonly unconfirmedLiveness?: readonly { readonly property: string; readonly config: string }[]
  /** Why the runs ended early, if they did. */
  readonly interrupted: string | undefined
  /** Whether a stop came before the searches had ended. The passes of finished runs stand, and the report says so. */
  readonly isCutShort?: boolean
  /** Whether `quick` ended it with budget left. */
  readonly hasEndedQuickly?: boolean
  /** Whether a violation in another configuration of its model ended its default work. */
  readonly isCutByOtherConfig?: boolean
  /** The replayed failures of the example database, if it had any for this target. */
  readonly saved?: readonly SavedFailure[]
}

/** A check of a configuration with some of its bounds raised by one. It has no bearing on the verdicts. */
export interface BeyondBounds {
  /** The bounds that were raised, with their new values. */
  readonly raised: Readonly<Record<string, number>>
  /** All overrides of the budgets, as `--faults` takes them. */
  readonly faults: Readonly<Record<string, number>>
  readonly outcome: TargetOutcome
  /** The model's error, if the check ended with one and found no violation. */
  readonly error?: string
}

export interface TargetOutcome extends TargetWork {
  readonly ledger: Ledger
  readonly verdict: Verdict
  readonly asExpected: boolean | null
  readonly properties: readonly CheckedProperty[]
  /** One shrunk trace per violated property, by its name. */
  readonly counterexamples: ReadonlyMap<string, Trace>
  /** Whether the interruption is a missing tool, so that more time would not help. */
  readonly lacksTool?: boolean
  /** It is recorded rather than thrown, so that earlier counterexamples survive. */
  readonly error?: Error
  readonly change?: ChangeOutput
  readonly changeEffect?: ChangeEffect
  /** The smaller scopes in which a step differed from the base's. Absent unless all were compared. */
  readonly differingScopes?: readonly Budgets[] | undefined
  /** Present if the target was proved, and fails with higher bounds. */
  readonly beyondBounds?: BeyondBounds
}

export const allProperties = ({ properties, notSampled = [] }: Target): AnyProperty[] => [...properties, ...notSampled]

export const noWork = (target: Target, checked = allProperties(target)): TargetWork => ({
  ...{ target, checked, runs: 0, steps: 0, lateRuns: 0, seconds: 0, memoHitRate: 0 },
  ...{ budgets: undefined, stepsMax: undefined, coverage: undefined, interrupted: undefined },
})

export function concludeTarget(work: TargetWork, ledger: Ledger): TargetOutcome {
  const { target, checked } = work
  const { defaultExpectation } = toModel(target.protocol)
  const declared = [...checked, ...(target.scripts ?? [])]
    .map((each) => ledger.verdict(each, expected(target, each) ?? (isLiveness(each) ? defaultExpectation : null)))
    .map((each) => withExpectedUnreachability(target, each, ledger))
  const hasFailedAssertion = isAssertionsProperty(target.suite, ASSERTIONS_HOLD) && ledger.hasWitness(ASSERTIONS_HOLD)
  const verdicts = hasFailedAssertion
    ? [
        ledger.verdict(assertionsPlaceholder, assertionExpectation(target, declared)),
        ...declared.filter(({ name }) => name !== ASSERTIONS_HOLD),
      ]
    : declared
  const counterexamples = new Map(verdicts.flatMap((each) => entryOf(each.name, shownTrace(ledger, each))))
  const properties = verdicts.map((each) => settleExpectation(target, each, ledger.about(each.name).comparison))
  const error = ledger.error?.error
  // A missing tool ends the phases like any error, but the result reports it as an interruption.
  const missingTool = missingToolOf(error)
  const ending = missingTool === undefined ? error && { error } : { interrupted: missingTool, lacksTool: true }
  return { ...work, ledger, properties, counterexamples, ...summariseTarget(target, properties, error), ...ending }
}

/** A `sometimes` that a complete search never reaches is violated, if the suite says that it is. Otherwise it stays `unknown`. */
function withExpectedUnreachability(target: Target, found: LedgerVerdict, ledger: Ledger): LedgerVerdict {
  const { cause, ...decided } = found
  if (cause !== 'limit' || !ledger.isUnreachable(found) || expectedViolationReason(target, found) === undefined)
    return found
  return { ...decided, verdict: 'invalid', reason: ledger.about(found.name).searched!.gap!.reason }
}

/** A script that was not followed shows the run up to the line that failed. */
const shownTrace = (ledger: Ledger, found: LedgerVerdict): Trace | undefined =>
  found.failedLine === undefined ? ledger.finding(found)?.trace : ledger.about(found.name).script?.trace

const entryOf = (name: string, trace: Trace | undefined): [string, Trace][] => (trace ? [[name, trace]] : [])

export const withFacts = (outcome: TargetOutcome, ...facts: readonly LedgerFact[]): TargetOutcome =>
  concludeTarget(outcome, outcome.ledger.copy().add(...facts))

/** A target is never as expected after an error, nor a planted bug unless the property that must catch it was checked. */
export function summariseTarget(
  target: Target,
  properties: readonly PropertyVerdict[],
  error?: Error,
): Pick<TargetOutcome, 'verdict' | 'asExpected'> {
  const { caughtBy } = target
  const isUnchecked = caughtBy !== null && !properties.some(({ name }) => name === caughtBy)
  const result = isUnchecked ? null : areAsExpected(target, properties)
  const verdict = worst(properties.map((each) => each.verdict))
  return error === undefined
    ? { verdict, asExpected: result }
    : { verdict: worst([verdict, 'unknown']), asExpected: result === false ? false : null }
}

/** The file of the saved failure that decided a property, if one did. */
export const savedFailureFile = (saved: readonly SavedFailure[] | undefined, property: string): string | undefined =>
  saved?.find((failure) => failure.status === 'fails' && failure.property === property)?.file

/** Whether a planted bug has violated the property that must catch it. */
export const isCaught = ({ target, properties }: Pick<TargetOutcome, 'target' | 'properties'>): boolean =>
  properties.some(({ name, verdict }) => name === target.caughtBy && verdict === 'invalid')
