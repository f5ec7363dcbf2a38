/** Checks a suite object in this thread, for tests that read the outcomes of a check, or watch its jobs. */
import { protocolName } from '../../kernel/index.js'
import type { Suite } from '../../properties/kinds/index.js'
import {
  CHECK_OPTIONS,
  type CheckFlags,
  type CheckObserver,
  type CheckRun,
  runCheck,
} from '../../runner/check/index.js'
import { createModelPool } from '../../runner/model-worker/index.js'
import { withDefaults } from '../../runner/options/index.js'
import { withEnvironment } from '../../runner/platform/index.js'
import type { JobAnswer } from '../../runner/workers/executor.js'
import type { Job } from '../../runner/workers/messages.js'

export interface JobWatch extends CheckObserver {
  /** Called after each job. It may return another answer. */
  readonly onAnswer?: (job: Job, answer: JobAnswer) => unknown
  /** The check is interrupted once a job of this type, or one that passes this test, has finished. */
  readonly stopAfter?: Job['type'] | ((job: Job) => boolean) | undefined
}

export function checkInProcess(
  checked: object,
  given: Partial<CheckFlags>,
  { onAnswer, stopAfter, ...observer }: JobWatch = {},
): Promise<CheckRun> {
  const [suite, interruption] = [checked as Suite, new AbortController()]
  const flags = withDefaults(CHECK_OPTIONS, { database: false, ...given })
  return withEnvironment({ inProcess: true, inMemory: { suite, file: null }, signal: interruption.signal }, () =>
    createModelPool(1).use((pool) => {
      pool.intercept(async (job, execute) => {
        const answer = await execute()
        if (typeof stopAfter === 'function' ? stopAfter(job) : job.type === stopAfter) interruption.abort()
        return (onAnswer?.(job, answer) as JobAnswer | undefined) ?? answer
      })
      return runCheck([protocolName(suite.protocol)], flags, pool, observer)
    }),
  )
}
