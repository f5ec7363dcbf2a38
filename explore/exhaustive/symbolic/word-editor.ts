/** Adds, removes and tests letters in all words of a set at once. */
import { PairTable } from '../../../kernel/base/integers/index.js'
import type { Alphabet } from './alphabet.js'
import { NO_WORDS, VERTEX_HEADER, type WordSet, type WordSets } from './diagram/index.js'

/** The first six verbs discard the words to which they do not apply. */
export const OPCODE = {
  /** Removes the letter if it is the first of its rank. */
  dequeue: 0,
  /** Removes the first copy of the letter. */
  remove: 1,
  /** Requires the letter to be the first of its rank. */
  requireHead: 2,
  require: 3,
  /** Repeats the first copy of the letter. */
  double: 4,
  /** Removes the letter if it is the last of its rank. */
  removeLast: 5,
  /** Adds the letter after those of its rank. */
  enqueue: 6,
  /** Adds the letter unless it is present. Discards words with another letter of its rank. */
  include: 7,
} as const

export type EditInstruction = readonly [opcode: number, letter: number]

/** The edit that changes nothing. */
const DONE = 0

export class WordEditor {
  /** An edit is an interned list of instructions in the order of ranks. Edits with a common suffix share cached results. */
  readonly #opcodes: number[] = [0]
  readonly #letters: number[] = [0]
  readonly #suffixes: number[] = [DONE]
  readonly #ids = new PairTable()
  readonly #operation: number

  constructor(
    readonly sets: WordSets,
    readonly alphabet: Alphabet,
  ) {
    this.#operation = sets.newOperation()
  }

  /** Instructions for letters of equal rank are applied in the given order. */
  compile(instructions: readonly EditInstruction[]): number {
    const { ranks } = this.alphabet
    return instructions
      .toSorted(([, a], [, b]) => ranks[a]! - ranks[b]!)
      .reduceRight((rest, [opcode, letter]) => this.#prepend(opcode, letter, rest), DONE)
  }

  /** The words that contain all of these letters, whose ranks must differ. */
  containing(set: WordSet, letters: readonly number[]): WordSet {
    return this.apply(set, this.compile(letters.map((letter) => [OPCODE.require, letter])))
  }

  /** Applies an edit in one pass. The words of `set` must extend beyond the ranks of its letters. */
  apply(set: WordSet, edit: number): WordSet {
    if (edit === DONE || set === NO_WORDS) return set
    const { sets } = this
    const known = sets.cached(this.#operation, set, edit)
    if (known >= 0) return known
    const result = this.#opcodes[edit]! >= OPCODE.enqueue ? this.#add(set, edit) : this.#find(set, edit)
    return sets.remember(this.#operation, set, edit, result)
  }

  #find(set: WordSet, edit: number): WordSet {
    const { sets } = this
    const { cells, top: base } = sets
    const { ranks } = this.alphabet
    const opcode = this.#opcodes[edit]!
    const wanted = this.#letters[edit]!
    const rank = ranks[wanted]!
    const skipsQueue = opcode !== OPCODE.dequeue && opcode !== OPCODE.requireHead
    let shortened = NO_WORDS
    for (let i = set + VERTEX_HEADER, end = i + cells[set]!; i < end; i += 2) {
      const letter = cells[i]!
      if (letter === wanted && opcode === OPCODE.removeLast) {
        shortened = this.apply(this.#beyond(cells[i + 1]!, rank), this.#suffixes[edit]!)
        sets.push(letter, this.apply(cells[i + 1]!, edit))
      } else if (letter === wanted) {
        const rest = this.apply(cells[i + 1]!, this.#suffixes[edit]!)
        if (opcode <= OPCODE.remove) shortened = rest
        else sets.push(letter, opcode === OPCODE.double ? this.#prefixed(letter, rest) : rest)
      } else if (ranks[letter]! < rank || (skipsQueue && ranks[letter] === rank))
        sets.push(letter, this.apply(cells[i + 1]!, edit))
    }
    return sets.union(sets.finish(base), shortened)
  }

  /** The words whose first letter ranks higher. */
  #beyond(set: WordSet, rank: number): WordSet {
    const { sets } = this
    const base = sets.top
    sets.forEachEdge(set, (letter, rest) => {
      if (this.alphabet.ranks[letter]! > rank) sets.push(letter, rest)
    })
    return sets.finish(base)
  }

  #prefixed(letter: number, rest: WordSet): WordSet {
    const { sets } = this
    const base = sets.top
    sets.push(letter, rest)
    return sets.finish(base)
  }

  #add(set: WordSet, edit: number): WordSet {
    const { sets } = this
    const { cells, top: base } = sets
    const { ranks } = this.alphabet
    const added = this.#letters[edit]!
    const rank = ranks[added]!
    const isQueued = this.#opcodes[edit] === OPCODE.enqueue
    const first = set + VERTEX_HEADER
    const end = first + cells[set]!
    // The words whose first letter ranks higher get the new letter in front.
    for (let i = first; i < end; i += 2) if (ranks[cells[i]!]! > rank) sets.push(cells[i]!, cells[i + 1]!)
    const isWhole = sets.top - base === end - first
    if (isWhole) sets.top = base
    let behind = this.apply(isWhole ? set : sets.finish(base), this.#suffixes[edit]!)
    for (let i = first; i < end; i += 2) {
      const letter = cells[i]!
      if (letter === added) {
        behind = sets.union(behind, this.apply(cells[i + 1]!, isQueued ? edit : this.#suffixes[edit]!))
      } else if (ranks[letter]! < rank || (isQueued && ranks[letter] === rank)) {
        if (letter > added) {
          sets.push(added, behind)
          behind = NO_WORDS
        }
        sets.push(letter, this.apply(cells[i + 1]!, edit))
      }
    }
    sets.push(added, behind)
    return sets.finish(base)
  }

  #prepend(opcode: number, letter: number, rest: number): number {
    const id = this.#ids.numberOf(rest, 8 * letter + opcode) + 1
    if (id === this.#opcodes.length) {
      this.#opcodes.push(opcode)
      this.#letters.push(letter)
      this.#suffixes.push(rest)
    }
    return id
  }
}
