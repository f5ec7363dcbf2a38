/** What a user writes for `distributedLock`. The program's side of it runs in the sandbox. */
import type { AnyView } from '../../../kernel/index.js'

/** The argument of the program's export `connect`. */
export interface LockContext {
  /** The name of this process, such as `app1`. */
  readonly self: string
  /** The host names of the servers. */
  readonly hosts: readonly [string, ...string[]]
  /** Call it when the library reports that this process no longer holds the lock. */
  lost(): void
}

/** The result of `connect`, which may be a promise. It may acquire again after a release or a refusal. */
export interface LockClient<Handle = unknown> {
  /** Resolves to a handle. A falsy result or an error means that the lock was not acquired. It may wait for a holder. */
  acquire(): Promise<Handle | false | null | undefined>
  /** An error, or the result `false`, means that the release has failed. */
  release(handle: Handle): unknown
  /** The fencing token of an acquisition. */
  token?(handle: Handle): number | bigint
}

export interface LockSettings {
  readonly limit: number
  readonly leaseMs: number | undefined
  readonly renews: boolean
  readonly hasToken: boolean
}

/** The ticks after which a lease that began by the present one has ended. */
export const ticksPastLease = ({ leaseMs }: LockSettings, { config }: AnyView): number =>
  Math.ceil(leaseMs! / (config as LockConfig).tickMs) + 1

export interface LockConfig {
  /** How often the first process acquires and releases. The others do so once. With 0, all acquire and none releases. */
  readonly releases: 0 | 1 | 2
  readonly brokenConnections: number
  readonly crashes: number
  /** `late`: processes and messages may be late by any time. `punctual`: none is. `paused`: the only process may stall. */
  readonly time: 'still' | 'late' | 'punctual' | 'paused'
  readonly tickMs: number
  /** Whether there is only one process, which leaves few enough states to search. */
  readonly isAlone?: boolean
  /** If given, the processes beyond the limit try to acquire at these times, and not when a client says so. */
  readonly contendsAtMs?: readonly number[]
  /** The number of those processes. Default: 1. */
  readonly contenders?: number
  /** If given, each holder is run ahead by this many ticks, in which its renewals must keep others out. */
  readonly renewalTicks?: number
  /** Whether the other processes acquire during their start. */
  readonly startsHeld?: boolean
}

/** What properties read of a process. */
export interface LockShow {
  /** `holds` lasts from the end of `acquire` until the start of `release`, or until `lost`. */
  status?: 'acquiring' | 'refused' | 'holds' | 'lost' | 'releasing' | 'released' | 'not released'
  /** The time at which the last `acquire` began, in milliseconds from the start. The lease began no earlier. */
  askedAtMs?: number
  /** In decimal. */
  token?: string
  error?: string
}
