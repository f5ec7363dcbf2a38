/**
 * Makes `exhaust` without `--config` search every configuration that the suite lists in `proved`, after its default
 * one. It would otherwise pass a suite whose required proofs it has not made.
 */
import { configName } from '../loading/targets.js'
import { applicablePlan } from './changed-scope.js'
import type { ExhaustContext } from './json.js'
import type { ExhaustFlags } from './options.js'
import type { NamedSearchPlan } from './plan.js'

/** Returns the searches that remain after `last`, and after those that came before it. */
export async function findRequiredSearches(
  { target, word }: NamedSearchPlan,
  flags: ExhaustFlags,
  last: NonNullable<ExhaustContext['firstSearch']>,
): Promise<NamedSearchPlan[]> {
  if (flags.config !== undefined || flags.show !== undefined || target.caughtBy !== null) return []
  const remaining = new Set(target.suite.proved)
  // The search of a repair has only one property.
  for (let run: typeof last | undefined = last; run !== undefined; run = run.context.firstSearch)
    if (!run.context.testsRepair) remaining.delete(configName(run.outcome.target))
  // The checkpoint belongs to the first search.
  const { checkpoint: _checkpoint, resume: _resume, ...others } = flags
  const plans = await Promise.all([...remaining].map((config) => applicablePlan(word, { ...others, config })))
  return plans.flatMap((plan) => plan ?? [])
}
