/** Answers the job of `run`: it picks runs, judges them, and records them as traces. */
import { Sampler } from '../../explore/index.js'
import { pickExamples, type RecordedRun, recordExample } from '../../explore/random/sample/index.js'
import { unwrapActionError } from '../../kernel/machine-adapter/internal.js'
import { failedAssertionOf, failureKindOf } from '../../kernel/vocabulary/assertions/index.js'
import type { LoggedLine } from '../../traces/logs/index.js'
import { shrinkAssertion } from '../check/counterexamples/assertion-worker.js'
import { loadWireTarget, type WireTarget } from '../loading/wire-target.js'
import type { JobContext } from '../workers/executor.js'
import { withMutedHandlers } from './logs.js'

interface RunJob {
  readonly type: 'run'
  readonly target: WireTarget
  readonly seed: number
  readonly count: number
  readonly depth: number | undefined
  /** The name of a `sometimes`. */
  readonly until: string | undefined
  /** The names of the properties that the suite allows a run to violate. */
  readonly excused: readonly string[]
  /** The state limit of the search for a shorter run that fails. */
  readonly proofStates: number
}

export interface RunAnswer {
  /** Those that violate a property come first. */
  readonly runs: readonly RecordedRun[]
  /** The random runs among which they were picked. Absent if a failed assertion or an exception ended that. */
  readonly tried?: number
  /** What the handlers log in the first run. */
  readonly logs: readonly LoggedLine[]
}

declare module '../workers/messages.js' {
  interface CommandJobs {
    run: RunJob
  }
  interface Answers {
    run: RunAnswer
  }
}

export async function answerRun(job: RunJob, { shouldStop }: JobContext): Promise<RunAnswer> {
  const { target, seed, proofStates } = job
  const { protocol, properties, options } = await loadWireTarget(target)
  const until = properties.find(({ name }) => name === job.until)
  return withMutedHandlers(async (logsOf) => {
    try {
      const sampler = new Sampler(protocol, properties, options)
      const { runs: picked, tried } = pickExamples(sampler, { ...job, until }, shouldStop)
      const runs = picked
        .map((example) => recordExample(sampler, example, { ...job, until, modelFile: target.reference.file }))
        .sort((a, b) => Number(b.end === 'violated') - Number(a.end === 'violated'))
      return { runs, tried, logs: runs[0] === undefined ? [] : logsOf(runs[0].trace, protocol) }
    } catch (error) {
      const failed = failedAssertionOf(unwrapActionError(error))
      if (failed === undefined) throw error
      const request = { failed, origin: { seed, run: null }, proofStates }
      const trace = await shrinkAssertion({ target, request }, { shouldStop, onProgress: () => {} })
      if (trace === null) throw error
      const recording = await loadWireTarget({ ...target, records: failureKindOf(failed) })
      return { runs: [{ trace, end: 'violated', expectedViolations: [] }], logs: logsOf(trace, recording.protocol) }
    }
  })
}
