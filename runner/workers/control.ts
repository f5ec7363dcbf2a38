/** The messages to a worker thread that are not jobs. */

export type ControlMessage =
  /** Saves the thread's bytecode, and ends it. */
  | { readonly type: 'exit' }
  /** Makes the thread forget its models, once its job has ended. It replies with a `ResetReply`. */
  | { readonly type: 'reset' }
  /** Hands the thread to another pool. */
  | { readonly type: 'adopt'; readonly finishEarly: Int32Array }

export interface ResetReply {
  /** Why the thread must be replaced, or null if it may check another model. */
  readonly obstacle: string | null
}

/** The key of the environment data by which a new thread learns that it may be reset. */
export const MAY_BE_RESET = 'faultline.mayBeReset'
