/**
 * The implementation of `check` that the command line, the library and the Vitest adapter share. It plans the check,
 * has the targets checked, adds what is only reported (the effects of a change, unreached constants, the change at
 * fault and the table of faults), and saves the traces. It prints no report: each caller follows the check through a `CheckObserver`, and presents the
 * result itself.
 */

import type { RunProgress } from '../options/types.js'
import type { RunSummary } from '../summary/index.js'
import type { WorkerPool } from '../workers/pool.js'
import { withinLimit } from '../workers/within-limit.js'
import { addBlame, type BlameRequest } from './blame/add-blame.js'
import { EffectWatch } from './change/index.js'
import { withChanges, withEffects } from './changes.js'
import { checkTargets } from './check-targets.js'
import { withUnreachedConstants } from './constants/index.js'
import { otherRunSaver, traceSaver } from './counterexamples/save-traces.js'
import type { DetailSelector, ViolationsSoFar } from './early-violations.js'
import type { CheckFlags } from './options.js'
import { type CheckPlan, checkPlan } from './plan.js'
import { type CheckContext, checkContextOf } from './report-context.js'
import { isSkippedByBail } from './skipped.js'
import { summariseCheck } from './summary.js'
import { type TargetOutcome, uncountedFailuresOf } from './target-outcome.js'
import { withoutUnrequired } from './unrequired.js'
import { type Witnesses, witnessesOf } from './witnesses.js'

export interface CheckObserver {
  readonly onPlan?: (plan: CheckPlan, context: CheckContext) => void
  readonly onProgress?: (progress: RunProgress) => void
  /** Called with a target's violations so far, and the paths of their traces, before its outcome. */
  readonly onViolations?: ((violations: ViolationsSoFar, files: ReadonlyMap<string, string>) => void) | undefined
  /**
   * Selects the violations whose remedies are rechecked (advice), and whose steps get their source code. By default,
   * all get advice and none gets code. The expected violations of the catalogue never get advice.
   */
  readonly selectDetails?: DetailSelector
  /** Whether the report says what a changed model gained and cost. Default: true. */
  readonly showsChanges?: boolean
  /** Whether it says which change is at fault for a failure. Default: true. */
  readonly showsBlame?: boolean
  /** Called once every counterexample is known, before the searches that only explain them. Returns those that it has drawn. */
  readonly onChecked?: (outcomes: readonly TargetOutcome[], files: CheckContext['files']) => BlameRequest['drawn']
}

export interface CheckRun {
  readonly context: CheckContext
  readonly outcomes: readonly TargetOutcome[]
  readonly summary: RunSummary
  /** Empty unless `flags.report` is set. */
  readonly witnesses: Witnesses
}

const adviceOnly: DetailSelector = () => ({ hasAdvice: () => true, hasCode: () => false })

function withoutExpectedAdvice(selectDetails: DetailSelector): DetailSelector {
  return (violations) => {
    const { hasAdvice, hasCode } = selectDetails(violations)
    return { hasAdvice: (property) => property.expected !== 'refuted' && hasAdvice(property), hasCode }
  }
}

/** Checks the targets that `words` name, or the whole catalogue if there are none. */
export function runCheck(
  words: readonly string[],
  flags: CheckFlags,
  pool: WorkerPool,
  observer: CheckObserver = {},
): Promise<CheckRun> {
  const { onPlan, onProgress = () => {}, onViolations, onChecked, selectDetails = adviceOnly } = observer
  const { showsChanges = true, showsBlame = true } = observer
  const makePlan = () => checkPlan(words, flags)
  return withinLimit(pool, words, flags, makePlan, async (plan, stop) => {
    const files = new Map<TargetOutcome, ReadonlyMap<string, string>>()
    const context = checkContextOf(plan, flags, files)
    onPlan?.(plan, context)
    const save = traceSaver({ ...flags, isOverview: plan.isOverview })
    const onEarly = onViolations && ((found: ViolationsSoFar) => onViolations(found, save(found)))
    const details = plan.isOverview ? withoutExpectedAdvice(selectDetails) : selectDetails
    const targets = plan.groups.flatMap((group) => group.targets)
    const effects = new EffectWatch(pool, targets)
    const checked = await checkTargets(pool, plan, stop, onProgress, details, onEarly)
    effects.end()
    const declared = await withUnreachedConstants({ pool, stop }, plan, withEffects(effects, plan, checked))
    let outcomes = withoutUnrequired(showsChanges ? await withChanges(pool, plan, declared, stop) : declared)
    for (const outcome of outcomes) files.set(outcome, save(outcome))
    // A failure that does not count is kept out of the database of saved failures, whose replay would count.
    const saveUncounted = traceSaver({ ...flags, isOverview: false, database: false })
    for (const advice of outcomes.flatMap(uncountedFailuresOf)) files.set(advice, saveUncounted(advice))
    const drawn = onChecked?.(outcomes, files)
    // `path` means exactly one run, and no search.
    if (showsBlame && flags.path === undefined) {
      const request = { faults: flags.faults, states: flags.states, drawn, save: otherRunSaver(flags) }
      outcomes = await addBlame({ pool, stop }, outcomes, request)
    }
    if (flags.tolerance)
      outcomes = await (await import('./tolerance/run.js')).addTolerance({ pool, stop }, outcomes, flags, context)
    for (const outcome of outcomes) files.set(outcome, save(outcome))
    const hasBailed = outcomes.some(({ properties }) => properties.some(isSkippedByBail))
    const witnesses: Witnesses =
      flags.report === undefined || hasBailed ? new Map() : await witnessesOf(pool, plan, outcomes, stop)
    return { context, outcomes, witnesses, summary: summariseCheck(outcomes, context, plan.isOverview) }
  })
}
