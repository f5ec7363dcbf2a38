/** The thread in which an asynchronous library runs. It loads the user's file, which declares the adapter again. */
import { workerData } from 'node:worker_threads'
import { installGuards } from '../../../kernel/guards/index.js'
import { importFile } from '../../../runner/loading/index.js'
import type { ThreadAnswer, ThreadData, ThreadJob } from './awaiting.js'
import { AWAITING_ADAPTERS, type AwaitingAdapters } from './awaiting-nodes.js'

const { file, name, port, signal } = workerData as ThreadData
const adapters: AwaitingAdapters = new Map()
Object.assign(globalThis, { [AWAITING_ADAPTERS]: adapters })
installGuards()

// Node's own functions do not know the virtual timers.
for (const clearName of ['clearTimeout', 'clearImmediate'] as const) {
  const clear = globalThis[clearName]
  const clearAny = (timer?: { close?(): void }): void => (timer?.close ? timer.close() : clear(timer as never))
  Object.assign(globalThis, { [clearName]: clearAny })
}

const loadError = importFile(file, 'a model file').then(
  () => `loading ${file} does not declare it`,
  (error: Error) => error.message,
)

async function answer(job: ThreadJob): Promise<ThreadAnswer> {
  const cause = await loadError
  const problem = `is asynchronous, so another thread must load it, but ${cause}. Declare it at the top level of a file of its own`
  return adapters.get(name)?.(job) ?? { replies: [], problem }
}

port.on('message', async (job: ThreadJob) => {
  port.postMessage(await answer(job))
  Atomics.store(signal, 0, 1)
  Atomics.notify(signal, 0)
})
