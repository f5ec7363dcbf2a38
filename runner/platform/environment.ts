/**
 * The environment of one call of the runner. It is scoped to the asynchronous call rather than to the process, so
 * concurrent calls do not affect each other.
 */
import { AsyncLocalStorage } from 'node:async_hooks'
import { availableParallelism } from 'node:os'
import { maskWithoutNumbers } from '../../kernel/base/secrets/index.js'
import type { Suite } from '../../properties/kinds/index.js'
import { WORKERS_MAX } from './address-space.js'

/** A suite that was passed as an object. It replaces the exports of `file`, which is never loaded. */
export interface InMemorySuite {
  readonly suite: Suite
  /** Absolute path that traces record as their model file; null for shipped suites and if it is unknown. */
  readonly file: string | null
}

export interface RunEnvironment {
  /** Value of `performance.now()` at the start of the call. */
  readonly startedAt?: number | undefined
  /** Run jobs in the calling thread instead of worker threads. */
  readonly inProcess?: boolean | undefined
  readonly inMemory?: InMemorySuite | undefined
  readonly signal?: AbortSignal | undefined
  /** Subscribes to Ctrl-C and returns a function that unsubscribes. `stop` returns false if the run is already stopping. */
  readonly onInterrupt?: ((stop: () => boolean) => () => void) | undefined
  /** Receives problems that do not affect the verdict, such as an unreadable saved failure. */
  readonly onWarning?: ((message: string) => void) | undefined
  /** The words that precede `faultline` in suggested commands, such as `npx`. */
  readonly launcher?: readonly string[] | undefined
  readonly onVerbose?: ((line: string) => void) | undefined
}

/**
 * The storage is global because one call can span two copies of this module: tsx compiles a required Faultline to
 * CommonJS, and its dynamic imports then load ES modules. It is created on first use, because a browser has none.
 */
const shared = globalThis as { [key: symbol]: AsyncLocalStorage<RunEnvironment> | undefined }
const STORAGE = Symbol.for('faultline.environment.1')
let processEnvironment: RunEnvironment = {}
const DEFAULT_WORKERS_MAX = 8

export const currentEnvironment = (): RunEnvironment => shared[STORAGE]?.getStore() ?? processEnvironment

/**
 * Sets the environment of a process that makes a single call. `withEnvironment` would work too, but it relies on
 * async hooks, which slow down every promise.
 */
export function setProcessEnvironment(environment: RunEnvironment): void {
  processEnvironment = environment
}

export function withEnvironment<T>(environment: RunEnvironment, action: () => T): T {
  shared[STORAGE] ??= new AsyncLocalStorage()
  return shared[STORAGE].run(environment, action)
}

/** Milliseconds since the start of the call. */
export const elapsedMs = (): number => performance.now() - (currentEnvironment().startedAt ?? 0)

export const defaultWorkers = (): number =>
  currentEnvironment().inProcess ? 1 : Math.min(availableParallelism(), DEFAULT_WORKERS_MAX, WORKERS_MAX)

export function warn(message: string): void {
  currentEnvironment().onWarning?.(maskWithoutNumbers(message))
}
