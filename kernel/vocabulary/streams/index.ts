/**
 * Streams of random values for real code. A system fixes one stream, so that its steps are repeatable. Stream 0 is the
 * usual one, and a trace that names no stream was recorded on it.
 */

/** The key under which a node's context holds its system's stream, unless that is 0. */
export const CONTEXT_STREAM = Symbol.for('faultline.context.stream')

export const streamOf = (context: object): number | undefined =>
  (context as { readonly [CONTEXT_STREAM]?: number })[CONTEXT_STREAM]

/** What real code has been seen to do, as facts of a system's diagnostics. */
export const PROGRAM_FACTS = {
  draws: 'draws random values',
  /** A process behind an adapter got a seed. Whether it draws from that cannot be seen. */
  mayDraw: 'may draw random values',
  readsStillClock: 'reads a clock that stands still',
} as const
