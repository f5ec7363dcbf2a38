/**
 * Checks the generated scenarios of one target, up to the first that fails. That scenario is shrunk, and its violating
 * run is handed to an ordinary check, which produces the counterexample. Results are consumed in the order of the
 * scenarios, so the first failure is the same for any number of workers.
 */

import {
  hasFailed,
  isUnexpected,
  type ScenarioResult,
  type ScenarioSummary,
  type ShrunkScenario,
  summariseScenarios,
} from '../../../explore/vary/index.js'
import { isSafety } from '../../../kernel/base/property-kinds/index.js'
import { ModelError } from '../../../kernel/index.js'
import { assertionsPlaceholder } from '../../../properties/internal.js'
import { baseOfProperty, isInheritedByChangedCode } from '../../../properties/kinds/origin/index.js'
import { loadWarnings } from '../../loading/load-model.js'
import { wireTarget } from '../../loading/wire-target.js'
import type { ChangeEffect } from '../../summary/change-result.js'
import { answerTo, consumeBatches, SHRINK_GRACE } from '../../workers/deadline.js'
import type { WorkerPool } from '../../workers/pool.js'
import type { Stop } from '../../workers/stop.js'
import type { EffectWatch } from '../change/index.js'
import { worldContextOf } from '../check-targets.js'
import { hasMixedWorkload } from '../mixed-workload.js'
import type { SamplingPlan } from '../sampling-plan.js'
import type { TargetOutcome } from '../target-outcome.js'
import type { SearchedWorlds } from '../worlds/alone.js'
import { confirmFailure, type WorldContext } from '../worlds/findings.js'
import { withJudgedWorkload } from '../worlds/workload.js'
import type { VaryPlan, VaryTarget } from './plan.js'

export interface ScenarioFailure extends ShrunkScenario {
  /** The number of the scenario that failed, from 0. */
  readonly index: number
  /** The ordinary check of the violating run. Absent after a stop, and for an error that is no violation, as an exception in a step is. */
  readonly outcome?: TargetOutcome | undefined
}

export interface VaryOutcome extends SearchedWorlds {
  readonly target: VaryTarget
  readonly changeEffect?: ChangeEffect
  readonly summary: ScenarioSummary
  readonly failure?: ScenarioFailure | undefined
  /** Why the scenarios ended early without a failure, if they did. */
  readonly interrupted?: string | undefined
}

