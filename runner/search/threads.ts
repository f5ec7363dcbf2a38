/**
 * Starts the further threads of a parallel explicit search. Each runs only the WebAssembly engine, on the memory that
 * they all share. They run no user code: a step that is not cached yet is left to the main thread of the search.
 */
import { Worker } from 'node:worker_threads'
import type { SearchWorkers } from '../../explore/exhaustive/index.js'
import { WORKERS_MAX } from '../platform/address-space.js'

/** Source of a search thread. It is inlined because loading a module would take longer than most searches. */
const WORKER_SOURCE = `
  const { workerData: { module: engine, memory } } = require('node:worker_threads')
  const fail = () => { throw new Error('a search worker must not query the model') }
  const host = {}
  for (const { name } of WebAssembly.Module.imports(engine).filter((one) => one.module === 'host')) host[name] = fail
  host.wait = (address, value) => Atomics.wait(new Int32Array(memory.buffer, address, 1), 0, value)
  new WebAssembly.Instance(engine, { env: { memory, abort: fail }, host }).exports.workerLoop()
`

export const createSearchWorkers = (threads: number): SearchWorkers | undefined =>
  threads < 2 || threads > WORKERS_MAX
    ? undefined
    : {
        threads,
        begin: (module, memory) => {
          for (let i = 1; i < threads; i++)
            new Worker(WORKER_SOURCE, { eval: true, execArgv: [], workerData: { module, memory } })
        },
      }
