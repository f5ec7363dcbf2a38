/**
 * Divides a check among shards. The division affects only speed: `merge` executes any job that no shard did.
 */

import type { PlannedTarget, SamplingPlan } from '../../runner/check/internal.js'
import { BATCH_RUNS } from '../../runner/check/internal.js'
import type { Shard } from '../../runner/options/index.js'

/** The approximate cost of a random run, in guided steps and in searched states. */
const GUIDED_STEPS_PER_RUN = 50
const SEARCHED_STATES_PER_RUN = 40
/** The least that a lead gets of an equal share of the runs. It needs runs to predict which properties stay open. */
const LEAD_SHARE_MIN = 0.25

export interface TargetPart extends PlannedTarget {
  /** The lead of a target executes its first runs and the searches that follow the runs. */
  readonly isLead: boolean
}

/** A step budget, or stopping once a planted bug is caught, makes the number of runs depend on the earlier ones. */
const isDivisible = ({ target, plan }: PlannedTarget): boolean =>
  target.caughtBy === null ? plan.stepsMax === undefined : !plan.goal.isSurvey && plan.goal.makesAllRuns

/** Returns this shard's parts in the order of the targets. Leads and undivided targets rotate over the shards. */
export function partsOfShard(planned: readonly PlannedTarget[], { index, count }: Shard): TargetPart[] {
  const divisible = planned.filter(isDivisible)
  // Planted bugs are much cheaper than protocols, so each kind is dealt out by itself.
  const whole = planned.filter((each) => !isDivisible(each))
  const dealt = [
    ...divisible,
    ...whole.filter(({ target }) => target.caughtBy === null),
    ...whole.filter(({ target }) => target.caughtBy !== null),
  ]
  const weights = divisible.length === 0 ? [] : runWeights(divisible[0]!.plan, divisible.length, count)
  return planned.flatMap((each): TargetPart[] => {
    const lead = dealt.indexOf(each) % count
    const isLead = lead === index - 1
    if (!isDivisible(each)) return isLead ? [{ ...each, isLead }] : []
    const { target, plan } = each
    const range = rangeOfShard(plan.runs, BATCH_RUNS, weights, lead, index - 1)
    if (range.runs === 0) return []
    // Long runs lower the total, which only the merge knows. So a shard that has a part of the runs makes all of that part.
    const runsMin = range.runs === plan.runs ? plan.runsMin : plan.runsMin && range.runs
    return [
      {
        target,
        isLead,
        plan: { ...(isLead ? plan : withoutSearches(plan)), ...range, runsMin, isPartOfRuns: range.runs < plan.runs },
      },
    ]
  })
}

/** The lead almost always finds the expected violations first, so other shards shrink only unexpected ones. */
const withoutSearches = (plan: SamplingPlan): SamplingPlan => ({
  ...plan,
  firstRound: undefined,
  searchStates: 0,
  guided: undefined,
  scripts: undefined,
  triesStreams: false,
  livenessStates: { initial: 0, max: 0 },
  goal: { ...plan.goal, drawsExpected: false },
})

/** Gives fewer runs to shards that lead more targets. */
function runWeights({ runs, guided, searchStates }: SamplingPlan, targets: number, count: number): number[] {
  const leadCost = (guided?.steps ?? 0) / GUIDED_STEPS_PER_RUN + searchStates / SEARCHED_STATES_PER_RUN
  return Array.from({ length: count }, (_, shard) => {
    const leadCount = Math.ceil((targets - shard) / count)
    return Math.max(
      (targets * (runs + leadCost)) / count - leadCount * leadCost,
      (LEAD_SHARE_MIN * targets * runs) / count,
    )
  })
}

/**
 * Cuts `total` runs into consecutive ranges of whole units, one per shard, starting with the lead's, which is never empty.
 * Shards count from 0 here.
 */
export function rangeOfShard(
  total: number,
  unit: number,
  weights: readonly number[],
  lead: number,
  shard: number,
): { readonly start: number; readonly runs: number } {
  const rotated = [...weights.slice(lead), ...weights.slice(0, lead)]
  const weightBefore = (position: number): number => rotated.slice(0, position).reduce((sum, each) => sum + each, 0)
  const boundary = (position: number): number =>
    Math.min(total, unit * Math.ceil((weightBefore(position) / weightBefore(rotated.length)) * (total / unit)))
  const position = (shard - lead + weights.length) % weights.length
  return { start: boundary(position), runs: boundary(position + 1) - boundary(position) }
}