export async function varyScenarios(
  pool: WorkerPool,
  target: VaryTarget,
  plan: VaryPlan,
  stop: Stop,
  onResult: (result: ScenarioResult) => void,
  effects?: EffectWatch,
): Promise<VaryOutcome> {
  const { seed, depth, scheduler } = plan.reproduction.sampling
  const jobAt = (index: number) => ({
    target: wireTarget(target, undefined, scheduler),
    pins: target.pins,
    request: { seed, index, runs: plan.runs, depth },
  })
  const results: ScenarioResult[] = []
  const begin = (index: number) => ({ count: 1, batch: pool.run({ type: 'scenario', ...jobAt(index) }) })
  const take = (result: ScenarioResult): boolean => {
    results.push(result)
    onResult(result)
    return hasFailed(result) || result.missingTool !== undefined
  }
  const { start } = plan
  const stopped = await consumeBatches({ start, runs: plan.scenarios, window: pool.size, begin, take }, stop)
  effects?.end()
  const interrupted = results.at(-1)?.missingTool ?? stopped
  // The expectations of these properties come from the base. Scenarios are not compared with it, so they excuse nothing
  // here.
  const unverified = target.properties.filter(
    (each) =>
      target.caughtBy === null && isInheritedByChangedCode(target.suite, each) && baseOfProperty(target.suite, each),
  )
  const found = summariseScenarios(target.properties, results, interrupted, unverified)
  const warnings = [...(found.warnings ?? []), ...loadWarnings(target.reference.file)]
  const summary = warnings.length === 0 ? found : { ...found, warnings }
  const failed = results.find(hasFailed)
  if (failed === undefined) {
    const effect = effects?.effectOf(target, { isComplete: false, hasGaps: interrupted !== undefined })
    return { target, summary, interrupted, ...effect }
  }
  const index = start + results.indexOf(failed)
  const property = failed.verdicts.find(isUnexpected)?.name
  const answer = await answerTo({ pool, stop }, { type: 'shrinkScenario', ...jobAt(index), property }, SHRINK_GRACE)
  const shrunk = answer ?? { result: failed, shrinks: 0 }
  const context = worldContextOf({ pool, stop })
  const { config, workload } = shrunk.result.scenario
  const inScenario = { ...target, config, ...(workload && { workload }) }
  const judged = await withJudgedWorkload(context, inScenario, property, target.pins)
  if (hasMixedWorkload(judged) && !target.pins.keepsListsWhole) {
    const wholeOnly = { ...target, pins: { ...target.pins, keepsListsWhole: true } }
    const again = { ...(await varyScenarios(pool, wholeOnly, plan, stop, () => {})), target }
    if (again.failure !== undefined) return again
    const failedWorld = await confirmDoubtful(context, judged, plan.reproduction.sampling, shrunk.result)
    return { ...again, failedWorld }
  }
  // If lists are kept whole, any other workload comes from the suite's own arbitraries, and its failure counts.
  const { generatedWorkload: generated } = judged
  const counted = {
    ...inScenario,
    ...(generated && { generatedWorkload: { ...generated, standing: 'legal' as const } }),
  }
  const outcome = await reproduce(context, counted, plan.reproduction.sampling, shrunk.result)
  if (outcome === undefined || shrunk.result.error === undefined)
    return { target, summary, failure: { ...shrunk, index, outcome } }
  const { reason: _, ...counts } = summary
  return { target, summary: { ...counts, verdict: 'invalid' }, failure: { ...shrunk, index, outcome } }
}

/** Checks a failure with a mixed workload like that of a world, which leaves it `unknown`. */
function confirmDoubtful(
  context: WorldContext,
  varied: VaryTarget,
  oneRun: SamplingPlan,
  { scenario: { config, faults }, seed, runs, verdicts }: ScenarioResult,
): Promise<TargetOutcome | undefined> {
  const { name: property, run: path } = verdicts.find(isUnexpected) ?? {}
  const properties = varied.properties.filter((each) => isSafety(each) && (property ?? each.name) === each.name)
  const target = { ...varied, properties, isWorld: true as const, ...(faults && { replacedBudgets: faults }) }
  // The run in which the model threw is not known, so all are repeated.
  const repeated = path === undefined ? { start: 0, runs } : { start: path }
  const plan = { ...oneRun, ...repeated, seed, faults, goal: { ...oneRun.goal, isSurvey: false } }
  return confirmFailure(context, target, plan, { property, path, smallest: config as Record<string, unknown> })
}

/** Checks the violating run as the printed command does, which shrinks its schedule and rechecks the remedies. */
async function reproduce(
  { checkWorld, stop }: WorldContext,
  varied: VaryTarget,
  oneRun: SamplingPlan,
  { scenario: { faults }, seed, runs, verdicts }: ScenarioResult,
): Promise<TargetOutcome | undefined> {
  if (stop.reason() !== undefined) return undefined
  const violated = verdicts.find(isUnexpected)
  const plan = { ...oneRun, seed, faults, goal: { ...oneRun.goal, isSurvey: false } }
  if (violated === undefined) {
    // The run in which the model threw is not known, so all are repeated. No property may end them early.
    const repeated = checkWorld({ ...varied, properties: [assertionsPlaceholder] }, { ...plan, start: 0, runs }, false)
    // A mistake in the model is no violation, and the result of the scenario has its message already.
    const outcome = await repeated.catch((error: unknown) => {
      if (!(error instanceof ModelError)) throw error
    })
    return outcome?.properties.some(isUnexpected) ? outcome : undefined
  }
  const properties = varied.properties.filter(({ name }) => name === violated.name)
  const outcome = await checkWorld({ ...varied, properties }, { ...plan, start: violated.run! }, false)
  return outcome.counterexamples.size > 0 ? outcome : undefined
}
