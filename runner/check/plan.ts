/**
 * Turns the arguments and flags of a check into its plan: the targets, in groups as they were named, and the limits on
 * the work of each group. It also rejects mistakes in the arguments, so that they are reported before any search
 * starts.
 */

import { expectApplicableFaults } from '../loading/fault-budgets.js'
import { withTimeOfRun } from '../loading/leaping-target.js'
import { resolveProject } from '../loading/project-groups.js'
import type { CheckFileOutput } from '../loading/project-result.js'
import { allTargets, resolveTargetGroups, type Target, type TargetGroup } from '../loading/targets.js'
import { UsageError } from '../platform/errors.js'
import { isVerbose } from '../platform/verbose.js'
import { type GroupPlans, groupPlans, largestPlan } from './group-plans.js'
import type { CheckFlags, ShardFindings } from './options.js'
import { planDigest } from './plan-digest.js'
import type { SamplingPlan } from './sampling-plan.js'
import { separateLiveness } from './target-outcome.js'
import { type WorldsPlan, worldsPlan } from './worlds/plan.js'

/** A group without limits of its own has those of `CheckPlan.sampling`. */
export interface PlannedGroup extends TargetGroup, Partial<GroupPlans> {}

export interface CheckPlan {
  readonly groups: readonly PlannedGroup[]
  /** The largest limits of any group. */
  readonly sampling: SamplingPlan
  /** Present if a folder or a pattern was named. */
  readonly checkFiles?: readonly CheckFileOutput[] | undefined
  /** No target was named, so the whole catalogue is checked. */
  readonly isOverview: boolean
  readonly isVerbose?: boolean
  /** Whether saved failures are replayed first. */
  readonly usesDatabase: boolean
  /** See `CheckFlags`. */
  readonly isTextOnly?: boolean | undefined
  /** The generated worlds and the raised bounds. Absent in the overview, and for a single run. */
  readonly worlds?: WorldsPlan | undefined
  /** Set if the check only repeats a failure that a search beyond the named configurations has found. */
  readonly isOneWorld?: boolean
  /** In a merge, what the shards found, by the index of the target. */
  readonly shardFindings?: ReadonlyMap<number, ShardFindings> | undefined
}

/** Whether the report gives each target one line, and draws only the first violation of each property that should hold. */
export const isListedGroup = (
  { isWholeSuite, targets }: TargetGroup,
  { isOverview, checkFiles }: Pick<CheckPlan, 'isOverview' | 'checkFiles'>,
): boolean => isWholeSuite && (isOverview || targets.length > 1 || checkFiles !== undefined)

export async function checkPlan(words: readonly string[], flags: CheckFlags): Promise<CheckPlan> {
  const isOverview = words.length === 0
  if (isOverview && (flags.config !== undefined || flags.property !== undefined || flags.modelFile !== undefined))
    throw new UsageError('expected a target with --config, --property and --model-file, got none')
  const { resolved: named, checkFiles } = await resolveGroups(words, flags)
  const { workload } = flags
  const prepare = (target: Target): Target =>
    withTimeOfRun({ ...separateLiveness(target), ...(workload && { workload }) }, flags.path)
  const prepared = named.map((group) => ({ ...group, targets: group.targets.map(prepare) }))
  const targets = prepared.flatMap((group) => group.targets)
  expectApplicableFaults(targets, flags.faults)
  const groups = prepared.map((group) => {
    const drawsExpected =
      !isListedGroup(group, { isOverview, checkFiles }) &&
      (!flags.expected || group.targets.some(({ caughtBy }) => caughtBy !== null))
    // If the only output is a report that draws no expected violation, the work of explaining those is saved.
    const effort = flags.isTextOnly && !drawsExpected && { expectationsOnly: true }
    return { ...group, ...groupPlans({ ...flags, ...effort }, group, targets, isOverview) }
  })
  const sampling = largestPlan(flags, prepared, isOverview)
  const { merged } = flags
  if (merged !== undefined && merged.plan !== planDigest(targets))
    throw new UsageError(
      'expected the configurations, properties and simulated programs that the shards checked, but the model file gives others here: use the same commit, packages and environment',
    )
  const usesDatabase = flags.database && flags.path === undefined
  return {
    groups,
    sampling,
    checkFiles,
    isOverview,
    usesDatabase,
    isTextOnly: flags.isTextOnly,
    isVerbose: flags.verbose ?? isVerbose(),
    worlds: isOverview ? undefined : worldsPlan(flags, prepared),
    shardFindings: merged?.findings,
  }
}

async function resolveGroups(
  words: readonly string[],
  flags: CheckFlags,
): Promise<{ readonly resolved: readonly TargetGroup[] } & Pick<CheckPlan, 'checkFiles'>> {
  if (words.length === 0) return { resolved: [{ targets: await allTargets(flags), isWholeSuite: true }] }
  if (flags.project === undefined) return { resolved: await resolveTargetGroups(words, flags) }
  return resolveProject(words, flags.project, flags, (word) => resolveTargetGroups([word], flags))
}
