/** A cache by text that is emptied when it is full. The size of an entry is taken to grow with the length of its key. */

const CAPACITY = 4_000_000
/** The fixed cost of an entry, in characters. */
const ENTRY_COST = 200

export class TextCache<T> {
  private readonly entries = new Map<string, T>()
  private cost = 0

  get(text: string): T | undefined {
    return this.entries.get(text)
  }

  /** Returns `value`. */
  set(text: string, value: T): T {
    if (this.cost > CAPACITY) {
      this.entries.clear()
      this.cost = 0
    }
    this.cost += text.length + ENTRY_COST
    this.entries.set(text, value)
    return value
  }
}
