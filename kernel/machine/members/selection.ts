/**
 * What a stand-in holds: some entries of a state's collection, and some that the call has added. It is never empty.
 *
 * Its operations read as few bits as they can. One that returns `undefined` leaves the question to Immutable.
 */
import { type Map as ImmutableMap, type Set as ImmutableSet, is } from 'immutable'
import { watchPredicate } from '../../guards/slips/index.js'
import type { Callee } from '../../user-code/location.js'
import { IRREGULAR_KEY } from './key-table.js'
import type { SlotReader } from './slot-reader.js'
import { type AnyCollection, BITS_PER_WORD, type Bits, type SlotEntry } from './slots.js'
import { speculate } from './speculation.js'

export const NO_SUCH_KEY = Symbol('absent')

/** A predicate of the user, and how a method applies it. */
export interface Test {
  readonly predicate: unknown
  /** The method that the user called. */
  readonly method: Callee
  /** The entries are selected for which the predicate gives this answer. */
  readonly wanted: boolean
  /** The third argument. Without it, the predicate receives only the key, and must not take more. */
  readonly collection?: object
}

/** Entries that may be none. */
interface Subset {
  readonly masks: Bits
  readonly added: readonly SlotEntry[]
}

export class Selection implements Subset {
  #real: AnyCollection | undefined
  #entries: readonly SlotEntry[] | undefined

  constructor(
    readonly reader: SlotReader,
    /** The entries of the state that it keeps, if the state has them. */
    readonly masks: Bits,
    /** Their slots are not under the masks. */
    readonly added: readonly SlotEntry[],
    /** Repeats on a real collection the operations that made it. */
    private readonly derive: () => AnyCollection,
    /** An edit changes the order of a small collection, in a way that only `derive` can tell. */
    readonly origin: 'state' | 'filter' | 'edit',
  ) {}

  static of(reader: SlotReader): Selection {
    return new Selection(reader, reader.slots.all, [], () => reader.whole(), 'state')
  }

  get size(): number {
    return this.reader.slots.isWide ? this.entries().length : this.reader.count(this.masks) + this.added.length
  }

