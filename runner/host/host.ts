/** What `check` and `exhaust` need from the place where they run, when they start no threads and write no files. */
import type { Instrumenter } from '../../explore/analyses/causes/index.js'
import type { SourceHost } from '../../kernel/guards/index.js'

export interface RunnerHost {
  readonly files: {
    /** Returns undefined if nothing has this absolute path. */
    kindOf(path: string): 'file' | 'other' | undefined
    /** Prepares for `import`, so that a worker can do that while it is idle. */
    startLoader(): Promise<unknown>
    /** Compiles and evaluates a model file, once, and returns its exports. */
    import(path: string): Promise<Record<string, unknown>>
    /** Evaluates another copy of a model file and of the project's files that it imports, each as `instrument` rewrites it. */
    importInstrumented(path: string, instrument: Instrumenter): Promise<Record<string, unknown>>
    /** Returns the stack frame of the user's code at which `import` threw `error`, if there is one. */
    locateError(error: Error, path: string): Promise<string | undefined>
  }
  readonly threads: {
    /** Resolves once pending timers and messages have had their turn. */
    yield(): Promise<void>
    /** Throws an error with the code `ERR_SCRIPT_EXECUTION_TIMEOUT` after `timeoutMs`, if the host can interrupt code. */
    runWithTimeout<T>(action: () => T, timeoutMs: number): T
    /** The CPU time of this thread so far. A host that cannot measure it gives the elapsed time. */
    cpuMs(): number
  }
  /** All in bytes. */
  readonly memory: {
    available(): number
    /** The address space that one search engine may reserve. */
    perEngine(): number
    /** The heap of this thread, without the state set. A host that cannot measure it estimates it from the search's handler calls. */
    heapUsed(handlerCalls: number): number
    /** 0 if it is not known. */
    peak(): number
  }
  /** Absent if the guards can read files and source-mapped stack traces themselves. */
  readonly source?: SourceHost
}
