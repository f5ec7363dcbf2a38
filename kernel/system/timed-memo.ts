/** The results of handlers that read their clock. An entry stands for one input, and has a result for each reading. */
import { PairTable } from '../base/integers/index.js'

export class TimedMemo {
  readonly #results = new PairTable()
  /** For the readings that do not fit into 32 bits. */
  readonly #distantResults = new Map<string, number>()
  readonly #readings = new Map<number, number>()
  #entries = 0

  addEntry(): number {
    return this.#entries++
  }

  /** Returns the id of the result's first reaction, or -1. */
  get(entry: number, now: number): number {
    return now === (now | 0) ? this.#results.get(entry, now) : (this.#distantResults.get(`${entry} ${now}`) ?? -1)
  }

  set(entry: number, now: number, first: number): void {
    if (now === (now | 0)) this.#results.set(entry, now, first)
    else this.#distantResults.set(`${entry} ${now}`, first)
    this.#readings.set(first, now)
  }

  /** A reading of the node's clock at which its handler gives the reactions that begin at `first`. */
  readingOf(first: number): number {
    return this.#readings.get(first) ?? 0
  }
}
