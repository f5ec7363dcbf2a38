/** The runner's host in a web worker. Its files are texts in memory, and only the page can interrupt it. */
import { findUserFrame } from '../../../kernel/guards/index.js'
import type { RunnerHost } from '../../../runner/host/index.js'
import { probePositions } from './guard-probe.js'
import { type Exports, evaluate, evaluateInstrumented } from './modules.js'
import { translateStack } from './stack-frames.js'

/** By absolute path. */
export const sources = new Map<string, string>()
const modules = new Map<string, Promise<Exports>>()

/** Well below the heap that desktop browsers allow a worker, since they end the whole process at that limit. */
const MEMORY_BYTES = 2 ** 30
/** A worker cannot measure its heap. Most of it holds the cached result of each handler call. */
const BYTES_PER_HANDLER_CALL = 1_024

/** Unlike a timer, a message is never delayed. */
function nextTask(): Promise<void> {
  const { port1, port2 } = new MessageChannel()
  return new Promise((resolve) => {
    port1.onmessage = () => {
      port1.close()
      resolve()
    }
    port2.postMessage(null)
  })
}

const load = async (path: string): Promise<Exports> =>
  evaluate(sources.get(path)!, path, (await probePositions()) === 'rewritten')

export const browserHost: RunnerHost = {
  files: {
    kindOf: (path) => (sources.has(path) ? 'file' : undefined),
    startLoader: async () => {},
    import(path) {
      if (!modules.has(path)) modules.set(path, load(path))
      return modules.get(path)!
    },
    importInstrumented: evaluateInstrumented,
    async locateError(error) {
      const frame = findUserFrame(error)
      return frame && `at ${frame.file.slice(1)}:${frame.line}:${frame.column}`
    },
  },
  threads: { yield: nextTask, runWithTimeout: (action) => action(), cpuMs: () => performance.now() },
  memory: {
    available: () => MEMORY_BYTES,
    perEngine: () => MEMORY_BYTES,
    heapUsed: (handlerCalls) => handlerCalls * BYTES_PER_HANDLER_CALL,
    peak: () => 0,
  },
  source: { folder: '/', readText: (file) => sources.get(file), translateStack },
}
