/** Computes the successors of a set of words under one kind of external step, grouped by their effect on the context. */
import type { Alphabet } from './alphabet.js'
import { NO_WORDS, VERTEX_HEADER, type WordSet, type WordSets } from './diagram/index.js'
import type { NodeSteps, StepGroup } from './node-steps.js'

type Successor = readonly [effect: number, letter: number, rest: WordSet]

export class ImageComputer {
  readonly #sets: WordSets
  readonly #alphabet: Alphabet
  /** An operation code for each group. */
  readonly #operations: number[] = []
  #operation = 0
  #group!: StepGroup
  #lastNode = 0

  constructor(readonly steps: NodeSteps) {
    const { sets, alphabet } = steps.inboxes.editor
    this.#sets = sets
    this.#alphabet = alphabet
  }

  /** Each word of the result is an index into `NodeSteps.effects`, followed by a successor with that effect. */
  of(set: WordSet, group: StepGroup): WordSet {
    this.#group = group
    this.#lastNode = Math.max(...group.nodes)
    this.#operations[group.id] ??= this.#sets.newOperation()
    this.#operation = this.#operations[group.id]!
    return this.#image(set, 0, true)
  }

  /** The words of `set` begin in the section of `node`: at its local state if `isAtNode`, and otherwise after it. */
  #image(set: WordSet, node: number, isAtNode: boolean): WordSet {
    const sets = this.#sets
    const { keys } = this.steps
    const firstNode = isAtNode ? node : node + 1
    const known = sets.cached(this.#operation, set, keys.from(firstNode))
    if (known >= 0) return known
    const successors: Successor[] = []
    if (isAtNode && this.#group.nodes.includes(node)) this.#addOwnSteps(set, successors)
    if (node < this.#lastNode) {
      const { cells } = sets
      for (let i = set + VERTEX_HEADER, end = i + cells[set]!; i < end; i += 2) {
        const letter = cells[i]!
        const isSeparator = letter === node
        const later = this.#image(cells[i + 1]!, isSeparator ? node + 1 : node, isSeparator)
        if (later !== NO_WORDS) sets.forEachEdge(later, (effect, rest) => successors.push([effect, letter, rest]))
      }
    }
    return sets.remember(this.#operation, set, keys.from(firstNode), this.#build(successors))
  }

  #addOwnSteps(set: WordSet, successors: Successor[]): void {
    const alphabet = this.#alphabet
    const sink = (local: number, rest: WordSet, effect: number) =>
      successors.push([effect, alphabet.local(local), rest])
    this.#sets.forEachEdge(set, (letter, rest) => {
      this.#sets.countWork()
      this.steps.external(this.#group, alphabet.values[letter]!, rest, sink)
    })
  }

  #build(successors: Successor[]): WordSet {
    if (successors.length === 0) return NO_WORDS
    const sets = this.#sets
    successors.sort((a, b) => a[0] - b[0] || a[1] - b[1])
    const base = sets.top
    for (let i = 0; i < successors.length;) {
      const effect = successors[i]![0]
      const inner = sets.top
      while (i < successors.length && successors[i]![0] === effect) {
        const letter = successors[i]![1]
        let rest = NO_WORDS
        for (; i < successors.length && successors[i]![0] === effect && successors[i]![1] === letter; i++)
          rest = sets.union(rest, successors[i]![2])
        sets.push(letter, rest)
      }
      sets.push(effect, sets.finish(inner))
    }
    return sets.finish(base)
  }
}
