/** Clause arena: a flat array of headers and literals. The first two literals of a clause are watched. */
import { Int32Vector } from '../../../kernel/base/integers/index.js'
import { negate } from './literals.js'

/** Header words: size, proof step, and literal block distance (LBD; 0 for input clauses). */
const HEADER = 3
export const NO_CLAUSE = -1

export class Clauses {
  readonly #cells = new Int32Vector(1024)
  /** Watch lists: the (clause, blocker) pairs to visit when a literal becomes true. */
  readonly watchers: number[][] = []
  readonly learned: number[] = []

  get cells(): Int32Array {
    return this.#cells.values
  }

  /** @param lbd number of decision levels in a learned clause; 0 for an input clause */
  add(literals: readonly number[], number: number, lbd: number): number {
    const cells = this.#cells
    const clause = cells.length
    cells.push(literals.length)
    cells.push(number)
    cells.push(lbd)
    for (const literal of literals) cells.push(literal)
    if (literals.length > 1) this.#watch(clause)
    if (lbd > 0) this.learned.push(clause)
    return clause
  }

  begin(clause: number): number {
    return clause + HEADER
  }

  end(clause: number): number {
    return clause + HEADER + this.cells[clause]!
  }

  numberOf(clause: number): number {
    return this.cells[clause + 1]!
  }

  #watch(clause: number): void {
    const [first, second] = [this.cells[clause + HEADER]!, this.cells[clause + HEADER + 1]!]
    this.watchers[negate(first)]!.push(clause, second)
    this.watchers[negate(second)]!.push(clause, first)
  }

  /**
   * Deletes half of the removable learned clauses, highest LBD and then oldest first, and compacts the arena.
   * @param moved receives the old and new offset of each surviving clause
   */
  forget(isLocked: (clause: number) => boolean, moved: (from: number, to: number) => void): void {
    const cells = this.cells
    const lbd = (clause: number) => cells[clause + 2]!
    const removable = this.learned.filter((clause) => lbd(clause) > 2 && cells[clause]! > 2 && !isLocked(clause))
    removable.sort((a, b) => lbd(b) - lbd(a) || a - b)
    const deleted = new Set(removable.slice(0, removable.length >> 1))
    for (const list of this.watchers) list.length = 0
    this.learned.length = 0
    const end = this.#cells.length
    let to = 0
    for (let from = 0; from < end;) {
      const size = cells[from]! + HEADER
      if (!deleted.has(from)) {
        cells.copyWithin(to, from, from + size)
        moved(from, to)
        if (cells[to + 2]! > 0) this.learned.push(to)
        if (cells[to]! > 1) this.#watch(to)
        to += size
      }
      from += size
    }
    this.#cells.length = to
  }
}
