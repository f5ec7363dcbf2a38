/** The streams and settings of one invocation of the command line. */
import { AsyncLocalStorage } from 'node:async_hooks'
import type { RunEnvironment } from '../runner/platform/index.js'

interface OutputStream {
  write(text: string): unknown
  readonly isTTY?: boolean
  readonly columns?: number
}

export interface CommandIo extends Pick<RunEnvironment, 'startedAt' | 'inProcess' | 'signal' | 'onInterrupt'> {
  /** No other invocation runs in this process. */
  readonly ownsProcess?: boolean
  /** Receives results only. */
  readonly stdout: OutputStream
  /** Receives progress, warnings and errors. */
  readonly stderr: OutputStream
  readonly env: Readonly<Record<string, string | undefined>>
  /**
   * Announces that foreign code will run in this thread, and subscribes to its uncaught errors. The command calls the
   * result when it has nothing left to clean up.
   */
  readonly onUncaught?: (listener: (error: unknown) => void) => () => void
}

type Invocation = CommandIo & { readonly argv: readonly string[] }

/** Created on first use, because a browser has none. */
let storage: AsyncLocalStorage<Invocation> | undefined
let processIo: Invocation = globalThis.process

export const currentIo = (): Invocation => storage?.getStore() ?? processIo

/** The counterpart of `setProcessEnvironment`. */
export function setProcessIo(invocation: Invocation): void {
  processIo = invocation
}

export function withIo<T>(invocation: Invocation, action: () => T): T {
  storage ??= new AsyncLocalStorage()
  return storage.run(invocation, action)
}
