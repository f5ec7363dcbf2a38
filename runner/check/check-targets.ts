/** Executes a check: saved failures first, then the safety and liveness properties of each target. */

import type { BatchResult } from '../../explore/index.js'
import { type AdviceFilter, addAdvice } from '../counterexamples/advice.js'
import { settleInherited } from '../counterexamples/inherited.js'
import type { Target } from '../loading/targets.js'
import type { RunProgress } from '../options/types.js'
import type { WorkerPool } from '../workers/pool.js'
import type { Stop } from '../workers/stop.js'
import { concludeAssertion } from './assertions.js'
import { withBackgroundBudgets } from './background-budgets.js'
import { BAIL_STOP, concludeBailed, hasUnexpectedViolation, unstartedOutcome } from './bail.js'
import type { ViolationListener, ViolationsSoFar } from './early-violations.js'
import { findLassos } from './guided/lassos.js'
import { guideTarget } from './guided/phase.js'
import type { GuidedListener } from './guided/searches.js'
import { checkLiveness } from './liveness.js'
import { unmaskViolations } from './masked-violations.js'
import type { CheckPlan, SamplingPlan } from './plan.js'
import { sampleTarget } from './sample.js'
import {
  mergeReproducedFailures,
  type Rerun,
  rerunSaved,
  updateDatabase,
  withoutReproducedProperties,
  withSavedViolations,
} from './saved-failures/rerun.js'
import { withShardFindings } from './shard-findings.js'
import { concludeMissingTool, concludeTarget, type TargetOutcome, toError } from './target-outcome.js'
import { concludeCheck } from './unexercised.js'
import { withSupportedProperties } from './unsupported.js'
import { ViolationQueue } from './violation-queue.js'

export interface PlannedTarget {
  readonly target: Target
  readonly plan: SamplingPlan
}

export function plannedTargets(checkPlan: CheckPlan): PlannedTarget[] {
  return checkPlan.groups.flatMap(({ targets, isWholeSuite, sampling = checkPlan.sampling }) =>
    targets.map((target) => {
      // Unless a planted bug is named for a full report, catching it is enough.
      const isBrief = target.caughtBy !== null && (isWholeSuite || sampling.expectationsOnly)
      return { target, plan: isBrief ? { ...sampling, untilCaught: true } : sampling }
    }),
  )
}

/**
 * Checks targets concurrently, but passes their early violations to `onViolations` and their outcomes to `onFinal` in order,
 * so that the output does not depend on the number of workers.
 * A target's error is thrown only if neither it nor an earlier target has a counterexample, and never in
 * the check of a project, where it would hide the results of the other files.
 */
