/**
 * Answers the questions that one call asks about a spread collection, and records the narrowest reads that determine the answers.
 *
 * Which reads it records depends only on the questions, on the earlier answers, and on the known members. Whenever those matter,
 * it first records that the state has no others, so a path of a decision tree stays true when more members become known.
 */
import { callUnguarded, guardState } from '../../user-code/scope.js'
import { INSERTION_ORDER_MAX } from '../../value/normalise.js'
import { isSame } from '../../value/same.js'
import type { PackedField, ReadRecorder } from '../packed-field.js'
import { projectWords, type WordProjection } from '../projection.js'
import { IRREGULAR_KEY, type KeyOrder, UNKNOWN_KEY } from './key-table.js'
import { ALL_BITS, type AnyCollection, type Bits, type SlotEntry, type Slots } from './slots.js'
import type { SpreadWords } from './spread-words.js'

export class SlotReader {
  readonly slots: Slots
  /** Set while a callback is run on the actual members only, because it may have effects. */
  hasDoubt = false
  readonly #bits: Bits
  /** The bits that the recorded reads determine. */
  readonly #known: number[]
  readonly #recorded: PackedField[] = []
  #checkedUniverse: Bits | undefined

  constructor(
    readonly spread: SpreadWords,
    private readonly state: readonly number[],
    private readonly recorder: ReadRecorder,
  ) {
    this.slots = spread.slots
    this.#bits = spread.bitsIn(state)
    this.#known = this.slots.none()
  }

  /** Returns the slot of a key, `UNKNOWN_KEY` if the state lacks it, or `IRREGULAR_KEY`. */
  slotOf(key: unknown): number {
    const { keys } = this.slots
    const isGuarded = guardState.scope !== undefined
    const slot = callUnguarded(() => {
      const found = keys.find(key)
      // The guards warn if Immutable confuses Records of two classes, so it has to compare those itself.
      return found >= 0 && isGuarded && !isSame(keys.keys[found], key) ? IRREGULAR_KEY : found
    })
    if (slot === UNKNOWN_KEY) this.#checkUniverse()
    return slot
  }

  read(word: number, mask: number): number {
    if ((mask & ~this.#known[word]!) !== 0) this.recorder.record(this.spread.bitsField(word, mask))
    this.#known[word]! |= mask
    return this.#bits[word]! & mask
  }

  count(masks: Bits): number {
    return this.#summarise('count', masks, 0)
  }

  exceeds(masks: Bits, floor: number): boolean {
    return this.#summarise('exceeds', masks, floor) === 1
  }

  /** The entries under the masks that the state may have, for all that the reads say. */
  candidates(masks: Bits): number[] {
    const universe = this.#checkUniverse()
    return this.slots.positionsIn(masks.map((mask, i) => mask & universe[i]! & (this.#bits[i]! | ~this.#known[i]!)))
  }

  /** Lists the entries under the masks. Returns `undefined` if equal hashes make their order depend on the whole collection. */
  list(masks: Bits): readonly SlotEntry[] | undefined {
    const { slots } = this
    const bits = this.#readAll(masks)
    const hasSeveral = projectWords(bits, { kind: 'exceeds', word: 0, masks: bits, floor: 1 }) === 1
    return slots.list(bits, hasSeveral ? this.#order() : 'content')
  }

  /** Reads all entries, and returns the value in its normal form. */
  whole(): AnyCollection {
    return this.spread.decode(this.#readAll(this.slots.all))
  }

  /**
   * Returns the options of an action's first choice if the search takes them one at a time: the entry that the state selects,
   * or none if the state selects none yet.
   */
  branch(masks: Bits): SlotEntry[] | undefined {
    const { recorder, slots } = this
    if (!recorder.mayBranch || slots.isWide || this.#isKnown(masks)) return undefined
    const selected = recorder.codeOf(this.spread.selector)
    if (selected > 0) return slots.entriesAt([selected - 1])
    const universe = this.#checkUniverse()
    const known = masks.map((mask, i) => mask & universe[i]!)
    const order = this.#order()
    if (order === 'hash' && this.#mayReorderCollisions(masks)) return undefined
    recorder.branching = this.spread.branching(known, order)
    return []
  }

  /**
   * Immutable lists keys with equal hashes in the order of their insertion, except that the key which turns a small collection into
   * a trie comes first. The state's collection is filled in content order, and a filtered one in hash order.
   */
  #mayReorderCollisions(masks: Bits): boolean {
    const { slots } = this
    const isOption = (slot: number): boolean => (masks[slots.wordOf(slot)]! & slots.maskOf(slot)) !== 0
    const later = [...slots.keys.collisions.values()].flatMap((alike) => alike.filter(isOption).slice(1))
    if (later.length === 0) return false
    if (masks !== slots.all && this.exceeds(masks, INSERTION_ORDER_MAX)) return true
    const ranks = slots.keys.ranksIn('content')
    return later.some((slot) => {
      const before = slots.none()
      for (const [other, rank] of ranks.entries())
        if (rank < ranks[slot]!) before[slots.wordOf(other)]! |= slots.maskOf(other)
      const isNinth = this.exceeds(before, INSERTION_ORDER_MAX - 1) && !this.exceeds(before, INSERTION_ORDER_MAX)
      return isNinth && this.read(slots.wordOf(slot), slots.maskOf(slot)) !== 0
    })
  }

  #readAll(masks: Bits): number[] {
    const universe = this.#checkUniverse()
    if (!this.#isKnown(masks)) this.spread.listings.note(this.hasDoubt)
    return masks.map((mask, word) => this.read(word, mask & universe[word]!))
  }

  #order(): KeyOrder {
    const { keys, all, isWide, universe } = this.slots
    if (keys.keys.length <= INSERTION_ORDER_MAX) return 'content'
    const isLarge = isWide
      ? this.slots.positionsIn(this.#readAll(universe)).length > INSERTION_ORDER_MAX
      : this.exceeds(all, INSERTION_ORDER_MAX)
    return isLarge ? 'hash' : 'content'
  }

  #isKnown(masks: Bits): boolean {
    for (let word = 0; word < masks.length; word++) if ((masks[word]! & ~this.#known[word]!) !== 0) return false
    return true
  }

  #checkUniverse(): Bits {
    const { universe } = this.slots
    if (this.#checkedUniverse === universe) return universe
    this.#checkedUniverse = universe
    this.recorder.record(this.spread.noveltyField())
    for (let word = 0; word < universe.length; word++) this.#known[word]! |= ALL_BITS & ~universe[word]!
    return universe
  }

  #summarise(kind: WordProjection['kind'], masks: Bits, floor: number): number {
    if (this.#isKnown(masks)) return projectWords(this.#bits, { kind, word: 0, masks, floor })
    const field = this.spread.summaryField(kind, masks, floor)
    if (!this.#recorded.includes(field)) {
      this.#recorded.push(field)
      this.recorder.record(field)
    }
    const answer = projectWords(this.state, field.projection!)
    if (answer === 0 && floor === 0) for (let word = 0; word < masks.length; word++) this.#known[word]! |= masks[word]!
    return answer
  }
}
