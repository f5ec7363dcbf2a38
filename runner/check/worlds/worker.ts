/**
 * Answers the jobs of generated worlds, which carry only the seed and the number of a world, and generate it here. A further job
 * compares a failure with raised bounds with the shipped base.
 */
import {
  failsToo,
  ScenarioSpace,
  type SharedFailure,
  type ShrunkWorld,
  WorldChecker,
  type WorldFailure,
  type WorldRequest,
  type WorldResult,
} from '../../../explore/vary/index.js'
import type { Suite } from '../../../properties/index.js'
import { loadWireTarget, type WireTarget } from '../../loading/wire-target.js'
import { WorkerLost } from '../../workers/executor.js'
import { runWithWatchdog } from '../../workers/watchdog.js'
import { shippedBaseOf } from './shipped-base.js'

export interface JobOnWorld {
  /** Its properties are those that may be judged. Its configuration is ignored. */
  readonly target: WireTarget
  readonly request: WorldRequest
  /** Whether a step of an earlier world has differed from the base's, so that this one need not be compared. */
  readonly hasDiffered?: boolean
}

export type WorldJob =
  | (JobOnWorld & { readonly type: 'world' })
  | (JobOnWorld & { readonly type: 'shrinkWorld'; readonly failure: WorldFailure })

/** `property` is absent if the model threw. */
type BaseQuestion = SharedFailure & { readonly property?: string | undefined }

export interface RaisedBaseJob {
  readonly type: 'raisedBase'
  readonly target: WireTarget
  readonly failure: Omit<BaseQuestion, 'config' | 'faults'>
}

export interface ShrunkFailure extends ShrunkWorld {
  /** Whether the shipped base has the failure there too. */
  readonly isSharedByBase: boolean
}

declare module '../../workers/messages.js' {
  interface CommandJobs {
    worlds: WorldJob | RaisedBaseJob
  }
  interface Answers {
    world: WorldResult
    shrinkWorld: ShrunkFailure
    raisedBase: Pick<ShrunkFailure, 'isSharedByBase'>
  }
}

/**
 * Counted work bounds the steps, but not a handler or a property that is exponential in the size of its input. These limits are
 * about a hundred times the usual duration, so they change no result that would otherwise come.
 */
const WATCHDOG_SECONDS = { world: 30, shrinkWorld: 300 }

/** Throws `WorkerLost` if the job takes too long. */
export async function answerWorldJob(job: WorldJob, shouldStop: () => boolean): Promise<WorldResult | ShrunkFailure> {
  const { suite, protocol, properties } = await loadWireTarget(job.target)
  const space = new ScenarioSpace(suite, protocol, properties)
  const seconds = WATCHDOG_SECONDS[job.type]
  const answer = () =>
    job.type === 'world' ? new WorldChecker(space).check(job.request) : shrink(space, job, shouldStop)
  try {
    return runWithWatchdog(answer, seconds * 1000)
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code !== 'ERR_SCRIPT_EXECUTION_TIMEOUT') throw error
    throw new WorkerLost(`a handler or a property took over ${seconds} s in one`)
  }
}

function shrink(
  space: ScenarioSpace,
  { request, failure }: WorldJob & { type: 'shrinkWorld' },
  shouldStop: () => boolean,
): ShrunkFailure {
  const shrunk = new WorldChecker(space).shrink(request, failure, shouldStop)
  return { ...shrunk, isSharedByBase: isSharedByBase(space.suite, { ...shrunk, depth: request.depth }) }
}

export async function answerRaisedBase({
  target,
  failure,
}: RaisedBaseJob): Promise<Pick<ShrunkFailure, 'isSharedByBase'>> {
  const { suite } = await loadWireTarget(target)
  return { isSharedByBase: isSharedByBase(suite, { ...failure, config: target.config, faults: target.faults }) }
}

function isSharedByBase(suite: Suite, failure: BaseQuestion): boolean {
  const violated = suite.properties.find(({ name }) => name === failure.property)
  const base = shippedBaseOf(suite, violated)
  return base !== undefined && failsToo(base.protocol, base.property, failure)
}
