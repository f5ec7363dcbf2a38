/**
 * What the reports of `check` need besides the outcomes of its targets: the settings of the check, such as its seed and
 * planned runs, and the files to which traces were written. The text and JSON reports share it.
 */

import type { Target } from '../loading/targets.js'
import type { CheckFlags } from './options.js'
import type { CheckPlan } from './plan.js'
import type { SamplingPlan } from './sampling-plan.js'
import type { TargetOutcome } from './target-outcome.js'

export interface CheckContext
  extends Pick<SamplingPlan, 'seed' | 'depth' | 'runs' | 'scheduler'>,
    Partial<Pick<SamplingPlan, 'faults' | 'goal' | 'guided' | 'quick'>>,
    Pick<CheckPlan, 'checkFiles'>,
    Pick<CheckFlags, 'property'>,
    Partial<Pick<CheckPlan, 'groups' | 'worlds'>> {
  /** Files that traces were written to, by outcome and property. Outcomes are added as they become final. */
  readonly files: ReadonlyMap<TargetOutcome, ReadonlyMap<string, string>>
  /** Whether the exit code reflects expectations rather than the verdict. */
  readonly isByExpectation: boolean
}

export function checkContextOf(
  { sampling, isOverview, groups, checkFiles, worlds }: CheckPlan,
  { expected, property }: CheckFlags,
  files: CheckContext['files'],
): CheckContext {
  const isByExpectation = isOverview || expected === true
  return { ...sampling, groups, checkFiles, worlds, files, isByExpectation, ...(property && { property }) }
}

/** The number of random runs that were planned for a target. */
export function plannedRuns(target: Target, { groups, runs }: CheckContext): number {
  const group = groups?.find(({ targets }) => targets.includes(target))
  if (target.caughtBy !== null) return group?.planted?.runs ?? runs
  const sharing = group?.targets.filter(({ caughtBy }) => caughtBy === null) ?? []
  return (group?.shareOf?.(target, sharing) ?? group?.sampling)?.runs ?? runs
}

/** Whether a target's verdict counts towards that of the check. The planted bugs of a whole file do not. */
export const countsTowardsVerdict = (target: Target, { groups = [] }: Pick<CheckContext, 'groups'>): boolean =>
  target.caughtBy === null || !groups.some(({ isWholeSuite, targets }) => isWholeSuite && targets.includes(target))
