/** Says that a check did less than its default work because the steps of the model are costly. */
import type { ExtraWork } from '../../../kernel/run/extra-work/index.js'
import { PHASE_BUDGETS } from '../budgets.js'
import type { TargetOutcome } from '../target-outcome.js'
import { unprovedPasses } from './searched-text.js'

const CAUSES: Readonly<Record<keyof ExtraWork, string>> = {
  values: 'large states or messages',
  outcomes: 'choices with many outcomes',
  calls: 'many different calls of the model',
  backlog: 'many messages in flight',
}

/** Further runs would add nothing to a proof, or to a counterexample. */
const lacksWork = (outcome: TargetOutcome): boolean =>
  outcome.costlySteps !== undefined &&
  (unprovedPasses(outcome).length > 0 ||
    Boolean(outcome.unfinishedLiveness?.length) ||
    outcome.properties.some(({ verdict }) => verdict === 'unknown'))

/** A noun phrase for the list of what was not checked, if any of these configurations needs one. */
export function costlyStepsTexts(outcomes: readonly TargetOutcome[]): string[] {
  const causes = new Set(outcomes.filter(lacksWork).map(({ costlySteps }) => CAUSES[costlySteps!.cause]))
  if (causes.size === 0) return []
  // Fewer runs than the default would weaken the other searches, so the flags come with their values.
  const flags = `--guided ${PHASE_BUDGETS.guided.default}, --runs ${PHASE_BUDGETS.runs.default}`
  return [`the usual number of runs and steps, which ${[...causes].join(' and ')} make slow (${flags})`]
}

/** Says what was still growing at the end of the runs, if that left work undone. */
export function runGrowthText(outcome: TargetOutcome): string | undefined {
  if (!outcome.costlySteps?.isGrowing || !lacksWork(outcome)) return undefined
  return `The runs ended with ${CAUSES[outcome.costlySteps.cause]}, which were still growing.`
}
