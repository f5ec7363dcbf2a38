/**
 * Converts the outcomes of `check --vary` into what `--json` prints and the library returns. It also builds the options
 * that reproduce a failing scenario in an ordinary check, which the text report prints as a command.
 */

import { DEPTH_DEFAULT, schedulerDefault } from '../../../explore/index.js'
import { isUnexpected } from '../../../explore/vary/index.js'
import { textOrJson } from '../../../kernel/base/index.js'
import { currentEnvironment } from '../../platform/environment.js'
import { shellCommand } from '../../platform/shell-command.js'
import { checkJson, raisedBoundsJson, summaryJson, worldsJson } from '../json.js'
import type { CheckOutput, ScenarioFailureOutput, VariedOutput } from '../result.js'
import { commandForTarget } from '../wording/target-commands.js'
import type { VaryContext, VaryRun } from './run.js'
import type { ScenarioFailure, VaryOutcome } from './scenarios.js'
import { isVariedAsExpected } from './summary.js'

/** `targets` holds the ordinary check of each violating run, with its counterexample. */
export function varyJson({ outcomes, context, summary }: VaryRun): CheckOutput {
  const varied = outcomes.map((outcome) => variedJson(outcome, context))
  const reproductions = outcomes.flatMap(({ failure }) =>
    failure?.outcome === undefined
      ? []
      : [checkJson([failure.outcome], { ...context, seed: failure.result.seed }, summary)],
  )
  const failedWorlds = outcomes.flatMap(({ failedWorld }) => failedWorld ?? [])
  return {
    ...summaryJson(summary),
    targets: [...reproductions, checkJson(failedWorlds, context, summary)].flatMap(({ targets }) => targets),
    varied,
    ...(context.checkFiles && { checkFiles: context.checkFiles }),
  }
}

function variedJson(outcome: VaryOutcome, context: VaryContext): VariedOutput {
  const { target, summary, failure, raisedBounds = [] } = outcome
  const { seed, depth, plan } = context
  const isCommandKnown = currentEnvironment().inMemory === undefined
  return {
    target: target.name,
    asExpected: isVariedAsExpected(outcome),
    seed,
    bounds: { scenarios: plan.scenarios, runs: plan.runs, depth },
    ...summary,
    ...(outcome.changeEffect && { changeEffect: outcome.changeEffect }),
    ...(outcome.worlds && { worlds: worldsJson(outcome.worlds, context) }),
    ...(raisedBounds.length > 0 && { raisedBounds: raisedBounds.map((each) => raisedBoundsJson(each, context)) }),
    ...(failure && {
      failure: {
        scenario: failure.index,
        shrinks: failure.shrinks,
        ...causeOf(failure),
        options: reproducingOptions(failure, context),
        ...(isCommandKnown && { command: scenarioCommand(outcome, context) }),
      },
    }),
  }
}

function causeOf({ result: { error, verdicts }, outcome }: ScenarioFailure): { property: string } | { error: string } {
  const violated = [...verdicts, ...(outcome?.properties ?? [])].find(isUnexpected)
  return violated === undefined ? { error: error! } : { property: violated.name }
}

function reproducingOptions(
  { result }: ScenarioFailure,
  { depth, scheduler }: VaryContext,
): ScenarioFailureOutput['options'] {
  const { scenario, seed, runs, verdicts } = result
  const violated = verdicts.find(isUnexpected)
  return {
    ...scenario,
    ...(violated === undefined ? { seed, runs } : { property: violated.name, seed, path: violated.run! }),
    ...(depth !== DEPTH_DEFAULT && { depth }),
    ...(scheduler !== schedulerDefault.name && { scheduler }),
  }
}

/** The reproducing options as command-line words. JSON writes an unlimited budget as null, as `--faults` expects. */
export const scenarioFlags = (failure: ScenarioFailure, context: VaryContext): string[] =>
  Object.entries(reproducingOptions(failure, context)).flatMap(([flag, value]) => [`--${flag}`, textOrJson(value)])

export const scenarioCommand = ({ target, failure }: VaryOutcome, context: VaryContext): string =>
  `${commandForTarget('check', target)} ${shellCommand(scenarioFlags(failure!, context))}`
