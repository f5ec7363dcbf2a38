/**
 * Memoises the draws of actions that choose. A call is a sequence of reads and choices, in which each depends only on the answers to
 * the earlier ones. So the reads up to the first choice form a tree whose leaves are choices, each option of a choice has a tree of
 * the reads that follow it, and so on until a leaf is an outcome. A draw that is not known costs the one call that it would cost anyway.
 */
import { NARROW_OUTCOMES_MAX } from '../base/wide-work.js'
import type { PackedWrites } from './outcomes.js'
import type { MachineState, PackedField } from './packed-field.js'
import type { CountedPick, OfferedPick, PositionPicker } from './pickers.js'
import { answerOfLeaf, leafOf, ReadTrees, UNANSWERED } from './read-trees.js'

/** How one combination of choices ends. */
export interface DrawEnd {
  /** `undefined` if the action is disabled for these picks. */
  readonly writes: PackedWrites | undefined
  readonly width: number
}

interface KnownChoice {
  readonly label: string
  readonly options: { readonly length: number }
  /** The tree that follows each option that has been taken. */
  readonly trees: number[]
}

/** A call of an action, as it is learnt. */
export interface DrawnCall extends DrawEnd {
  readonly picks: readonly OfferedPick[]
  /** The fields that it read, in order, and how many of them it had read before each pick. */
  readonly read: readonly PackedField[]
  readonly readBefore: readonly number[]
}

/** More leaves than this are forgotten, so that memory does not grow with the number of states seen. */
const LEAVES_MAX = 2 ** 16
/** A draw with more picks, like one with a wide choice, is unlikely to be repeated. */
const PICKS_MAX = 8

const isLikelyRepeated = ({ picks, width }: DrawnCall): boolean =>
  width <= NARROW_OUTCOMES_MAX &&
  picks.length <= PICKS_MAX &&
  picks.every(({ options }) => options.length <= NARROW_OUTCOMES_MAX)

export class DrawTrees {
  /** The first trees are those of the actions. */
  #trees!: ReadTrees
  #leaves!: (KnownChoice | DrawEnd)[]

  constructor(private readonly actions: number) {
    this.clear()
  }

  clear(): void {
    this.#trees = new ReadTrees()
    this.#leaves = []
    for (let action = 0; action < this.actions; action++) this.#trees.addTree()
  }

  /** Follows `pick` through the known choices, and appends its answers to `picks`. Returns `undefined` where the action must be called. */
  follow(action: number, state: MachineState, pick: PositionPicker, picks: CountedPick[]): DrawEnd | undefined {
    for (let tree: number | undefined = action; tree !== undefined;) {
      const known = this.#leafAt(tree, state)
      if (known === undefined || !('trees' in known)) return known
      const { label, options } = known
      const index = pick(label, options)
      picks.push({ label, index, options })
      tree = known.trees[index]
    }
    return undefined
  }

  /** The codes that the action reads before its first choice, if they are known. */
  firstReads(action: number, state: MachineState): number[] | undefined {
    return this.#trees.pathOf(action, state)
  }

  /**
   * Returns `false` if the call contradicts an earlier one, which means that the action is impure. The first choice is learnt from every
   * call, so that `firstReads` after a draw does not depend on the earlier ones.
   */
  learn(action: number, state: MachineState, call: DrawnCall): boolean {
    const isKept = isLikelyRepeated(call)
    if (this.#leaves.length >= LEAVES_MAX) this.clear()
    const { picks, read, readBefore, writes, width } = call
    let [tree, from] = [action, 0]
    for (const [i, { label, index, options }] of picks.entries()) {
      const { length } = options
      const choice =
        this.#leafAt(tree, state) ??
        this.#add(tree, state, read.slice(from, readBefore[i]), { label, options: { length }, trees: [] })
      if (choice === undefined || !('trees' in choice) || choice.options.length !== length) return false
      if (!isKept) return true
      choice.trees[index] ??= this.#trees.addTree()
      tree = choice.trees[index]
      from = readBefore[i]!
    }
    return this.#add(tree, state, read.slice(from), { writes, width }) !== undefined
  }

  #leafAt(tree: number, state: MachineState): KnownChoice | DrawEnd | undefined {
    const leaf = this.#trees.find(tree, state)
    return leaf === UNANSWERED ? undefined : this.#leaves[answerOfLeaf(leaf)]
  }

  #add<T extends KnownChoice | DrawEnd>(tree: number, state: MachineState, read: readonly PackedField[], leaf: T) {
    return this.#trees.learn(tree, state, read, leafOf(this.#leaves.push(leaf) - 1)) ? leaf : undefined
  }
}
