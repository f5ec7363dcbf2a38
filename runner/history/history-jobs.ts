/** Handles the jobs on histories: a whole file, or a single object of one. */
import type { JobHandler } from '../workers/executor.js'
import { judgeHistoryFile, withoutWitnessOrders } from './judge.js'
import type { FileOutcome, JudgedFile } from './outcome.js'
import { handleObjectSearchJob } from './parallel.js'

export const handleHistoryJob: JobHandler = async (job, context) => {
  if (job.type === 'share') return handleObjectSearchJob(job, context)
  if (job.type !== 'history') throw new Error(`expected a history to judge, got ${job.type}`)
  const { source, flags, progress } = job
  const onRead = (operations: number) => void Atomics.store(progress, 0, operations)
  const page = flags.html === undefined ? undefined : await import('./page/history-file.js')
  // Build the page data here, so that the history itself need not be copied to another thread.
  const answerOf = (judged: JudgedFile): FileOutcome => ({
    ...(flags.json ? judged.outcome : withoutWitnessOrders(judged.outcome)),
    ...(page && { page: page.pageFileOf({ ...judged, files: flags.files ?? 1 }) }),
  })
  const onProgress = (partial: JudgedFile): void => context.onProgress(answerOf(partial))
  return answerOf(await judgeHistoryFile({ source, flags, shouldStop: context.shouldStop, onRead, onProgress }))
}
