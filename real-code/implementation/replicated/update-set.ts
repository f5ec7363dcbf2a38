/**
 * The updates that have reached a replica. A library may hold back an update until those before it arrive, and may leave it
 * out of a saved state meanwhile. So its value is determined only by a set that is closed under dependencies.
 */

/** The updates that a message carries. An id such as `2.1` names the first update of the second replica. */
export type Carried = {
  readonly ids: readonly string[]
  /** Those that its author had before. */
  readonly after: readonly string[]
  /** Those that a saved state may or may not contain. */
  readonly perhaps: readonly string[]
}

export class UpdateSet {
  /** Updates that have arrived with all their dependencies. */
  private readonly complete = new Set<string>()
  private readonly early: Carried[] = []
  /** Updates that may have had an effect, but are not complete. */
  private readonly doubtful = new Set<string>()

  get isEmpty(): boolean {
    return this.complete.size + this.doubtful.size === 0
  }

  hasAll(ids: readonly string[]): boolean {
    return ids.every((id) => this.complete.has(id))
  }

  add(carried: Carried): void {
    for (const id of [...carried.ids, ...carried.perhaps]) if (!this.complete.has(id)) this.doubtful.add(id)
    this.early.push(carried)
    const findReady = () => this.early.findIndex(({ after }) => this.hasAll(after))
    for (let index = findReady(); index >= 0; index = findReady())
      for (const id of this.early.splice(index, 1)[0]!.ids) {
        this.complete.add(id)
        this.doubtful.delete(id)
      }
  }

  /** Records an update of the replica itself. */
  addOwn(id: string): Carried {
    const carried = { ids: [id], after: [...this.complete, ...this.doubtful].sort(), perhaps: [] }
    this.add(carried)
    return carried
  }

  /** What a saved state of the replica carries. */
  saved(): Carried {
    return { ids: [...this.complete].sort(), after: [], perhaps: [...this.doubtful].sort() }
  }
}
