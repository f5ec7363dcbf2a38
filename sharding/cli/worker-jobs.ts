/** Entry point of the process in which `faultline worker` runs jobs. Its standard output is the worker's standard error. */
import { HistoryError } from '../../checkers/history/index.js'
import { maskError } from '../../kernel/base/secrets/index.js'
import { ModelError } from '../../kernel/index.js'
import type { SuiteOrName } from '../../runner/options/index.js'
import { stackOf, UsageError } from '../../runner/platform/index.js'
import { type BatchJob, errorLine } from '../batch/index.js'

process.on('message', async (job: BatchJob) => {
  // With the channel unreferenced, the loader can detect a top-level `await` that never ends.
  process.channel!.unref()
  const line = await runJob(job)
  process.channel!.ref()
  process.send!(line)
})
// A model's timers must not keep this process alive after the worker has gone.
process.on('disconnect', () => process.exit())

/** Returns the line that answers the job. Never rejects. */
async function runJob(job: BatchJob): Promise<string> {
  try {
    return JSON.stringify({ id: job.id, ...(await execute(job)) })
  } catch (error) {
    maskError(error)
    const isInput = error instanceof UsageError || error instanceof HistoryError || error instanceof ModelError
    return isInput ? errorLine(job.id, 'input', error.message) : errorLine(job.id, 'internal', stackOf(error))
  }
}

async function execute({ command, target, files, text, request, options = {} }: BatchJob): Promise<object> {
  if (command === 'check') {
    const { check } = await import('../../api/index.js')
    const { formatTrace } = await import('../../traces/index.js')
    const result = await check(target as SuiteOrName, options)
    // The result of a shard already contains its traces.
    if (options.shard !== undefined) return { result }
    return { result, traces: result.traces.map((trace) => JSON.parse(formatTrace(trace)) as unknown) }
  }
  if (command !== 'history') {
    const { runSparkStep } = await import('../spark/index.js')
    return { result: await runSparkStep(command, request, options) }
  }
  if (files !== undefined)
    return { result: await (await import('../../api/index.js')).history(files as readonly string[], options) }
  return { result: await (await import('../batch/index.js')).checkHistoryText(text, options) }
}
