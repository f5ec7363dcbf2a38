/**
 * Defines the result of checking one target, and derives it from the target's ledger. The ledger gives each property a
 * verdict. This file adds what the suite expects of each, the counterexamples to show, and the verdict of the target as
 * a whole. The outcome also carries the evidence (`target-evidence.ts`) and the notes (`target-notes.ts`).
 */

import { type Verdict, worst } from '../../checkers/index.js'
import { toModel } from '../../explore/exhaustive/model/index.js'
import type { PropertyVerdict } from '../../explore/index.js'
import type { WorldExtent } from '../../explore/vary/index.js'
import { type Ledger, type LedgerFact, type LedgerVerdict, missingToolOf } from '../../explore/verdicts/ledger/index.js'
import type { AssumptionAdvice } from '../../kernel/base/assumption-advice/index.js'
import type { Budgets } from '../../kernel/index.js'
import type { SizeConstant } from '../../kernel/user-code/source/index.js'
import { assertionsPlaceholder, isAssertionsProperty } from '../../properties/internal.js'
import { type AnyProperty, isLiveness } from '../../properties/kinds/index.js'
import type { Trace } from '../../traces/index.js'
import { expected, expectedViolationReason, type Target } from '../loading/targets.js'
import type { ChangeEffect, ChangeOutput } from '../summary/change-result.js'
import { areAsExpected } from '../summary/index.js'
import type { WithBlame } from './blame/result.js'
import type { AdvisedOutcome } from './counterexamples/advice.js'
import { assertionExpectation, violatedFailureProperties } from './counterexamples/assertions.js'
import { settleExpectation } from './counterexamples/inherited.js'
import { withDoubtsOfWorkload, withWorkloadOrigin } from './mixed-workload.js'
import type { CheckedProperty, SavedFailure } from './result.js'
import { noEvidence, type RunTotals, type TargetEvidence } from './target-evidence.js'
import { NO_NOTES, type TargetNotes } from './target-notes.js'
import type { ToleranceOutput } from './tolerance/result.js'

/** What `concludeTarget` derives from a ledger. */
export interface TargetVerdicts {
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
}

/** The verdicts of a target and the evidence for them. A function that decides on further work takes this type, which has no notes. */
export interface TargetAssessment extends TargetVerdicts, TargetEvidence, RunTotals {
  /** The target as it was requested, with all its properties. */
  readonly target: Target
}

/** The work on a configuration with its bounds raised. */
export interface RaisedBoundsOutcome {
  readonly runs: number
  /** The highest value of each bound that was raised. */
  readonly bounds: Readonly<Record<string, number>>
  /** Set if the runs were repeated with more nodes: the most that a cluster had. */
  readonly nodes?: number | undefined
  /** What the guards saw happen, such as the change of a field. It clears their suspicions of the configuration. */
  readonly facts?: readonly string[]
  /** Why it ended early, if it did. */
  readonly interrupted?: string | undefined
  /** The check of a failure that the shipped base has too. It has no bearing on the verdicts. */
  readonly advice?: TargetOutcome | undefined
}

/** How the check of a generated world, or with raised bounds, is repeated, and what it has that the named configurations lack. */
export interface FailedWorld {
  readonly seed: number
  /** Absent if a search found the failure, or a saved one was replayed. */
  readonly path: number | undefined
  readonly depth: number
  /** The fields of the smallest world that was found to fail. Absent for raised bounds. */
  readonly smallest?: Readonly<Record<string, unknown>>
  /** The assumptions that would rule it out, and with which the same search found no other failure. */
  readonly advice?: readonly AssumptionAdvice[]
  /** If they limit a size: the suite's option `worlds`, as code. */
  readonly option?: string
  /** Set if the shipped base fails there too. */
  readonly isSharedByBase?: true
  /** Set if the check did not show the failure again. Its properties are then `unknown`. */
  readonly isUnconfirmed?: true
  /** Set, beside `isUnconfirmed`, if the check of the world never ended. */
  readonly isUnfinished?: true
}

/** The generated worlds of a suite. */
export interface WorldsOutcome extends WorldExtent {
  readonly generated: number
  /** Whether a step differed from the base's. They are compared only until one has, here or in a named configuration. */
  readonly hasDiffered: boolean
  /** Why they ended early, if they did. */
  readonly interrupted?: string | undefined
  /** The check of a world in which the shipped base fails too. It has no bearing on the verdicts. */
  readonly advice?: TargetOutcome | undefined
}

/** Everything that a report needs. The fields declared here, like the advice, are added after the phases have ended. */
export interface TargetOutcome extends TargetAssessment, TargetNotes, AdvisedOutcome, WithBlame {
  readonly tolerance?: ToleranceOutput
  readonly change?: ChangeOutput
  readonly changeEffect?: ChangeEffect
  /** The smaller scopes in which a step differed from the base's. Absent unless all were compared. */
  readonly differingScopes?: readonly Budgets[] | undefined
  /** Present if the target's bounds were raised, unless that has failed its suite. */
  readonly raisedBounds?: RaisedBoundsOutcome
  /** Present in the first configuration of a suite that got generated worlds. */
  readonly worlds?: WorldsOutcome
  /** In the first configuration of a suite that got no world: the constants that limit a size, and that its runs stayed below. */
  readonly unreachedConstants?: readonly SizeConstant[]
  /** Present if the target is a generated world, or has raised bounds. */
  readonly world?: FailedWorld
}

