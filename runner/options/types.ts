/** Option types that several functions of `faultline/api` share. */
import type { Bounds, Faults } from '../../kernel/index.js'
import type { MachineSuite, Suite } from '../../properties/kinds/index.js'

/** Resolves a global class without naming its type, so that the declarations compile without Node's or the DOM's types. */
type GlobalInstance<Name extends string> = typeof globalThis extends Record<Name, { prototype: infer T }> ? T : never

/** A `URL` with the `file:` protocol. */
export type FileUrl = GlobalInstance<'URL'>

/** A path, or a `URL` with the `file:` protocol. */
export type PathOrUrl = string | FileUrl

export type StopSignal = GlobalInstance<'AbortSignal'>

/**
 * A suite object, or a target as on the command line: `'raft'`, `'two-phase-commit/impatient-participant'`,
 * `'model.ts'`, `'model.ts/mySuite'`. Objects run in the calling thread; names and files run in worker threads.
 */
export type SuiteOrName = Suite | MachineSuite | string | FileUrl

/** Fault budgets by name, such as `{ crash: 1, loss: 0 }`. `null` or `Infinity` removes a limit. */
export type FaultLimits = { readonly [Name in keyof Faults | keyof Bounds]?: number | null }

/** Milliseconds, or a duration such as `'30s'`. */
export type Duration = number | `${number}${'ms' | 's' | 'm' | 'h'}`

/** Bytes, or a size such as `'512m'` or `'2g'`. At least 16 MB. */
export type MemoryLimit = number | `${number}${'k' | 'm' | 'g'}`

/** The argument of `onProgress`. Counters never decrease within a call. */
export interface RunProgress {
  /** Finished units of work: targets, histories, promises, or checks of claims. */
  readonly done: number
  /** All units of work; 1 for `exhaust`, `replay` and `shrink`. */
  readonly total: number
  /** Random runs so far (`check`). */
  readonly runs?: number
  /** Steps of all random runs so far (`check`). */
  readonly steps?: number
  /** Steps of guided search so far (`check`). Absent until it starts. */
  readonly guidedSteps?: number
  /** Coverage cells that guided search has reached, summed over the targets (`check`). */
  readonly cells?: number
  /** Distinct states found so far (`exhaust`). */
  readonly states?: number
}

/** Options of every function. */
export interface CallOptions {
  /**
   * Stops the call early, like Ctrl-C. The promise still resolves: violations found so far are reported, and unfinished
   * work is `unknown`, with `interrupted` in its reason.
   */
  readonly signal?: StopSignal | undefined
  /** Called as work proceeds. If it throws, the call stops and rejects with that error. */
  readonly onProgress?: ((progress: RunProgress) => void) | undefined
  /** Receives problems that do not affect the verdict, such as an unreadable saved failure. */
  readonly onWarning?: ((message: string) => void) | undefined
}

/** Makes `check` or `history` do a part of the work, and return a partial result for `merge`. */
export interface ShardOptions {
  /** The index, from 1, and the number of shards, such as `'3/8'`. */
  readonly shard: string
}
