/** What a checking thread and the supervisor of its adapter agree on. */

/** A byte from the thread, or the end of the stream, stops the adapter. The supervisor then writes an `ExitReport`. */
export const CONTROL_FD = 3
/** The supervisor mixes this into the adapter's output, to wake the thread. JSON text never contains it. */
export const TICK = '\0'
export const TICK_MS = 200

export interface ExitReport {
  /** The code of the system error that prevented the start. */
  readonly startError?: string
  readonly code?: number | null
  readonly signal?: string | null
  /** The end of the standard error. */
  readonly stderr: string
}