/** The failures in worlds and with raised bounds that do not count, because the shipped base has them too. */
export const uncountedFailuresOf = (searched: {
  readonly worlds?: WorldsOutcome | undefined
  readonly raisedBounds?: RaisedBoundsOutcome | readonly RaisedBoundsOutcome[] | undefined
}): TargetOutcome[] => [searched.worlds, searched.raisedBounds].flat().flatMap((each) => each?.advice ?? [])

export const allProperties = ({ properties, notSampled = [] }: Target): AnyProperty[] => [...properties, ...notSampled]

/** Moves the liveness properties to `notSampled`. A finite run cannot violate them, so they have phases of their own. */
export const separateLiveness = (target: Target): Target => ({
  ...target,
  properties: target.properties.filter((each) => !isLiveness(each)),
  notSampled: target.properties.filter(isLiveness),
})

/** The target with only some of its properties, in both of its lists. */
export const keepProperties = (target: Target, isKept: (property: AnyProperty) => boolean): Target => ({
  ...target,
  properties: target.properties.filter(isKept),
  ...(target.notSampled && { notSampled: target.notSampled.filter(isKept) }),
})

/** The fields of an outcome, other than its verdicts, for a target that no phase has worked on. */
export const noWork = (target: Target): Omit<TargetOutcome, keyof TargetVerdicts> => ({
  ...{ target, runs: 0, steps: 0, coverage: undefined },
  ...noEvidence(allProperties(target)),
  ...NO_NOTES,
})

/** Adds the verdicts to `work`. They follow from the ledger, the target's expectations and the list of checked properties alone. */
export function concludeTarget<Work extends Pick<TargetAssessment, 'target' | 'checked'>>(
  work: Work,
  ledger: Ledger,
): Work & TargetVerdicts {
  const { target, checked } = work
  const { defaultExpectation } = toModel(target.protocol)
  // Where a pass rests on a search, a property without an expectation has that of its kind of model.
  const defaultOf = (each: AnyProperty) => (isLiveness(each) || ledger.basis === 'searched' ? defaultExpectation : null)
  const declared = [...checked, ...(target.scripts ?? [])]
    .map((each) => ledger.verdict(each, expected(target, each) ?? defaultOf(each)))
    .map((each) => withUnreachability(target, each, ledger))
  const failed = violatedFailureProperties(ledger).filter((name) => isAssertionsProperty(target.suite, name))
  const verdicts = [
    ...failed.map((name) =>
      ledger.verdict({ ...assertionsPlaceholder, name }, assertionExpectation(target, name, declared)),
    ),
    ...declared.filter(({ name }) => !failed.includes(name)),
  ]
  const counterexamples = new Map(verdicts.flatMap((each) => entryOf(target, each.name, shownTrace(ledger, each))))
  const settled = verdicts.map((each) => settleExpectation(target, each, ledger.about(each.name).comparison))
  const { properties, error } = withDoubtsOfWorkload(target, settled, ledger.error?.error)
  // A missing tool ends the phases like any error, but the result reports it as an interruption.
  const missingTool = missingToolOf(error)
  const ending = missingTool === undefined ? error && { error } : { interrupted: missingTool, lacksTool: true }
  return { ...work, ledger, properties, counterexamples, ...summariseTarget(target, properties, error), ...ending }
}

/**
 * A `sometimes` that no reachable state satisfies is violated, if every verdict rests on a search. In `check` it is only
 * `unknown`, as it is if a deadline lies beyond the search, unless the suite declares that it is unreachable in this
 * configuration.
 */
function withUnreachability(target: Target, found: LedgerVerdict, ledger: Ledger): LedgerVerdict {
  const { cause, ...decided } = found
  if (cause !== 'limit' || !ledger.isUnreachable(found)) return found
  const { gap, deadline } = ledger.about(found.name).searched!
  const isRefuted = ledger.basis === 'searched' && deadline === undefined
  if (!isRefuted && expectedViolationReason(target, found) === undefined) return found
  return { ...decided, verdict: 'invalid', reason: gap!.reason }
}

/** A script that was not followed shows the run up to the line that failed. */
const shownTrace = (ledger: Ledger, found: LedgerVerdict): Trace | undefined =>
  found.failedLine === undefined ? ledger.finding(found)?.trace : ledger.about(found.name).script?.trace

const entryOf = (target: Target, name: string, trace: Trace | undefined): [string, Trace][] =>
  trace ? [[name, withWorkloadOrigin(target, trace)]] : []

/** Returns the outcome with its verdicts derived again, as if the ledger also had these facts. */
export const withFacts = (outcome: TargetOutcome, ...facts: readonly LedgerFact[]): TargetOutcome =>
  concludeTarget(outcome, outcome.ledger.copy().add(...facts))

/**
 * Combines the verdicts of the properties into that of the target. `asExpected` is never true after an error. Nor is it
 * for a planted bug, unless the property that must catch it was checked.
 */
export function summariseTarget(
  target: Target,
  properties: readonly PropertyVerdict[],
  error?: Error,
): Pick<TargetVerdicts, 'verdict' | 'asExpected'> {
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
export const isCaught = ({ target, properties }: Pick<TargetAssessment, 'target' | 'properties'>): boolean =>
  properties.some(({ name, verdict }) => name === target.caughtBy && verdict === 'invalid')
