/**
 * Answers the two jobs of `check --vary`, in a worker thread or in the calling thread: checking the scenario with a
 * given index, and shrinking one that has failed. A job carries only the seed and the index, from which the scenario is
 * generated here.
 */

import { schedulerNamed } from '../../../explore/index.js'
import {
  ScenarioChecker,
  type ScenarioPins,
  type ScenarioRequest,
  type ScenarioResult,
  ScenarioSpace,
  type ShrunkScenario,
} from '../../../explore/vary/index.js'
import { loadWireTarget, type WireTarget } from '../../loading/wire-target.js'

interface ScenarioJob {
  readonly target: WireTarget
  readonly pins: ScenarioPins
  readonly request: ScenarioRequest
}

export type VaryJob =
  | (ScenarioJob & { readonly type: 'scenario' })
  /** Without `property`, the failure to preserve is an error of the model. */
  | (ScenarioJob & { readonly type: 'shrinkScenario'; readonly property: string | undefined })

interface VaryAnswers {
  scenario: ScenarioResult
  /** Null if the job was stopped before its first result. */
  shrinkScenario: ShrunkScenario | null
}

declare module '../../workers/messages.js' {
  interface CommandJobs {
    vary: VaryJob
  }
  interface Answers extends VaryAnswers {}
}

export async function answerVary(job: VaryJob, shouldStop: () => boolean): Promise<VaryAnswers[keyof VaryAnswers]> {
  const { suite, protocol, properties } = await loadWireTarget(job.target)
  const space = new ScenarioSpace(suite, protocol, properties, job.pins)
  const checker = new ScenarioChecker(space, schedulerNamed(job.target.scheduler))
  if (job.type === 'scenario') return checker.check(job.request)
  return checker.shrink(job.request, job.property, shouldStop) ?? null
}
