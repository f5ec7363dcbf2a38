/** Adds to an outcome what its target declared and never exercised, and withdraws the passes that this makes vacuous. */
import { type Activity, mergeActivities } from '../../explore/coverage/index.js'
import {
  excludedProperties,
  findUnexercised,
  isPass,
  type ObservedActivity,
  propertiesNotInCheckpoint,
  type UnsupportedProperty,
  unsupportedProperties,
  withoutVacuousPasses,
} from '../../explore/unexercised/index.js'
import type { SearchPlan } from '../exhaust/plan.js'
import type { ExhaustOutcome } from '../exhaust/search.js'
import type { FaultBudgets } from '../loading/fault-budgets.js'
import { wireTarget } from '../loading/wire-target.js'
import { summariseTarget, type TargetOutcome } from './target-outcome.js'
import { untranslatedProperties, type WithUnsupported } from './unsupported.js'

/** Only searches of the configuration itself count: a restriction has other operations and budgets. */
export function concludeCheck(outcome: WithUnsupported<TargetOutcome>, faults: FaultBudgets): TargetOutcome {
  const { target, properties, unsupported = [] } = outcome
  if (outcome.error !== undefined || outcome.budgets === undefined)
    return unsupported.length === 0
      ? outcome
      : { ...outcome, unexercised: unsupportedProperties(target.suite, unsupported, properties) }
  const search = outcome.searched?.requested
  const activity = mergeActivities([outcome.activity, outcome.livenessActivity, search?.activity])
  const isComplete = outcome.isLivenessComplete === true || search?.isComplete === true
  return withUnexercised(outcome, faults, activity, outcome.diagnostics?.facts, {
    isComplete,
    runs: outcome.runs,
    truncatedRuns: outcome.coverage?.ends.depth ?? 0,
  })
}

export function concludeSearch(
  outcome: WithUnsupported<ExhaustOutcome>,
  { faults, notInCheckpoint = [] }: SearchPlan,
): ExhaustOutcome {
  const { report } = outcome
  if (report === undefined) return outcome
  const concluded = withUnexercised(outcome, faults, report.activity, report.diagnostics?.facts, {
    isComplete: report.end === 'complete',
    runs: 0,
  })
  return { ...concluded, unexercised: [...concluded.unexercised!, ...propertiesNotInCheckpoint(notInCheckpoint)] }
}

function withUnexercised<Outcome extends TargetOutcome | ExhaustOutcome>(
  outcome: WithUnsupported<Outcome>,
  faults: FaultBudgets,
  activity: Activity | undefined,
  facts: readonly string[] | undefined,
  extent: Omit<ObservedActivity, 'activity'>,
): Outcome {
  const { target } = outcome
  const untranslated = untranslatedProperties(target, outcome.properties, facts ?? [])
  const unsupported: UnsupportedProperty[] = [...(outcome.unsupported ?? []), ...untranslated]
  const verdicts: readonly Outcome['properties'][number][] = outcome.properties
  const checked = verdicts.filter(({ name }) => !untranslated.some(({ property }) => property.name === name))
  // A check that was interrupted, or stopped at its first violation, had no chance to exercise everything.
  const hasEnded = extent.isComplete || outcome.properties.some((each) => isPass(each) || each.cause === 'vacuous')
  const observations = activity !== undefined && hasEnded ? { ...extent, activity } : undefined
  const { config, workload, faults: budgets } = wireTarget(target, faults)
  const options = { config, ...(budgets && { faults: budgets }), ...(workload && { workload }) }
  const unexercised = [
    ...findUnexercised(target.protocol, options, observations),
    ...unsupportedProperties(target.suite, unsupported, checked),
    ...excludedProperties(target, [...checked, ...unsupported.map(({ property }) => property)]),
  ]
  const properties = withoutVacuousPasses<Outcome['properties'][number]>(checked, unexercised)
  return { ...outcome, ...summariseTarget(target, properties), properties, unexercised }
}