  /** The collection that the model would have computed from the real value. */
  real(): AnyCollection {
    if (this.#real !== undefined) return this.#real
    const listed = this.origin === 'filter' ? this.reader.list(this.masks) : undefined
    this.#real = listed === undefined ? this.derive() : this.reader.slots.collect(listed)
    return this.#real
  }

  /** In the order of `real()`, which is slower to build. */
  entries(): readonly SlotEntry[] {
    this.#entries ??= this.listInOrderOfState() ?? [...this.real().entries()]
    return this.#entries
  }

  /** Returns `undefined` unless its entries are certain to have the order that they have in the state. */
  listInOrderOfState(): readonly SlotEntry[] | undefined {
    return this.origin === 'edit' ? undefined : this.reader.list(this.masks)
  }

  /** Returns `{ value }`, which is `NO_SUCH_KEY` if there is no such key. */
  get(key: unknown): { readonly value: unknown } | undefined {
    const slot = this.reader.slotOf(key)
    return slot === IRREGULAR_KEY ? undefined : { value: this.#valueOf(key, slot) }
  }

  /** Like Immutable, it returns the same collection exactly if the identical value is there already. */
  set(key: unknown, value: unknown): Selection | undefined {
    const { slots } = this.reader
    const slot = this.reader.slotOf(key)
    if (slot === IRREGULAR_KEY) return undefined
    const isSet = slots.plan.kind === 'set'
    const mayBeThere = !isSet || slots.keys.keys[slot] === value || this.added.some(([, other]) => other === value)
    if (mayBeThere && this.#valueOf(key, slot) === value) return this
    const { masks, added } = this.#without(key, slot)
    const derive = (): AnyCollection =>
      isSet
        ? (this.real() as ImmutableSet<unknown>).add(key)
        : (this.real() as ImmutableMap<unknown, unknown>).set(key, value)
    return new Selection(this.reader, masks, [...added, [key, value]], derive, 'edit')
  }

  /** Returns `null` if nothing is left. */
  delete(key: unknown): Selection | null | undefined {
    const slot = this.reader.slotOf(key)
    if (slot === IRREGULAR_KEY) return undefined
    if (this.#valueOf(key, slot) === NO_SUCH_KEY) return this
    return this.#unlessEmpty(this.#without(key, slot), () => (this.real() as ImmutableSet<unknown>).delete(key), 'edit')
  }

  /** The same entries, in the order that `derive` gives them. */
  derivedBy(derive: () => AnyCollection): Selection {
    return new Selection(this.reader, this.masks, this.added, derive, 'edit')
  }

  /** Returns `null` if no entry passes. */
  filter(test: Test): Selection | null | undefined {
    const passed = this.#scan(test)
    if (passed === undefined) return undefined
    const derive = (): AnyCollection => this.real().filter((_, key) => result!.get(key)!.value !== NO_SUCH_KEY)
    const result = this.#unlessEmpty(passed, derive, this.origin === 'edit' ? 'edit' : 'filter')
    return result
  }

  /** The options of an action's first choice, if the search takes them one at a time. */
  branch(): SlotEntry[] | undefined {
    return this.origin === 'edit' ? undefined : this.reader.branch(this.masks)
  }

  /** Applies a pure predicate to every known entry, present or not, so that the caller needs only the bits of those that pass. */
  #scan({ predicate, method, wanted, collection }: Test): Subset | undefined {
    const { reader } = this
    const { slots, spread } = reader
    const parameters = spread.parameterCountOf(predicate)
    reader.hasDoubt = parameters === undefined && spread.plan.scans && !slots.isWide
    if (parameters === undefined || (collection === undefined && parameters > 1)) return undefined
    const positions = reader.candidates(this.masks)
    spread.scanned += positions.length
    const passed = speculate((expectsBoolean) => {
      const watched = watchPredicate(predicate as Callee, method) as (...args: unknown[]) => unknown
      const passes = (key: unknown, value: unknown): boolean => {
        const answer = collection === undefined ? watched(key) : watched(value, key, collection)
        if (expectsBoolean && typeof answer !== 'boolean') throw new TypeError('the guards must examine this answer')
        return Boolean(answer) === wanted
      }
      const masks = slots.none()
      for (const position of positions)
        if (passes(slots.keyAt(position), slots.valueAt(position)))
          masks[(position / BITS_PER_WORD) | 0]! |= 1 << (position % BITS_PER_WORD)
      return { masks, added: this.added.filter(([key, value]) => passes(key, value)) }
    })
    reader.hasDoubt = passed === undefined
    return passed
  }

  #valueOf(key: unknown, slot: number): unknown {
    for (const [other, value] of this.added) if (is(other, key)) return value
    if (slot < 0) return NO_SUCH_KEY
    const { slots } = this.reader
    const word = slots.wordOf(slot)
    const bits = this.reader.read(word, slots.maskOf(slot) & this.masks[word]!)
    return bits === 0 ? NO_SUCH_KEY : slots.valueIn(slot, bits)
  }

  #without(key: unknown, slot: number): Subset {
    const { slots } = this.reader
    const word = slots.wordOf(slot)
    return {
      masks: slot < 0 ? this.masks : this.masks.with(word, this.masks[word]! & ~slots.maskOf(slot)),
      added: this.added.filter(([other]) => !is(other, key)),
    }
  }

  #unlessEmpty({ masks, added }: Subset, derive: () => AnyCollection, origin: 'filter' | 'edit'): Selection | null {
    const isEmpty = added.length === 0 && !this.reader.exceeds(masks, 0)
    return isEmpty ? null : new Selection(this.reader, masks, added, derive, origin)
  }
}
