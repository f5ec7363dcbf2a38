/**
 * What a configuration does only with raised bounds, such as giving up after eight attempts: it reaches a `sometimes`, or changes a
 * field that a property reads. Neither is a fault of the design, since a bound only keeps the search small.
 */
import type { WitnessFact } from '../../../explore/verdicts/ledger/index.js'
import { type BudgetName, eventDefinitionOf } from '../../../kernel/base/events/index.js'
import { isReachability } from '../../../kernel/base/property-kinds/index.js'
import { resolveWarnings } from '../../../kernel/guards/index.js'
import type { AnyProperty } from '../../../properties/kinds/index.js'
import type { Target } from '../../loading/targets.js'
import { wireTarget } from '../../loading/wire-target.js'
import { type JobRunner, tryJob } from '../../workers/deadline.js'
import type { SamplingPlan } from '../sampling-plan.js'
import type { TargetOutcome } from '../target-outcome.js'
import { observationsIn } from '../wording/warnings.js'
import type { BoundValues } from './raised-target.js'

/** The `sometimes` properties that the configuration should have reached, and has not. */
export const unreachedIn = ({ target, properties }: TargetOutcome): AnyProperty[] =>
  target.properties.filter(
    (each) =>
      isReachability(each) &&
      properties.some(({ name, cause, expected }) => name === each.name && cause === 'limit' && expected !== 'refuted'),
  )

/** Whether a property reads a field that has changed in none of these configurations. */
export const hasUnchangedField = (outcomes: readonly TargetOutcome[]): boolean =>
  resolveWarnings(outcomes.flatMap(observationsIn)).some(({ code }) => code === 'constant-field')

/**
 * Turns a witness of the `raised` target into one of the configuration, which says how many of each bound the shrunk run takes.
 * If it takes no more than are `declared`, a setting that gives the bound may still be what it needs, so that keeps its raised value.
 */
export async function witnessWithBounds(
  runner: JobRunner,
  { property, source, origin, trace: found }: WitnessFact,
  raised: Target,
  declared: BoundValues,
  { seed, depth }: SamplingPlan,
): Promise<WitnessFact> {
  const { replacedBudgets = {} } = raised
  const request = { seed, depth, property, run: origin.run }
  const trace =
    found ?? (await tryJob(runner, { type: 'witness', target: wireTarget(raised, replacedBudgets), request }))
  const needed = (Object.entries(raised.raised!.bounds) as [BudgetName, number][]).flatMap(([name, value]) => {
    const taken = trace?.steps.filter(({ event }) => eventDefinitionOf(event)?.spends.includes(name)).length ?? value
    return taken > declared[name]! ? [[name, taken]] : name in replacedBudgets ? [] : [[name, value]]
  })
  const reachedWith = needed.length === 0 ? {} : { reachedWith: Object.fromEntries(needed) }
  return { type: 'witness', property, source, verdict: 'valid', origin: reachedWith, trace: trace ?? undefined }
}
