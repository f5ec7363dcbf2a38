/**
 * A state holds the true time in one 32-bit word, as every table of a search assumes. That is too little for a month in milliseconds.
 * So an early time is its own word, and a later one is interned. Within one system, equal times have equal words.
 */

/** The words above this one stand for interned times. */
const LAST_PLAIN_TIME = 2 ** 30

export class TimeWords {
  readonly #words = new Map<number, number>()
  readonly #times: number[] = []

  wordOf(time: number): number {
    if (time <= LAST_PLAIN_TIME) return time
    if (!this.#words.has(time)) this.#words.set(time, LAST_PLAIN_TIME + this.#times.push(time))
    return this.#words.get(time)!
  }

  timeOf(word: number): number {
    return word <= LAST_PLAIN_TIME ? word : this.#times[word - LAST_PLAIN_TIME - 1]!
  }
}
