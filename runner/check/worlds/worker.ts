/**
 * Answers the jobs of generated worlds, which carry only the seed and the number of a world, and generate it here. A further job
 * compares a failure there, or with raised bounds, with the shipped base.
 */
import {
  designConstantsOf,
  failsToo,
  type GeneratedWorkload,
  judgeWorkload,
  NO_WORLDS,
  type ScenarioPins,
  ScenarioSpace,
  type SharedFailure,
  type ShrunkWorld,
  WorldChecker,
  type WorldFailure,
  type WorldRequest,
  type WorldResult,
} from '../../../explore/vary/index.js'
import { loadWireTarget, type WireTarget } from '../../loading/wire-target.js'
import { WorkerLost } from '../../workers/executor.js'
import type { Answers } from '../../workers/messages.js'
import { runWithinCpuTime } from '../../workers/watchdog.js'
import { shippedBaseOf } from './shipped-base.js'
import type { UnfinishedWorld } from './unfinished.js'

export interface JobOnWorld {
  /** Its properties are those that may be judged. Its configuration is ignored. */
  readonly target: WireTarget
  readonly request: WorldRequest
  /** Whether a step of an earlier world has differed from the base's, so that this one need not be compared. */
  readonly hasDiffered?: boolean
  readonly pins?: ScenarioPins
}

export type WorldJob =
  | (JobOnWorld & { readonly type: 'world' })
  | (JobOnWorld & { readonly type: 'shrinkWorld'; readonly failure: WorldFailure })

/** Asks whether the shipped base has a failure of the target too. `property` is absent if the model threw. */
export interface BaseFailureJob {
  readonly type: 'baseFailure'
  readonly target: WireTarget
  readonly property: string | undefined
  readonly failure: Omit<SharedFailure, 'config' | 'faults'>
}

/** Asks whether a failure with the generated workload of the target counts. `property` is absent if the model threw. */
export interface WorkloadJob {
  readonly type: 'workload'
  readonly target: WireTarget
  readonly property: string | undefined
  readonly pins: ScenarioPins
}

declare module '../../workers/messages.js' {
  interface CommandJobs {
    worlds: WorldJob | BaseFailureJob | WorkloadJob
  }
  interface Answers {
    world: WorldResult & { readonly unfinished?: UnfinishedWorld }
    shrinkWorld: ShrunkWorld
    baseFailure: { readonly isSharedByBase: boolean }
    workload: GeneratedWorkload
  }
}

/**
 * Counted work bounds the steps, but not a handler or a property that is exponential in the size of its input. These limits on CPU
 * time are about a hundred times the usual, so they change no result that would otherwise come.
 */
const WATCHDOG_SECONDS = { world: 30, shrinkWorld: 300 }

/** Throws `WorkerLost` if shrinking takes too long. */
export async function answerWorldJob(job: WorldJob, shouldStop: () => boolean): Promise<Answers[WorldJob['type']]> {
  const { suite, protocol, properties } = await loadWireTarget(job.target)
  const constants = designConstantsOf(await loadWireTarget({ ...job.target, copy: undefined }))
  const space = new ScenarioSpace(suite, protocol, properties, job.pins)
  const checker = new WorldChecker(space, constants)
  const seconds = WATCHDOG_SECONDS[job.type]
  const answer = () =>
    job.type === 'world' ? checker.check(job.request) : checker.shrink(job.request, job.failure, shouldStop)
  const answered = runWithinCpuTime(answer, seconds * 1000)
  if ('result' in answered) return answered.result
  const reason = `${answered.slowCode ?? 'a handler or a property'} was still running after ${seconds} s of CPU time in that world. Look for a loop that never ends, or for work that grows exponentially`
  if (job.type === 'shrinkWorld') throw new WorkerLost(reason)
  // Generating the world calls the model too.
  const generated = runWithinCpuTime(() => checker.generate(job.request), seconds * 1000)
  const world = 'result' in generated && { fields: generated.result, config: space.abbreviate(generated.result) }
  return { work: 0, extent: NO_WORLDS, unfinished: { reason, ...(world && { world }) } }
}

export async function answerBaseFailure({
  target,
  property,
  failure,
}: BaseFailureJob): Promise<Answers['baseFailure']> {
  const { suite, options } = await loadWireTarget(target)
  const base = shippedBaseOf(suite, property)!
  return { isSharedByBase: failsToo(base.protocol, base.property, { ...failure, ...options }) }
}

export async function answerWorkload({ target, property, pins }: WorkloadJob): Promise<GeneratedWorkload> {
  const { suite, protocol, options } = await loadWireTarget(target)
  const violated = suite.properties.find(({ name }) => name === property)
  return judgeWorkload(new ScenarioSpace(suite, protocol, [], pins), options.config!, violated)!
}
