/** Lists the targets of a check, each with the limits that it starts with. A target whose `caughtBy` is not null is a planted bug. */
import type { Target } from '../loading/targets.js'
import type { CheckPlan } from './plan.js'
import type { SamplingPlan } from './sampling-plan.js'

export interface PlannedTarget {
  readonly target: Target
  readonly plan: SamplingPlan
}

export function plannedTargets(checkPlan: CheckPlan): PlannedTarget[] {
  return checkPlan.groups.flatMap((group) => {
    const { targets, isWholeSuite, shareOf, sampling = checkPlan.sampling, planted = sampling } = group
    const sharing = targets.filter(({ caughtBy }) => caughtBy === null)
    return targets.map((target) => {
      if (target.caughtBy === null) return { target, plan: shareOf?.(target, sharing) ?? sampling }
      // Unless a planted bug is named for a full report, catching it is enough.
      const isSurvey = isWholeSuite || !planted.goal.drawsExpected
      return { target, plan: isSurvey ? { ...planted, goal: { ...planted.goal, isSurvey } } : planted }
    })
  })
}

/** The configurations of each suite, without its planted bugs. */
export function configurationsBySuite(planned: readonly PlannedTarget[]): PlannedTarget[][] {
  const configs = planned.filter(({ target }) => target.caughtBy === null)
  const suites = [...new Set(configs.map(({ target }) => target.suite))]
  return suites.map((suite) => configs.filter(({ target }) => target.suite === suite))
}
