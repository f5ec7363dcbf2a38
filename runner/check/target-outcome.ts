/** The outcome of checking one target, and the rules that derive its verdict from those of its properties. */

import { type Verdict, worst } from '../../checkers/index.js'
import type { BoundedSearch } from '../../explore/bounded/index.js'
import type { Activity } from '../../explore/coverage/index.js'
import { asExpected, type CoverageReport, type PropertyVerdict } from '../../explore/index.js'
import type { Unexercised } from '../../explore/unexercised/index.js'
import type { DiagnosticReport } from '../../kernel/guards/index.js'
import { type Budgets, ModelError } from '../../kernel/index.js'
import type { Trace } from '../../traces/index.js'
import type { AdvisedOutcome } from '../counterexamples/advice.js'
import type { Target } from '../loading/targets.js'
import type { GuidedOutput } from './guided/result.js'
import type { CheckedProperty, SavedFailure } from './result.js'

export type ErrorSource = Pick<CheckedProperty, 'run' | 'guided'>

/** A job that failed may still have produced a partial value. */
export interface Attempt<T> {
  readonly value?: T | undefined
  readonly error?: Error | undefined
}

export interface TargetOutcome extends AdvisedOutcome {
  readonly target: Target
  /** Undefined if sampling stopped before the cluster was built. */
  readonly budgets: Budgets | undefined
  readonly verdict: Verdict
  readonly asExpected: boolean | null
  readonly runs: number
  readonly steps: number
  /** The step limit that applied to this target. */
  readonly stepsMax: number | undefined
  /** Undefined if no batch finished. */
  readonly coverage: CoverageReport | undefined
  readonly diagnostics?: DiagnosticReport
  /** What occurred in the runs, and in the liveness search. */
  readonly activity?: Activity | undefined
  readonly livenessActivity?: Activity | undefined
  /** Whether the liveness search visited every reachable state. */
  readonly isLivenessComplete?: boolean
  /** What was declared and never happened. Set after the last phase, unless an error ended the check. */
  readonly unexercised?: readonly Unexercised[]
  readonly seconds: number
  readonly memoHitRate: number
  readonly properties: readonly CheckedProperty[]
  /** The safety search that followed the runs, if any. */
  readonly searched?: BoundedSearch
  /** Absent if guided search is disabled. */
  readonly guided?: GuidedOutput
  /** Liveness properties that a search with a higher state limit might still decide or refute. */
  readonly unfinishedLiveness?: readonly string[]
  /** Liveness violations in a declared smaller configuration that did not carry over to the requested one. */
  readonly unconfirmedLiveness?: readonly { readonly property: string; readonly config: string }[]
  /** One shrunk trace per violated property, by its name. */
  readonly counterexamples: ReadonlyMap<string, Trace>
  readonly interrupted: string | undefined
  /** Whether a stop came before the searches had ended. The passes of finished runs stand, and the report says so. */
  readonly isCutShort?: boolean
  /** Whether the interruption is a missing tool, so that more time would not help. */
  readonly lacksTool?: boolean
  /** The replayed failures of the example database, if it had any for this target. */
  readonly saved?: readonly SavedFailure[]
  /** The first error. It is recorded rather than thrown, so that earlier counterexamples survive. */
  readonly error?: Error
  /** The random run or the guided search that met `error`, if one did. */
  readonly errorSource?: ErrorSource
}

/** The file of the saved failure that decided a property, if one did. */
export const savedFailureFile = (saved: readonly SavedFailure[] | undefined, property: string): string | undefined =>
  saved?.find((failure) => failure.status === 'fails' && failure.property === property)?.file

/** A planted bug is never as expected unless the property that must catch it was checked. */
export function summariseTarget(
  { caughtBy }: Target,
  properties: readonly PropertyVerdict[],
): Pick<TargetOutcome, 'verdict' | 'asExpected'> {
  const isUnchecked = caughtBy !== null && !properties.some(({ name }) => name === caughtBy)
  return {
    verdict: worst(properties.map(({ verdict }) => verdict)),
    asExpected: isUnchecked ? null : asExpected(properties),
  }
}

/** Whether a run has settled the property for good: by violating it, or by reaching a `sometimes`. */
export const hasWitness = ({ kind, verdict }: PropertyVerdict): boolean =>
  verdict === 'invalid' || (kind === 'sometimes' && verdict === 'valid')

/** Whether a planted bug has violated the property that must catch it. */
export const isCaught = ({ target, properties }: Pick<TargetOutcome, 'target' | 'properties'>): boolean =>
  properties.some(({ name, verdict }) => name === target.caughtBy && verdict === 'invalid')

/** Computes the verdict. After an error, only properties with a witness keep theirs, and the target is not as expected. */
export function concludeTarget(outcome: Omit<TargetOutcome, 'verdict' | 'asExpected'>): TargetOutcome {
  const { target, error } = outcome
  if (error === undefined) return { ...outcome, ...summariseTarget(target, outcome.properties) }
  const reason = missingToolOf(error) ?? `stopped by an error: ${error.message.split('\n')[0]}`
  const properties = outcome.properties.map(
    ({ upTo: _, ...property }): CheckedProperty =>
      hasWitness(property) ? property : { ...property, verdict: 'unknown', cause: 'interrupted', reason },
  )
  const summary = summariseTarget(target, properties)
  return {
    ...outcome,
    properties,
    verdict: worst([summary.verdict, 'unknown']),
    asExpected: summary.asExpected === false ? false : null,
  }
}

/** Returns the reason of the verdict `unknown`, if the error only means that this machine lacks a tool. */
export const missingToolOf = (error: unknown): string | undefined =>
  error instanceof ModelError ? error.missingTool : undefined

/** A missing tool ends the phases of a check like any error, but the result reports it as an interruption. */
export function concludeMissingTool(outcome: TargetOutcome): TargetOutcome {
  const interrupted = missingToolOf(outcome.error)
  if (interrupted === undefined) return outcome
  const { error: _, ...concluded } = concludeTarget(outcome)
  return { ...concluded, interrupted, lacksTool: true }
}

export const toError = (thrown: unknown): Error => (thrown instanceof Error ? thrown : new Error(String(thrown)))
