/**
 * Stores a Set or a Map in consecutive words, with one slot for each member or key. An empty slot means that it is absent.
 *
 * A Set's slot is one bit. A Map's slot has one bit for each value, so that every entry is a bit too, or else is a whole word
 * with the id of the value. A slot is taken for good, and what once had no room never gets any, so a value has one encoding.
 */
import { type Collection, Map as ImmutableMap, Set as ImmutableSet, isMap, isOrdered, isSet } from 'immutable'
import { findFlaw } from '../../value/flaw.js'
import { ValueInterner } from '../../value/interner.js'
import { type KeyOrder, SlotKeys } from './key-table.js'

/** More bits would not be small integers in JavaScript, and the engine's tables reserve the word in which all are set. */
export const BITS_PER_WORD = 30
export const ALL_BITS = (1 << BITS_PER_WORD) - 1

/** A shorter list is not worth the place of a longer one. */
const CACHED_LIST_MIN = 3

/** Checkpoints store these fields by name. */
export interface SlotPlan {
  readonly kind: 'set' | 'map'
  readonly words: number
  /** Bits per slot. It divides `BITS_PER_WORD`. */
  readonly width: number
}

/** One number for each word. */
export type Bits = readonly number[]
/** A Set's entries have the member as key and as value. */
export type SlotEntry = readonly [key: unknown, value: unknown]
export type AnyCollection = Collection<unknown, unknown>

export class Slots {
  readonly values = new ValueInterner()
  readonly keys: SlotKeys
  /** Whether a slot is a whole word. */
  readonly isWide: boolean
  readonly all: Bits
  /** The bits of the entries that are known so far. It is replaced when it grows. */
  universe: Bits
  /** Counts the changes of `universe`. */
  growth = 0
  /** What there has been too little room for. */
  readonly lacks = { keys: false, values: false }
  #lastList: { readonly bits: Bits; readonly order: KeyOrder; readonly entries: readonly SlotEntry[] } | undefined
  readonly #perWord: number
  readonly #slotMask: number

