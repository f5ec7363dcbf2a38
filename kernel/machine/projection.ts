/** Reads that summarise several words of a state, so that one fork of a decision tree can ask about many members of a Set. */

export interface WordProjection {
  /**
   * - `bits`: the bits of one word under its mask.
   * - `count`: the number of bits that are set under the masks.
   * - `exceeds`: 1 if that number is greater than `floor`, and otherwise 0.
   * - `novelty`: like `exceeds`, with masks for the members that were unknown at the time of a call. What follows it in a tree is
   *   valid for the states without those members. A later call knows more of them, so its path replaces this fork.
   */
  readonly kind: 'bits' | 'count' | 'exceeds' | 'novelty'
  readonly word: number
  /** For `word` and the words after it. */
  readonly masks: readonly number[]
  readonly floor: number
}

export function projectWords(state: ArrayLike<number>, { kind, word, masks, floor }: WordProjection): number {
  if (kind === 'bits') return state[word]! & masks[0]!
  let count = 0
  for (let i = 0; i < masks.length; i++)
    for (let bits = state[word + i]! & masks[i]!; bits !== 0; bits &= bits - 1) count++
  return kind === 'count' ? count : Number(count > floor)
}
