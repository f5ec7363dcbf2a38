/** Counts how often the engine has had to call each function of a machine, and samples what those calls read. */
import type { PackedField } from '../../kernel/machine-adapter/internal.js'

/** It is a prime, so that the samples do not follow a cycle of an action's instances. */
const SAMPLE_INTERVAL = 61

export class Misses {
  count = 0
  /** The fields that the sampled calls read. */
  readonly read = new Set<PackedField>()

  note(read: readonly PackedField[]): void {
    if (++this.count % SAMPLE_INTERVAL === 0) for (const field of read) if (!field.projection) this.read.add(field)
  }
}

export class MissTally {
  /** By the name of the action, for all of its instances. */
  readonly actions = new Map<string, Misses>()
  /** By the words that name the function in errors: `constraint`, or `property 'name'`. */
  readonly predicates = new Map<string, Misses>()
  /** The calls of all functions. */
  count = 0
  /** By word, the calls that have read it whole. They are not sampled, because the order of the calls depends on the threads. */
  readonly #reads: Float64Array

  constructor(words: number) {
    this.#reads = new Float64Array(words)
  }

  note(misses: Misses, read: readonly PackedField[]): void {
    this.count++
    misses.note(read)
    for (const { word, mask, projection } of read) if (mask < 0 && !projection) this.#reads[word]!++
  }

  /** The share of the calls that have read a field without a domain. */
  readShareOf({ word }: PackedField): number {
    return this.#reads[word]! / Math.max(1, this.count)
  }
}
