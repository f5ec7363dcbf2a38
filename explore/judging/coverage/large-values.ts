/**
 * Measures the work that large collections add to steps. A new collection is hashed, normalised and read in time linear in its size,
 * whereas a step to a known value is mostly answered from a cache. Equal values are identical once they are interned, so the count
 * depends only on the steps that it is given, and never on what their system has cached.
 */
import { isCollection, isKeyed, isRecord } from 'immutable'
import type { System } from '../../../kernel/index.js'
import { fieldsOf, type Gettable } from '../../../kernel/value/index.js'

/** Budgets of runs and steps allow for a new collection of this size at every step. */
const SMALL_SIZE_MAX = 32

/** This many elements take about as long as the rest of a step that calls the model. */
export const ELEMENTS_PER_STEP = 16

export class LargeValues {
  /** The total size of the distinct large collections so far. */
  elements = 0
  readonly #seen = new Set<object>()

  constructor(private readonly system: System) {}

  addReaction(id: number): void {
    const { native, locals, reactions, cluster } = this.system
    // The budgets of real code are scaled to the cost of its steps.
    if (cluster.protocol.definition.runtime !== undefined) return
    if (native === undefined && locals.parts.sizeMax <= SMALL_SIZE_MAX) return
    const { before, after } = reactions.reaction(id)
    for (const value of native?.changedValues(before, after) ?? [locals.stateOf(after)]) this.#add(value)
  }

  #add(value: unknown): void {
    if (typeof value !== 'object' || value === null || this.#seen.has(value)) return
    this.#seen.add(value)
    if (isRecord(value)) for (const field of fieldsOf(value)) this.#add((value as unknown as Gettable).get(field))
    if (!isCollection(value)) return
    const hasKeys = isKeyed(value)
    const size = value.forEach((part, key) => {
      this.#add(part)
      if (hasKeys) this.#add(key)
    })
    if (size > SMALL_SIZE_MAX) this.elements += size
  }
}
