/** The words of a state that hold a spread collection: how to decode them, and the reads of them that decision trees fork on. */
import { callUnguarded } from '../../user-code/scope.js'
import { packedField, WIDE } from '../fields.js'
import type { Branching, PackedField } from '../packed-field.js'
import type { WordProjection } from '../projection.js'
import { DecodedValues } from './decoded-values.js'
import type { KeyOrder } from './key-table.js'
import { Listings } from './listings.js'
import { ALL_BITS, type AnyCollection, type Bits, type SlotPlan, Slots } from './slots.js'

export interface SpreadPlan extends SlotPlan {
  /** Whether pure predicates are applied to all known members. Otherwise they make a call read the whole collection. */
  readonly scans: boolean
}

/** What the spread values of one layout share. */
export interface SpreadContext {
  readonly selector: PackedField
  /** See `PureFunctions`. */
  parameterCountOf(text: string): number | undefined
}

export class SpreadWords {
  readonly slots: Slots
  readonly listings = new Listings()
  /** The number of members to which predicates have been applied. */
  scanned = 0
  readonly #fields = new Map<string | number, PackedField>()
  readonly #branchings = new Map<string, Branching>()
  #novelty: { readonly universe: Bits; readonly field: PackedField } | undefined
  readonly #decoded = new DecodedValues()

  constructor(
    readonly plan: SpreadPlan,
    readonly firstWord: number,
    private readonly context: SpreadContext,
  ) {
    this.slots = new Slots(plan)
  }

  get selector(): PackedField {
    return this.context.selector
  }

  bitsIn(state: ArrayLike<number>): number[] {
    const bits = this.slots.none()
    for (let i = 0; i < bits.length; i++) bits[i] = state[this.firstWord + i]!
    return bits
  }

  /** Returns the value in its normal form. */
  decode(bits: Bits): AnyCollection {
    const { slots } = this
    const build = (): AnyCollection => slots.collect(slots.entriesAt(slots.sort(slots.positionsIn(bits), 'content')))
    return this.#decoded.of(bits, build)
  }

  parameterCountOf(predicate: unknown): number | undefined {
    if (typeof predicate !== 'function' || !this.plan.scans || this.slots.isWide) return undefined
    return callUnguarded(() => this.context.parameterCountOf(Function.prototype.toString.call(predicate)))
  }

  /** Equal reads are one object, as all fields are. */
  bitsField(word: number, mask: number): PackedField {
    const at = this.firstWord + word
    return this.#fields.getOrInsertComputed(mask * this.plan.words + word, () =>
      (mask & (mask - 1)) === 0
        ? packedField({ ...this.selector, word: at, shift: 31 - Math.clz32(mask), mask: 1 })
        : this.#projected({ kind: 'bits', word: at, masks: [mask], floor: 0 }),
    )
  }

  summaryField(kind: WordProjection['kind'], masks: Bits, floor: number): PackedField {
    return this.#fields.getOrInsertComputed(`${kind} ${floor} ${masks.join()}`, () => {
      const first = Math.max(
        0,
        masks.findIndex((mask) => mask !== 0),
      )
      const last = masks.findLastIndex((mask) => mask !== 0)
      return this.#projected({ kind, word: this.firstWord + first, masks: masks.slice(first, last + 1), floor })
    })
  }

  noveltyField(): PackedField {
    const { universe } = this.slots
    if (this.#novelty?.universe !== universe) {
      const unknown = universe.map((bits) => ALL_BITS & ~bits)
      this.#novelty = { universe, field: this.summaryField('novelty', unknown, 0) }
    }
    return this.#novelty.field
  }

  branching(masks: Bits, order: KeyOrder): Branching {
    const { slots } = this
    const positionsIn = (state: ArrayLike<number>): number[] =>
      slots.sort(slots.positionsIn(this.bitsIn(state).map((bits, i) => bits & masks[i]!)), order)
    const allPositions = (): number[] => slots.sort(slots.positionsIn(slots.universe), order)
    const { selector, firstWord } = this
    const create = (): Branching => ({ selector, firstWord, masks, order, positionsIn, allPositions })
    return this.#branchings.getOrInsertComputed(`${order} ${masks.join()}`, create)
  }

  #projected(projection: WordProjection): PackedField {
    return packedField({ ...this.selector, word: projection.word, shift: 0, mask: WIDE, projection })
  }
}
