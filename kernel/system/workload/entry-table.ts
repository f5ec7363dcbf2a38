/** The entries of all clients, by index. A handler completes an operation by its id, which the options of an entry share. */
import type { Completion } from '../completions.js'
import type { ClientWorkload, WorkloadEntry, WorkloadOperation } from './entries.js'

export class EntryTable {
  readonly indices: ReadonlyMap<string, number>
  readonly #entries: readonly WorkloadEntry[]
  /** The options that each completion has ended, by its id. */
  readonly #answered = new Map<number, Set<WorkloadOperation>>()

  constructor({ clients }: ClientWorkload) {
    this.#entries = clients.flat()
    this.indices = new Map(this.#entries.map(({ id }, index) => [id as string, index]))
  }

  at(index: number): WorkloadEntry {
    return this.#entries[index]!
  }

  noteAnswer(completion: number, operation: WorkloadOperation): void {
    this.#answered.getOrInsertComputed(completion, () => new Set()).add(operation)
  }

  /** The operations that a completion stands for. Of several options, these are the ones that it has ended so far. */
  operationsAnsweredBy({ id, entry }: Completion): Iterable<WorkloadOperation> {
    const { options } = this.at(entry)
    return options.length === 1 ? options : (this.#answered.get(id) ?? [])
  }
}
