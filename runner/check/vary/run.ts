/**
 * The implementation of `check --vary` that the command line, the library and the Vitest adapter share. It checks the
 * scenarios of one target after another (`scenarios.ts`), saves their traces, and summarises the outcomes.
 */

import type { RunProgress } from '../../options/types.js'
import type { RunSummary } from '../../summary/index.js'
import type { WorkerPool } from '../../workers/pool.js'
import { withinLimit } from '../../workers/within-limit.js'
import { EffectWatch } from '../change/index.js'
import { traceSaver } from '../counterexamples/save-traces.js'
import type { CheckFlags } from '../options.js'
import { ProgressCounter } from '../progress-counter.js'
import { type CheckContext, checkContextOf } from '../report-context.js'
import { type TargetOutcome, uncountedFailuresOf } from '../target-outcome.js'
import { searchWorlds } from '../worlds/alone.js'
import { type VaryPlan, varyPlan } from './plan.js'
import { type VaryOutcome, varyScenarios } from './scenarios.js'
import { summariseVary } from './summary.js'

export interface VaryContext extends CheckContext {
  readonly plan: VaryPlan
}

interface VaryObserver {
  readonly onProgress?: (progress: RunProgress) => void
  /** Called in the order of the targets, after the outcome's trace is saved. */
  readonly onOutcome?: (outcome: VaryOutcome, context: VaryContext) => void
}

export interface VaryRun {
  readonly context: VaryContext
  readonly outcomes: readonly VaryOutcome[]
  readonly summary: RunSummary
}

export function runVary(
  words: readonly string[],
  flags: CheckFlags,
  pool: WorkerPool,
  { onProgress = () => {}, onOutcome }: VaryObserver = {},
): Promise<VaryRun> {
  const makePlan = () => varyPlan(words, flags)
  return withinLimit(pool, words, flags, makePlan, async (plan, stop) => {
    const files = new Map<TargetOutcome, ReadonlyMap<string, string>>()
    const context = { ...checkContextOf(plan.reproduction, flags, files), plan }
    // The traces do not become saved failures. Those are replayed in the configurations of an ordinary check, and a
    // generated scenario is not among them.
    const save = traceSaver({ ...flags, isOverview: false, database: false })
    const progress = new ProgressCounter(plan.targets.length, onProgress)
    const outcomes: VaryOutcome[] = []
    for (const target of plan.targets) {
      const effects = new EffectWatch(pool, [target])
      const varied = await varyScenarios(pool, target, plan, stop, progress.addBatch, effects)
      const getsWorlds = target.caughtBy === null && varied.failure === undefined && varied.interrupted === undefined
      const searched = getsWorlds ? await searchWorlds(pool, target.suite, plan, stop) : {}
      // A doubtful scenario is smaller than a doubtful world, and gives way only to a failure that counts.
      const failedWorld =
        searched.failedWorld?.asExpected === false ? searched.failedWorld : (varied.failedWorld ?? searched.failedWorld)
      const outcome = { ...varied, ...searched, ...(failedWorld && { failedWorld }) }
      for (const checked of [outcome.failure?.outcome, outcome.failedWorld, ...uncountedFailuresOf(outcome)])
        if (checked !== undefined) files.set(checked, save(checked))
      outcomes.push(outcome)
      progress.addFinished()
      onOutcome?.(outcome, context)
    }
    return { context, outcomes, summary: summariseVary(outcomes, context) }
  })
}
