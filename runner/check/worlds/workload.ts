/** Tells a target in which a failure was found whether its workload was generated, and whether that failure counts. */
import { generatedWorkloadsIn, ScenarioSpace } from '../../../explore/vary/index.js'
import { hasFileToCopy } from '../../loading/fresh-copy.js'
import type { Target } from '../../loading/targets.js'
import { wireTarget } from '../../loading/wire-target.js'
import { answerTo, type JobRunner, SHRINK_GRACE } from '../../workers/deadline.js'

/** `property` is the violated one, and is absent if the model threw. `pins` are the fields that the user has chosen. */
export async function withJudgedWorkload<Judged extends Target>(
  runner: JobRunner,
  target: Judged,
  property: string | undefined,
  pins: ScenarioSpace['pins'] = {},
): Promise<Judged> {
  const [first] = generatedWorkloadsIn(new ScenarioSpace(target.suite, target.protocol, [], pins), target.config)
  if (first === undefined) return target
  const { field, rules } = first
  // A planted bug is caught by any workload.
  if (rules.mixes === 'freely' || target.caughtBy !== null)
    return { ...target, generatedWorkload: { field, standing: 'legal' } }
  const judge = (copy?: 'kept') => {
    const job = { type: 'workload', target: wireTarget({ ...target, copy }, undefined), property, pins } as const
    return answerTo(runner, job, SHRINK_GRACE)
  }
  // The job runs handlers, and the direct runs should be the first to call those of the model itself. But some files cannot be
  // evaluated twice. Any other error occurs in the model itself too.
  const judged = await (hasFileToCopy(target.reference) ? judge('kept').catch(() => judge()) : judge())
  return { ...target, generatedWorkload: judged ?? { field, standing: 'mixed' } }
}
