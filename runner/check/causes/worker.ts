/** The jobs that run an instrumented model. */
import type { UnreachedLines } from '../../../explore/analyses/causes/index.js'
import type { Trace, TraceCode } from '../../../traces/index.js'
import type { ProtocolReference } from '../../loading/find-protocol.js'
import { loadReference } from '../../loading/instrumented-model.js'
import type { ReachedSites } from './reached-sites.js'
import { findCode } from './trace-code.js'
import { findUnreached } from './watch-worker.js'

export type CauseJob =
  | { readonly type: 'code'; readonly reference: ProtocolReference; readonly trace: Trace }
  | { readonly type: 'unreached'; readonly reference: ProtocolReference; readonly reached: ReachedSites }

interface CauseAnswers {
  /** Null if there is nothing to say. */
  code: TraceCode | null
  unreached: readonly UnreachedLines[]
}

declare module '../../workers/messages.js' {
  interface CommandJobs {
    cause: CauseJob
  }
  interface Answers extends CauseAnswers {}
}

export async function answerCauseJob(job: CauseJob): Promise<CauseAnswers[keyof CauseAnswers]> {
  if (job.type === 'unreached') return findUnreached(job.reference, job.reached)
  return (await findCode(await loadReference(job.reference), job.trace)) ?? null
}
