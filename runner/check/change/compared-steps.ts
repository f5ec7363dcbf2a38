/** The part of a job's answer that says whether its steps differed from those of the base. */
import { type ComparedSteps, DifferenceFinder } from '../../../explore/analyses/differences/index.js'
import { stepListeners } from '../../../explore/judging/coverage/index.js'
import { changedBaseOf, previousModelOf } from '../../loading/changed-base.js'
import { loadWireTarget, type WireTarget } from '../../loading/wire-target.js'
import type { JobAnswer } from '../../workers/executor.js'
import type { Job } from '../../workers/messages.js'

/** For a variant of a variant: the model that it was made from, or the protocol below all of them. */
export type ComparedBase = 'previous' | 'root'

/** By default, its steps are compared with those of the previous model. */
export type JudgingJob = Job & { readonly target: WireTarget; readonly comparedBase?: ComparedBase }

export interface WithComparedSteps {
  readonly comparedSteps?: ComparedSteps
}

/** The jobs that judge the safety or liveness of runs and states. */
const JUDGING: ReadonlySet<Job['type']> = new Set([
  'batch',
  'bounded',
  'scopes',
  'deadlines',
  'guided',
  'exhaust',
  'replayWitnesses',
  'scenario',
  'world',
  'continueScript',
])

export const isJudgingJob = (job: Job): job is JudgingJob => JUDGING.has(job.type)

/** A listener hears all steps of its thread, and the checks of a library's caller may share the thread. */
let lastWatch: Promise<unknown> = Promise.resolve()

/** Adds `comparedSteps` to the answer, if the job's model has a base. */
export async function withComparedSteps(
  { type, target, comparedBase }: JudgingJob,
  shouldStop: () => boolean,
  run: () => Promise<JobAnswer>,
): Promise<JobAnswer> {
  const { suite, protocol } = await loadWireTarget(target)
  const findBase = comparedBase === 'root' ? changedBaseOf : previousModelOf
  const base = protocol === suite.protocol ? findBase(suite) : undefined
  if (base === undefined) return run()
  const watch = new DifferenceFinder(protocol, base, { shouldStop, comparesAll: type === 'scopes' })
  const running = lastWatch.then(() => {
    stepListeners.add(watch)
    return run().finally(() => stepListeners.delete(watch))
  })
  lastWatch = running.catch(() => {})
  const answer = await running
  return answer === null ? answer : ({ ...(answer as object), comparedSteps: watch.finish() } as JobAnswer)
}
