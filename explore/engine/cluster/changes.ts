/** Changes of the value of a word. Each has a number, by which the engine asks what it makes of a value. */
export class WordChanges {
  readonly #changes: ((value: number) => number)[] = []
  readonly #ids = new Map<string, number>()

  /** `what` tells the change from all others. */
  idOf(what: string, change: (value: number) => number): number {
    let id = this.#ids.get(what)
    if (id === undefined) {
      id = this.#changes.push(change) - 1
      this.#ids.set(what, id)
    }
    return id
  }

  /** What a change makes of a value; `NO_NUMBER` where it cannot happen. */
  of(change: number, value: number): number {
    return this.#changes[change]!(value)
  }
}