  constructor(readonly plan: SlotPlan) {
    this.#perWord = BITS_PER_WORD / plan.width
    this.#slotMask = (1 << plan.width) - 1
    this.isWide = this.#perWord === 1
    this.keys = new SlotKeys(this.values.parts, plan.words * this.#perWord)
    this.all = this.none().fill(ALL_BITS)
    this.universe = this.none()
  }

  none(): number[] {
    const bits: number[] = []
    for (let word = 0; word < this.plan.words; word++) bits.push(0)
    return bits
  }

  wordOf(slot: number): number {
    return (slot / this.#perWord) | 0
  }

  maskOf(slot: number): number {
    return this.#slotMask << ((slot % this.#perWord) * this.plan.width)
  }

  /** An entry's position is that of its bit, counted over all words. In a wide slot, the id of the value is added to it. */
  positionsIn(bits: Bits): number[] {
    const positions: number[] = []
    for (let word = 0; word < bits.length; word++)
      if (this.isWide) {
        if (bits[word] !== 0) positions.push(word + bits[word]! * bits.length)
      } else
        for (let rest = bits[word]!; rest !== 0; rest &= rest - 1)
          positions.push(word * BITS_PER_WORD + 31 - Math.clz32(rest & -rest))
    return positions
  }

  slotAt(position: number): number {
    return this.isWide ? position % this.plan.words : (position / this.plan.width) | 0
  }

  keyAt(position: number): unknown {
    return this.keys.keys[this.slotAt(position)]
  }

  valueAt(position: number): unknown {
    const { kind, width, words } = this.plan
    if (kind === 'set') return this.keys.keys[position]
    return this.values.valueOf(this.isWide ? Math.floor(position / words) - 1 : position % width)
  }

  /** Returns the value of a slot whose word has these bits, of which some must be set. */
  valueIn(slot: number, bits: number): unknown {
    if (this.isWide) return this.values.valueOf(bits - 1)
    return this.valueAt(this.wordOf(slot) * BITS_PER_WORD + 31 - Math.clz32(bits))
  }

  /** Sorts the positions in place. */
  sort(positions: number[], order: KeyOrder): number[] {
    const ranks = this.keys.ranksIn(order)
    return positions.sort((a, b) => ranks[this.slotAt(a)]! - ranks[this.slotAt(b)]!)
  }

  /** Returns `undefined` if the order is by hash, and two of the keys have the same. */
  list(bits: Bits, order: KeyOrder): readonly SlotEntry[] | undefined {
    // The actions of one state often list the same large collection.
    const last = this.#lastList
    if (last?.order === order && last.bits.every((word, i) => word === bits[i])) return last.entries
    const positions = this.sort(this.positionsIn(bits), order)
    const hashAt = (i: number): number => this.keys.hashes[this.slotAt(positions[i]!)]!
    if (order === 'hash') for (let i = 1; i < positions.length; i++) if (hashAt(i) === hashAt(i - 1)) return undefined
    const entries = this.entriesAt(positions)
    if (entries.length > CACHED_LIST_MIN) this.#lastList = { bits, order, entries }
    return entries
  }

  /** Returns the position of an entry, or -1 if it does not fit. Call it with the guards off. */
  intern(key: unknown, value: unknown): number {
    const { keys, values, plan } = this
    const [keyCount, valueCount] = [keys.keys.length, values.size]
    const slot = keys.intern(key)
    this.lacks.keys ||= slot < 0 && keyCount === keys.capacity
    const id = plan.kind === 'set' || slot < 0 ? 0 : this.#idOf(value)
    const hasRoom = this.isWide || id < plan.width
    this.lacks.values ||= !hasRoom
    if (keys.keys.length > keyCount || (values.size > valueCount && !this.isWide && hasRoom)) this.#grow()
    if (slot < 0 || id < 0 || !hasRoom) return -1
    return this.isWide ? slot + (id + 1) * plan.words : slot * plan.width + id
  }

  /** Sets the bits of an entry, whose slot must be empty. */
  put(bits: number[], position: number): void {
    const { words } = this.plan
    if (this.isWide) bits[position % words] = Math.floor(position / words)
    else bits[(position / BITS_PER_WORD) | 0]! |= 1 << (position % BITS_PER_WORD)
  }

  /** Returns `undefined` for an empty collection, and for a value that does not fit. Call it with the guards off. */
  encode(value: unknown): number[] | undefined {
    const isOfKind = this.plan.kind === 'set' ? isSet(value) : isMap(value)
    if (!isOfKind || isOrdered(value) || (value as AnyCollection).isEmpty()) return undefined
    const bits = this.none()
    const fits = (value as AnyCollection).every((part, key) => {
      const position = this.intern(key, part)
      if (position >= 0) this.put(bits, position)
      return position >= 0
    })
    return fits ? bits : undefined
  }

  /** Builds a collection by inserting the entries in this order. */
  collect(entries: readonly SlotEntry[]): AnyCollection {
    return this.plan.kind === 'set' ? ImmutableSet(entries.map(([key]) => key)) : ImmutableMap(entries)
  }

  entriesAt(positions: readonly number[]): SlotEntry[] {
    return positions.map((position) => [this.keyAt(position), this.valueAt(position)])
  }

  #idOf(value: unknown): number {
    const { values } = this
    return findFlaw(value, '', false, values.parts.isKept) === undefined ? values.idOf(value, () => {}) : -1
  }

  #grow(): void {
    const { kind, width } = this.plan
    const known = kind === 'set' || this.isWide ? this.#slotMask : (1 << Math.min(width, this.values.size)) - 1
    const universe = this.none()
    for (let slot = 0; slot < this.keys.keys.length; slot++)
      universe[this.wordOf(slot)]! |= known << ((slot % this.#perWord) * width)
    this.universe = universe
    this.growth++
  }
}
