/**
 * A search of a machine starts over when it has found a faster way to store its states (see `kernel/machine/members/`). That
 * does not change its result. The calls of the model between two reviews double, so little is lost by starting over.
 */
import type { Encoding } from '../../../kernel/machine/members/index.js'

export interface EncodingOptions {
  readonly encoding: Encoding
  /** The calls of the model before the first review. With `Infinity`, the encoding is final. */
  readonly reviewAfter: number
}

export const FIRST_ENCODING: EncodingOptions = { encoding: {}, reviewAfter: 500 }

/** A call takes about as long as this many states that need none. */
const STATES_PER_CALL = 20

/** Unwinds a search that should start over. */
export class BetterEncoding extends Error {
  constructor(readonly encoding: Encoding) {
    super('the states have a better encoding')
  }
}

export class EncodingReviews {
  /** The calls that restoring a checkpoint took. */
  #callsAtStart: number | undefined

  constructor(private interval: number) {}

  isDue(calls: number, states: number): boolean {
    this.#callsAtStart ??= calls
    const made = calls - this.#callsAtStart
    if (made < this.interval || STATES_PER_CALL * made < states) return false
    this.interval = 2 * made
    return true
  }
}