export async function checkTargets(
  pool: WorkerPool,
  checkPlan: CheckPlan,
  stop: Stop,
  onProgress: (progress: RunProgress) => void,
  onFinal: (outcome: TargetOutcome) => void,
  showsAdvice: AdviceFilter<ViolationsSoFar>,
  onViolations?: (violations: ViolationsSoFar) => void,
): Promise<TargetOutcome[]> {
  const { usesDatabase, shardFindings, checkFiles } = checkPlan
  const all = plannedTargets(checkPlan)
  const targets = all.map(({ target }) => target)
  const saved = usesDatabase ? await rerunSaved(pool, all, stop) : new Map<Target, Rerun[]>()
  const unsettled = new Map(saved)
  const progress = { done: 0, total: targets.length, runs: 0, steps: 0 }
  const guidedProgress: { guidedSteps?: number; cells?: number } = {}
  const onBatch = ({ runs, steps }: BatchResult): void => {
    progress.runs += runs
    progress.steps += steps
    onProgress({ ...progress, ...guidedProgress })
  }
  /** Returns a listener for one target, whose cell count is cumulative. */
  const guidedListener = (): GuidedListener => {
    let counted = 0
    return (steps, cells) => {
      guidedProgress.guidedSteps = (guidedProgress.guidedSteps ?? 0) + steps
      guidedProgress.cells = (guidedProgress.cells ?? 0) + Math.max(0, cells - counted)
      counted = Math.max(counted, cells)
      onProgress({ ...progress, ...guidedProgress })
    }
  }
  const outcomes: TargetOutcome[] = []
  let delivered = 0
  let hasCounterexample = false
  /** The index of the last target to check. With `bail`, the earliest known violation lowers it. */
  let last = all.length - 1
  let onDelivered = (): void => {}
  const allDelivered = new Promise<void>((settle) => {
    onDelivered = settle
  })
  // The final outcome asks for the advice again, and then records the error.
  const queues = all.map(
    ({ plan }) =>
      new ViolationQueue(plan, (found) => addAdvice(pool, found, plan.faults, stop, showsAdvice).catch(() => found)),
  )
  /** Obsolete entries go first, because a new failure may be saved under the name of one. */
  const beforeSaving = (target: Target): void => {
    updateDatabase([unsettled.get(target) ?? []])
    unsettled.delete(target)
  }
  const release = (i: number): void =>
    queues[i]?.release((found) => {
      beforeSaving(found.target)
      onViolations?.(found)
    })
  const deliver = (): void => {
    for (let next = outcomes[delivered]; next !== undefined && delivered <= last; next = outcomes[++delivered]) {
      hasCounterexample ||= next.counterexamples.size > 0
      if (next.error !== undefined && !hasCounterexample && checkFiles === undefined) throw next.error
      beforeSaving(next.target)
      onFinal(next)
      if (delivered < last) release(delivered + 1)
    }
    if (delivered > last) onDelivered()
  }
  release(0)
  const queue = all.entries()
  const drainQueue = async (): Promise<void> => {
    for (const [i, { target, plan: planned }] of queue) {
      if (i > last) return
      const plan = await withBackgroundBudgets(pool, target, planned, stop)
      const early = queues[i]!
      const onEarly = onViolations && ((found: ViolationsSoFar) => early.add(found))
      const checked = await checkTarget(pool, target, saved.get(target), plan, stop, onBatch, guidedListener(), onEarly)
      const { advice } = early
      const outcome = withShardFindings({ ...checked, ...(advice && { advice }) }, shardFindings?.get(i))
      if (plan.bail && hasUnexpectedViolation(outcome.properties)) last = Math.min(last, i)
      if (i > last) return
      outcomes[i] = await addAdvice(pool, outcome, plan.faults, stop, showsAdvice).catch((error: unknown) =>
        concludeTarget({ error: toError(error), ...outcome }),
      )
      progress.done++
      onProgress({ ...progress, ...guidedProgress })
      deliver()
    }
  }
  // Targets after `last` may still be running. They are abandoned, and end with the pool.
  await Promise.race([Promise.all(Array.from({ length: pool.size }, drainQueue)), allDelivered])
  const unstarted = targets.slice(last + 1).map(unstartedOutcome)
  for (const outcome of unstarted) onFinal(outcome)
  return [...outcomes.slice(0, last + 1), ...unstarted]
}

export async function checkTarget(...args: Parameters<typeof checkPhases>): Promise<TargetOutcome> {
  const [pool, target, reruns, plan, stop, onBatch, onGuided, listener] = args
  const onViolations = listener && ((found: ViolationsSoFar) => listener({ ...found, target }))
  const checked = await withSupportedProperties(target, (supported) => {
    const names = supported.properties.map(({ name }) => name)
    const saved = supported === target ? reruns : reruns?.filter(({ property }) => names.includes(property))
    return checkPhases(pool, supported, saved, plan, stop, onBatch, onGuided, onViolations)
  })
  return concludeAssertion(pool, concludeMissingTool(concludeCheck(checked, plan.faults)), reruns, plan, stop)
}

/** Properties that a saved failure already violates are not sampled. */
async function checkPhases(
  pool: WorkerPool,
  target: Target,
  reruns: readonly Rerun[] | undefined,
  plan: SamplingPlan,
  stop: Stop,
  onBatch: (batch: BatchResult) => void,
  onGuided: GuidedListener,
  onViolations?: ViolationListener,
): Promise<TargetOutcome> {
  const open = reruns ? withoutReproducedProperties(target, reruns) : target
  const failsAgain = plan.bail === true && reruns?.some(({ status }) => status === 'fails')
  const withSaved = (found: ViolationsSoFar) => (reruns ? withSavedViolations(found, target, reruns) : found)
  await onViolations?.(withSaved({ target, properties: [], counterexamples: new Map() }))
  const sampled = await sampleTarget(
    pool,
    open,
    open.properties.length === 0 || failsAgain ? { ...plan, runs: 0, searchStates: 0 } : plan,
    stop,
    onBatch,
    onViolations && ((found) => onViolations(withSaved(found))),
  )
  const hasBailed = ({ properties }: TargetOutcome): boolean => plan.bail === true && hasUnexpectedViolation(properties)
  const decided = reruns ? mergeReproducedFailures(sampled, target, reruns) : sampled
  await onViolations?.(settleInherited(decided))
  const guided = hasBailed(decided)
    ? decided
    : await unmaskViolations(pool, await guideTarget(pool, decided, plan, stop, onGuided), plan, stop)
  await onViolations?.(settleInherited(guided))
  const checked = hasBailed(guided)
    ? concludeBailed(await checkLiveness(pool, guided, plan, BAIL_STOP))
    : await findLassos(pool, await checkLiveness(pool, guided, plan, stop), plan, stop, onGuided)
  return concludeTarget(settleInherited(checked))
}
