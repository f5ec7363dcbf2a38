/** Answers the job that turns a failed assertion or an exception into a shrunk trace. */
import { reproduceAssertion } from '../../../explore/analyses/assertions/index.js'
import { Judge, shrunkTrace } from '../../../explore/index.js'
import { System } from '../../../kernel/index.js'
import { extendedClockOf } from '../../../kernel/system/time/index.js'
import { failureKindOf } from '../../../kernel/vocabulary/assertions/index.js'
import type { Trace } from '../../../traces/index.js'
import { loadWireTarget } from '../../loading/wire-target.js'
import type { JobContext } from '../../workers/executor.js'
import type { Job } from '../../workers/messages.js'

/** Returns null if no run of the target reproduces the failure. */
export async function shrinkAssertion(
  { target, request: { failed, origin: found, proofStates } }: Omit<Extract<Job, { type: 'assertion' }>, 'type'>,
  { shouldStop, onProgress: onUnproved }: Pick<JobContext, 'shouldStop' | 'onProgress'>,
): Promise<Trace | null> {
  // The step may have failed in the search past a deadline.
  const { lastTick } = extendedClockOf(failed.schedule)
  const { protocol, properties, options } = await loadWireTarget({
    ...target,
    lastTick,
    records: failureKindOf(failed),
  })
  const judge = new Judge(new System(protocol, options))
  const run = reproduceAssertion(failed, properties[0]!, judge)
  if (run === undefined) return null
  const origin = { ...found, steps: run.length }
  const modelFile = target.reference.file
  return shrunkTrace(run, properties[0]!, judge, { origin, modelFile, proofStates, onUnproved, shouldStop })
}
