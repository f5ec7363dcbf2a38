/**
 * Has a worker make the direct runs of a target. Searches cache the results of handlers
 * and merge equal values, which is sound only for pure code. Direct runs call the user's code without those shortcuts.
 * Their report has a *doubt* for each property whose pass cannot be trusted, which the caller turns into `unknown`.
 */
import { type DirectBudget, type DirectReport, hasOwnCode } from '../../explore/direct/index.js'
import type { AnyProperty } from '../../properties/kinds/index.js'
import { isUntouchedCopy } from '../loading/copies.js'
import type { FaultBudgets } from '../loading/fault-budgets.js'
import type { Target } from '../loading/targets.js'
import { type WireTarget, wireTarget } from '../loading/wire-target.js'
import { awaitJob, type JobRunner } from '../workers/deadline.js'
import { allProperties } from './target-outcome.js'

declare module '../workers/messages.js' {
  interface CommandJobs {
    direct: { readonly type: 'direct'; readonly target: WireTarget } & DirectBudget
  }
  interface Answers {
    direct: DirectReport
  }
}

/** Only the user's own code needs direct runs. A shipped model needs none, and neither does an unedited copy of one. */
export const needsDirectRuns = (target: Target): boolean =>
  hasOwnCode(target.protocol, allProperties(target)) && !isUntouchedCopy(target.suite, target.reference.file)

/**
 * The extra work that a direct step allows for. It is more than in other budgets, because these runs guard every pass. They have no
 * reserve, since they repeat each call on several forms of its values and in several copies of the model.
 */
const EXTRA_WORK_PER_STEP = 10

/** A budget that costly steps end early. It must not be the only one behind a proof. */
export const affordableDirectRuns = (steps: number): DirectBudget => ({
  steps,
  extraWorkMax: EXTRA_WORK_PER_STEP * steps,
})

/** Returns `undefined` if the target needs no direct runs, or if the check is stopped before they end. */
export async function runDirectly(
  { pool, stop }: JobRunner,
  target: Target & Pick<WireTarget, 'copy'>,
  faults: FaultBudgets,
  budget: DirectBudget,
): Promise<DirectReport | undefined> {
  const properties = allProperties(target)
  if (!needsDirectRuns(target) || stop.reason() !== undefined) return undefined
  const job = pool.run({ type: 'direct', target: wireTarget({ ...target, properties }, faults), ...budget })
  const result = await awaitJob(pool, job, stop)
  if ('answer' in result) return result.answer
  return stop.reason() === undefined ? interruptedReport(properties, result.lost) : undefined
}

/**
 * A report with a doubt about each of these properties, so that direct runs which did not finish never count as passed.
 */
export function interruptedReport(properties: readonly { readonly name: string }[], reason: string): DirectReport {
  const gap = { verdict: 'unknown', cause: 'interrupted', reason } as const
  return {
    doubts: properties.map(({ name }) => ({ property: name, gap, isMisjudged: false })),
    // It would name the user's functions that gave another result when called directly. None is known to have done so.
    divergent: [],
    warnings: [],
  }
}

/**
 * Whether searches evaluate the property itself wrongly. Neither a pass nor a violation would then be reliable, so it
 * is not searched at all.
 */
export const isMisjudged = (report: DirectReport | undefined, { name }: Pick<AnyProperty, 'name'>): boolean =>
  report?.doubts.some((doubt) => doubt.property === name && doubt.isMisjudged) === true
