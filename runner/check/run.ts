/** The implementation of `check` that the command line, the library and the Vitest adapter share. */

import type { AdviceFilter } from '../counterexamples/advice.js'
import { traceSaver } from '../counterexamples/save-traces.js'
import type { RunProgress } from '../options/types.js'
import type { RunSummary } from '../summary/index.js'
import type { WorkerPool } from '../workers/pool.js'
import { withinLimit } from '../workers/within-limit.js'
import { isSkippedByBail } from './bail.js'
import { withBeyondBounds } from './beyond-bounds.js'
import { checkTargets } from './check-targets.js'
import type { ViolationsSoFar } from './early-violations.js'
import type { CheckFlags } from './options.js'
import { type CheckPlan, checkPlan } from './plan.js'
import { type CheckContext, checkContextOf } from './report-context.js'
import { summariseCheck } from './summary.js'
import type { TargetOutcome } from './target-outcome.js'
import { type Witnesses, witnessesOf } from './witnesses.js'

interface CheckObserver {
  readonly onPlan?: (plan: CheckPlan, context: CheckContext) => void
  readonly onProgress?: (progress: RunProgress) => void
  /** Called with a target's violations so far, and the paths of their traces, before its outcome. */
  readonly onViolations?: ((violations: ViolationsSoFar, files: ReadonlyMap<string, string>) => void) | undefined
  /** Selects the violations whose remedies are rechecked. Default: all, except expected ones in a check of the catalogue. */
  readonly showsAdvice?: AdviceFilter<ViolationsSoFar>
  /** Selects the violations whose steps get their code. Default: none. */
  readonly showsCode?: AdviceFilter<ViolationsSoFar>
}

export interface CheckRun {
  readonly context: CheckContext
  readonly outcomes: readonly TargetOutcome[]
  readonly summary: RunSummary
  /** Empty unless `flags.report` is set. */
  readonly witnesses: Witnesses
}

/** Checks the targets that `words` name, or the whole catalogue if there are none. */
export function runCheck(
  words: readonly string[],
  flags: CheckFlags,
  pool: WorkerPool,
  { onPlan, onProgress = () => {}, onViolations, showsAdvice = () => true, showsCode }: CheckObserver = {},
): Promise<CheckRun> {
  const makePlan = () => checkPlan(words, flags)
  return withinLimit(pool, words, flags, makePlan, async (plan, stop) => {
    const files = new Map<TargetOutcome, ReadonlyMap<string, string>>()
    const context = checkContextOf(plan, flags, files)
    onPlan?.(plan, context)
    const save = traceSaver({ ...flags, isOverview: plan.isOverview })
    const isAdvised: AdviceFilter<ViolationsSoFar> = (property, outcome) =>
      !(plan.isOverview && property.expected === 'refuted') && showsAdvice(property, outcome)
    const onEarly = onViolations && ((found: ViolationsSoFar) => onViolations(found, save(found)))
    const declared = await checkTargets(pool, plan, stop, onProgress, isAdvised, onEarly, showsCode)
    const outcomes = await withBeyondBounds(pool, plan, declared, stop)
    for (const outcome of outcomes) files.set(outcome, save(outcome))
    // The database holds only failures, and the next check would replay these within the declared bounds.
    const saveBeyond = traceSaver({ ...flags, isOverview: false, database: false })
    for (const { beyondBounds } of outcomes)
      if (beyondBounds !== undefined) files.set(beyondBounds.outcome, saveBeyond(beyondBounds.outcome))
    const hasBailed = outcomes.some(({ properties }) => properties.some(isSkippedByBail))
    const witnesses: Witnesses =
      flags.report === undefined || hasBailed ? new Map() : await witnessesOf(pool, plan, outcomes, stop)
    return { context, outcomes, witnesses, summary: summariseCheck(outcomes, context, plan.isOverview) }
  })
}
