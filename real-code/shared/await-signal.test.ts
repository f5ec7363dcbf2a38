import { Worker } from 'node:worker_threads'
import { expect, test } from 'vitest'
import { awaitSignal } from './await-signal.js'

// `notify` returns the number of threads that it woke, so each loop ends once the test is waiting.
const LATE_NOTIFIER = `const { workerData: signal } = require('node:worker_threads')
  while (Atomics.notify(signal, 0) === 0);
  while (Atomics.notify(signal, 0) === 0);
  Atomics.store(signal, 0, 1)
  Atomics.notify(signal, 0)`

test('a notification without an answer does not end the wait', async () => {
  const signal = new Int32Array(new SharedArrayBuffer(4))
  const worker = new Worker(LATE_NOTIFIER, { eval: true, workerData: signal, execArgv: [] })
  const result = [awaitSignal(signal, 60_000), Atomics.load(signal, 0)]
  await worker.terminate()
  expect(result).toEqual([true, 1])
})
