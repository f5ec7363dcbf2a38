/** The positions of a search whose other steps wait, by the number of lines that they have matched. */
import { firstIndexWhere, MinHeap } from '../../kernel/base/index.js'

interface Ranked {
  readonly matched: number
  readonly unlogged: number
}

const hasFewerUnlogged = (a: Ranked, b: Ranked): boolean => a.unlogged < b.unlogged

export class Frontier<LogPosition extends Ranked> {
  /** Most levels never have a second position, and a heap for each would take more memory than the positions do. */
  readonly #levels: (LogPosition | MinHeap<LogPosition> | undefined)[] = []
  readonly #sizes: number[] = []
  /** The levels that are not empty, in ascending order. */
  readonly #open: number[] = []

  get isEmpty(): boolean {
    return this.#open.length === 0
  }

  add(position: LogPosition): void {
    const { matched } = position
    const [level, size = 0] = [this.#levels[matched], this.#sizes[matched]]
    this.#sizes[matched] = size + 1
    if (size === 0) {
      this.#levels[matched] = position
      if ((this.#open.at(-1) ?? -1) < matched) this.#open.push(matched)
      else
        this.#open.splice(
          firstIndexWhere(this.#open.length, (i) => this.#open[i]! > matched),
          0,
          matched,
        )
      return
    }
    const heap = level instanceof MinHeap ? level : new MinHeap<LogPosition>(hasFewerUnlogged)
    if (heap !== level) heap.push(level as LogPosition)
    heap.push(position)
    this.#levels[matched] = heap
  }

  /** Goes back more than n levels in one round out of n + 1. The multiples of the golden ratio spread those rounds evenly. */
  take(round: number): LogPosition {
    const fraction = ((Math.imul(round, 0x9e3779b9) >>> 0) + 1) / 2 ** 32
    const at = Math.max(0, this.#open.length - Math.floor(1 / fraction))
    const matched = this.#open[at]!
    const level = this.#levels[matched]!
    if (--this.#sizes[matched]! === 0) this.#open.splice(at, 1)
    return level instanceof MinHeap ? level.pop()! : level
  }
}
