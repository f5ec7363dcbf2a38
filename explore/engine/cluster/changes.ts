/** Registry of functions on word values. The engine refers to them by id and memoises their results. */
import type { RetiredChanges } from '../engine-model.js'
import { ModelMismatch } from '../query-log.js'

type Change = (value: number) => number

export class WordChanges implements RetiredChanges {
  readonly #changes: Change[] = []
  readonly #ids = new Map<string, number>()
  /** By reserved id: the results that were taken from the checkpoint without being computed. */
  readonly #unverified = new Map<number, Map<number, number>>()
  readonly #expected: number[] = []

  /** Registers a change once per `key`, which must identify it uniquely. */
  idOf(key: string, change: Change): number {
    let id = this.#ids.get(key)
    if (id === undefined) {
      id = this.#claimExpected(change) ?? this.#changes.length
      this.#changes[id] = change
      this.#ids.set(key, id)
    }
    return id
  }

  /** Applies a change. Returns `NO_NUMBER` if it is disabled. */
  of(change: number, value: number): number {
    return this.#changes[change]!(value)
  }

  reserve(count: number, stored: (change: number, value: number) => number): void {
    for (let id = this.#changes.length; id < count; id++) {
      const results = new Map<number, number>()
      this.#unverified.set(id, results)
      this.#changes.push((value) => results.set(value, stored(id, value)).get(value)!)
    }
  }

  expect(id: number): void {
    this.#expected.push(id)
  }

  /** The engine has memoised the results of a reserved id, so `change` may take it only if it agrees with them. */
  #claimExpected(change: Change): number | undefined {
    const id = this.#expected.shift()
    if (id === undefined || !this.#unverified.has(id)) return undefined
    for (const [value, result] of this.#unverified.get(id)!)
      if ((change(value) | 0) !== result) throw new ModelMismatch('a step property reads other parts of the state')
    this.#unverified.delete(id)
    return id
  }
}
