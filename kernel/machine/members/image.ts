/**
 * The result of `map` on a spread Set (TLA+: `{ f(m) : m \in S }`). The state has a value of the image exactly if it has one of the
 * members that are mapped to it, so `has` and `size` need not list the members. The order of the image depends on all of them.
 */
import { Set as ImmutableSet } from 'immutable'
import { callUnguarded } from '../../user-code/scope.js'
import type { Selection } from './selection.js'
import type { AnyCollection, Bits } from './slots.js'
import { speculate } from './speculation.js'

/** Immutable compares these as `===` does, and the guards have nothing to say about them as members. */
const isPlain = (value: unknown): boolean =>
  typeof value === 'string' || typeof value === 'boolean' || (Number.isFinite(value) && !Object.is(value, -0))

export class SetImage {
  #real: AnyCollection | undefined

  private constructor(
    private readonly source: Selection,
    /** By slot. The function is not called again, because a variable that it reads may have been assigned since. */
    private readonly values: readonly unknown[],
    /** The members that are mapped to each value. */
    private readonly preimages: ReadonlyMap<unknown, Bits>,
  ) {}

  /**
   * Applies a pure function to every known member, present or not. Returns `undefined` unless all values are plain and differ from
   * their members: Immutable returns the Set itself if no member changes.
   */
  static of(source: Selection, change: unknown, collection: object): SetImage | undefined {
    const { reader, masks, origin } = source
    const { slots, spread } = reader
    if (origin === 'edit' || spread.parameterCountOf(change) === undefined) return undefined
    const positions = reader.candidates(masks)
    spread.scanned += positions.length
    return speculate(() => {
      const values: unknown[] = []
      const preimages = new Map<unknown, number[]>()
      for (const position of positions) {
        const member = slots.keyAt(position)
        const value = (change as (...args: unknown[]) => unknown)(member, member, collection)
        if (value === member || !isPlain(value)) return undefined
        values[position] = value
        const preimage = preimages.getOrInsertComputed(value, () => slots.none())
        slots.put(preimage, position)
      }
      return new SetImage(source, values, preimages)
    })
  }

  get size(): number {
    let size = 0
    for (const preimage of this.preimages.values()) if (this.source.reader.exceeds(preimage, 0)) size++
    return size
  }

  has(value: unknown): boolean {
    if (!isPlain(value)) return this.real().has(value)
    const preimage = this.preimages.get(value)
    return preimage !== undefined && this.source.reader.exceeds(preimage, 0)
  }

  /** The Set that the model would have computed from the real value. */
  real(): AnyCollection {
    const { source, values } = this
    const valueOf = (member: unknown): unknown => values[callUnguarded(() => source.reader.slots.keys.find(member))]
    this.#real ??= ImmutableSet(source.entries().map(([member]) => valueOf(member)))
    return this.#real
  }
}
