/** The default host. It loads `vm` and `v8` on first use, because every command starts with it. */
import { totalmem } from 'node:os'
import { setImmediate } from 'node:timers/promises'
import type { Context, Script } from 'node:vm'
import { preventReload } from '../../kernel/base/index.js'
import { engineBytes } from '../platform/address-space.js'
import { defaultWorkers } from '../platform/environment.js'
import type { RunnerHost } from './host.js'
import { nodeFiles } from './node-files.js'

/** Reused, because a new context costs more than most actions. */
let caller: { readonly script: Script; readonly context: Context } | undefined

const threads: RunnerHost['threads'] = {
  yield: () => setImmediate(),
  cpuMs() {
    const { user, system } = process.threadCpuUsage()
    return (user + system) / 1000
  },
  runWithTimeout<T>(action: () => T, timeoutMs: number): T {
    const vm = process.getBuiltinModule('node:vm')
    caller ??= { script: new vm.Script('action()'), context: vm.createContext() }
    caller.context.action = action
    try {
      return caller.script.runInContext(caller.context, { timeout: timeoutMs }) as T
    } catch (error) {
      // The interrupted code has skipped its `finally` blocks.
      if ((error as NodeJS.ErrnoException | null)?.code === 'ERR_SCRIPT_EXECUTION_TIMEOUT') preventReload()
      throw error
    } finally {
      caller.context.action = undefined
    }
  },
}

const memory: RunnerHost['memory'] = {
  /** Physical memory, or the container's limit if that is lower. */
  available() {
    const [total, limit] = [totalmem(), process.constrainedMemory()]
    return limit > 0 ? Math.min(limit, total) : total
  },
  perEngine: () => engineBytes(defaultWorkers()),
  heapUsed() {
    // `process.memoryUsage` also reads the resident size, which takes a system call.
    const { used_heap_size, external_memory } = process.getBuiltinModule('node:v8').getHeapStatistics()
    return used_heap_size + external_memory
  },
  peak: () => process.resourceUsage().maxRSS * 1024,
}

export const nodeHost: RunnerHost = { files: nodeFiles, threads, memory }
