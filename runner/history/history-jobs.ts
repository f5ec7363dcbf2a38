/** Handles the jobs on histories: a whole file, or a single object of one. */

import type { Operation, Value } from '../../checkers/history/index.js'
import type { TurnResult } from '../../checkers/linearizability/index.js'
import { explainOrElse } from '../../kernel/base/index.js'
import type { JobHandler } from '../workers/executor.js'
import type { HistoryFlags } from './flags.js'
import { judgeHistoryFile, withoutWitnessOrders } from './judge.js'
import type { FileOutcome, JudgedFile } from './outcome.js'
import { handleObjectSearchJob } from './parallel.js'
import { rememberSecretsInHistory } from './secrets.js'
import type { HistorySource } from './source.js'
import type { SpecificationReference } from './specification.js'

/** The operations on one object, to be searched from the start. */
interface ObjectSearchRequest {
  readonly specification: SpecificationReference
  readonly key: Value | undefined
  readonly operations: readonly Operation[]
  readonly target: number
}

declare module '../workers/messages.js' {
  interface CommandJobs {
    history: {
      readonly type: 'history'
      readonly source: HistorySource
      readonly flags: HistoryFlags
      /** Shared memory. The worker stores the number of operations there as soon as it has read the file. */
      readonly progress: Int32Array
    }
    share: { readonly type: 'share'; readonly request: ObjectSearchRequest }
  }
  interface Answers {
    history: FileOutcome
    share: TurnResult
  }
  interface ProgressByJob {
    /** What is decided so far. */
    history: FileOutcome
  }
}

export const handleHistoryJob: JobHandler = async (job, context) => {
  if (job.type === 'share') return handleObjectSearchJob(job, context)
  if (job.type !== 'history') throw new Error(`expected a history to judge, got ${job.type}`)
  const { source, flags, progress } = job
  const onRead = (operations: number) => void Atomics.store(progress, 0, operations)
  const page = flags.html === undefined ? undefined : await import('./page/history-file.js')
  // Build the page data here, so that the history itself need not be copied to another thread.
  const answerOf = (judged: JudgedFile): FileOutcome => {
    rememberSecretsInHistory(judged, flags)
    const outcome = flags.json ? judged.outcome : withoutWitnessOrders(judged.outcome)
    if (page === undefined) return outcome
    return explainOrElse<FileOutcome>(
      'the drawing of the page',
      () => ({ ...outcome, page: page.pageFileOf({ ...judged, files: flags.files ?? 1 }) }),
      (warning) => ({ ...outcome, notes: [...(outcome.notes ?? []), warning] }),
    )
  }
  const onProgress = (partial: JudgedFile): void => context.onProgress(answerOf(partial))
  return answerOf(await judgeHistoryFile({ source, flags, shouldStop: context.shouldStop, onRead, onProgress }))
}
