/**
 * Defines `Unexercised`, the record of something that was declared and never happened in a check, and its effect on
 * verdicts. The other files of this folder produce these records, with the helpers here for their messages.
 */

import { type AssumptionAdvice, assumptionAdviceText } from '../../../kernel/base/assumption-advice/index.js'
import { listText } from '../../../kernel/base/index.js'
import { isQuiescenceProperty, isReachability } from '../../../kernel/base/property-kinds/index.js'
import type { Activity } from '../../judging/coverage/activity.js'
import type { PropertyVerdict } from '../../judging/results.js'
import { unknownVerdict } from '../../judging/unknown-cause.js'

export interface Unexercised {
  /** `concurrency`: no two operations of a simulation overlapped. `action`: one of a machine that the model refines. */
  readonly kind: 'fault' | 'property' | 'operation' | 'route' | 'concurrency' | 'role' | 'statement' | 'action'
  /** Names of the faults, properties, operations, HTTP routes or roles, or the statements that failed on a real server. */
  readonly names: readonly string[]
  /**
   * `impossible`: it happens in no reachable state. `unobserved`: it did not happen in the runs or states that were
   * checked, which are not all. `excluded`: it was not part of this check.
   */
  readonly status: 'impossible' | 'unobserved' | 'excluded'
  /**
   * `vacuous`: every pass of the target becomes `unknown`. `warning`: the verdicts stand, but cover less than was declared.
   * `info`: evidently intended, and printed only with `--verbose`.
   */
  readonly severity: 'vacuous' | 'warning' | 'info'
  readonly message: string
  /** For properties that were left out: what the mapping of the implementation must supply, such as `server.votes`. */
  readonly needs?: string
}

export interface ObservedActivity {
  readonly activity: Activity
  /** Whether a search visited every reachable state. */
  readonly isComplete: boolean
  /** The number of random runs; 0 if there were only searches. */
  readonly runs: number
  /** How many of them ended at the depth limit. Default: 0. */
  readonly truncatedRuns?: number
  /** Whether a property that should hold is violated. */
  readonly hasViolation?: boolean
}

/**
 * Appends advice that lifts a doubt. Such advice changes no search, so this check is its trial, and a violation that it has found
 * would survive.
 */
export const withAdvice = (message: string, advice: AssumptionAdvice, { hasViolation }: ObservedActivity): string =>
  hasViolation ? message : `${message}. ${assumptionAdviceText(advice)}`

export const observedStatus = ({ isComplete }: ObservedActivity): Unexercised['status'] =>
  isComplete ? 'impossible' : 'unobserved'

/** Completes a negative statement: `no operation succeeded in any run`. */
export const scopeText = ({ isComplete, runs }: ObservedActivity): string =>
  isComplete ? 'in any reachable state' : runs > 0 ? 'in any run' : 'in the states that were searched'

/** Examples: `fault loss`, `faults crash, loss and pause`. */
export const namesText = (singular: string, plural: string, names: readonly string[]): string =>
  `${names.length === 1 ? singular : plural} ${listText(names)}`

/** Whether the verdict claims the absence of a violation. A `sometimes` that was reached has a witness instead. */
export const isPass = ({ verdict, kind }: Pick<PropertyVerdict, 'verdict' | 'kind'>): boolean =>
  verdict === 'valid' && !isReachability({ kind })

/** Whether a guarantee of the contract has no verdict because nothing has put it to the test. */
export const isUntestedGuarantee = (verdict: PropertyVerdict): boolean =>
  (verdict.cause === 'vacuous' || verdict.cause === 'limit') && !verdict.lemma && !isReachability(verdict)

/**
 * Withdraws the passes that `unexercised` calls into question. An entry with the severity `vacuous` turns every pass
 * into `unknown`. An entry for a property that could not judge some state does so for that property alone. A verdict
 * that does not change is returned as the same object.
 */
export function withoutVacuousPasses<V extends PropertyVerdict & { readonly upTo?: string }>(
  verdicts: readonly V[],
  unexercised: readonly Unexercised[],
): readonly V[] {
  const { message: reason, kind: cause } = unexercised.find(({ severity }) => severity === 'vacuous') ?? {}
  const undecided = unexercised.filter(({ kind, status }) => kind === 'property' && status === 'unobserved')
  return verdicts.map((verdict) => {
    // A `finally` that is already vacuous gets the more useful reason: it tested nothing because a request never
    // succeeded.
    const isExplained =
      (cause === 'operation' || cause === 'route') && isQuiescenceProperty(verdict) && verdict.cause === 'vacuous'
    if (!isPass(verdict) && !isExplained) return verdict
    const { upTo: _, ...rest } = verdict
    if (reason !== undefined) return { ...rest, ...unknownVerdict('vacuous', reason) } as V
    const own = undecided.find(({ names }) => names.includes(verdict.name))
    return own === undefined ? verdict : ({ ...rest, ...unknownVerdict('undecided', own.message) } as V)
  })
}
