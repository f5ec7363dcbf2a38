/**
 * Properties under other names: where states that differ in names alone count as one, no property may tell them apart.
 * A reduced search compares one twin of every state that it looks at; the debug mode several.
 */
import { ModelError } from '../../../kernel/index.js'

/** One way to exchange names, and what it makes of a state. */
export interface NameExchange {
  /** `a → b, b → a` */
  readonly names: string
  apply(words: readonly number[], into: Int32Array, length: number): void
}

/** What properties say of the states of a model. */
export interface Verdicts<Property> {
  /** The name of the model. */
  readonly name: string
  of(property: Property, state: readonly number[]): boolean | string
  /** How an error speaks of a state. */
  textOf(state: readonly number[]): string
}

export class TwinVerdicts<Property extends { readonly name: string } = { readonly name: string }> {
  #words = new Int32Array(128)
  #twin: number[] = []
  /** Verdicts that were compared. */
  compared = 0

  constructor(
    readonly verdicts: Verdicts<Property>,
    readonly properties: readonly Property[],
  ) {}

  /** Throws `ModelError` where a property says something else of the state under other names. */
  compare(state: readonly number[], renaming: NameExchange): void {
    const { verdicts } = this
    const twin = this.#renamed(state, renaming)
    for (const property of this.properties) {
      this.compared++
      const verdict = verdicts.of(property, state)
      if (verdict === verdicts.of(property, twin)) continue
      throw new ModelError(
        `${verdicts.name}: property '${property.name}'`,
        `expected a property that is symmetric, as the model is declared: in ${verdicts.textOf(state)} it is ${verdict}, and with ${renaming.names} it is not; search without symmetry`,
      )
    }
  }

  #renamed(state: readonly number[], renaming: NameExchange): readonly number[] {
    const { length } = state
    if (length > this.#words.length) this.#words = new Int32Array(2 * length)
    renaming.apply(state, this.#words, length)
    for (let i = 0; i < length; i++) this.#twin[i] = this.#words[i]!
    this.#twin.length = length
    return this.#twin
  }
}
