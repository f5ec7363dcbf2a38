/** Tells a target in which a failure was found whether its workload was generated, and whether that failure counts. */
import { generatedWorkloadsIn, ScenarioSpace } from '../../../explore/vary/index.js'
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
  // The job runs handlers, and the direct runs must be the first to call those of the model itself.
  const job = { type: 'workload', target: wireTarget({ ...target, copy: 'kept' }, undefined), property, pins } as const
  const judged = await answerTo(runner, job, SHRINK_GRACE)
  return { ...target, generatedWorkload: judged ?? { field, standing: 'mixed' } }
}
