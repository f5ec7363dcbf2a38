/**
 * Classifies the steps of nodes into situations. A situation consists of the mode of the node before and after the step (see
 * `Summary`), the kind of its input, which of its numbers rise and fall, and the kinds of its outputs. An example is a follower
 * that receives an `appendEntries`, raises its term and shortens its log.
 *
 * A situation is named by a hash that holds no node id and no raw number, so it has the same name in every configuration.
 */
import type { System } from '../../../kernel/index.js'
import { type Reaction, STIMULUS, stimulusKind, stimulusOperand } from '../../../kernel/system/index.js'
import { combine, type FieldTypes, Summariser, type Summary } from '../guided/summary.js'

/** Returns 0, 1 or 2, for less, equal and greater. */
export const orderOf = (a: number, b: number): number => (a < b ? 0 : a > b ? 2 : 1)

const hashOfText = (text: string): number => [...text].reduce((hash, each) => combine(hash, each.charCodeAt(0)), 0)

export class Situations {
  readonly #summariser: Summariser
  readonly #locals = new Map<number, Summary>()
  readonly #messages = new Map<number, Summary>()

  constructor(
    private readonly system: System,
    types: FieldTypes = { units: new Map(), payloads: new Set() },
  ) {
    const { nodes, clients } = system.cluster
    this.#summariser = new Summariser(new Set([...nodes, ...clients.flat()].map(({ id }) => id)), types)
  }

  of(reaction: Reaction): number {
    const { before, after, sends, completions } = reaction
    const [earlier, later] = [this.summaryOfNode(before), this.summaryOfNode(after)]
    let hash = combine(combine(earlier.mode, later.mode), this.#hashOfStimulus(reaction))
    if (before !== after)
      for (const [i, path] of later.paths.entries()) {
        const [was, is] = [earlier.values[earlier.paths.indexOf(path)] ?? 0, later.values[i]!]
        if (is !== was) hash = combine(hash, path + orderOf(is, was))
      }
    // The modes are added, so that the order of the messages does not matter.
    for (const mode of new Set(sends.map((each) => this.summaryOfMessage(each).mode))) hash = (hash + mode) | 0
    return combine(hash, completions.length === 0 ? 0 : hashOfText(completions[0]!.type))
  }

  /** The message that the step receives, if it receives one. */
  summaryOfInput({ stimulus }: Reaction): Summary | undefined {
    return stimulusKind(stimulus) === STIMULUS.receive ? this.summaryOfMessage(stimulusOperand(stimulus)) : undefined
  }

  summaryOfNode(local: number): Summary {
    return this.#locals.getOrInsertComputed(local, () => {
      const { locals, cluster } = this.system
      const node = locals.nodeOf(local)
      return this.#summariser.summarise(locals.stateOf(local), cluster.nodes[node]!.role, locals.hiddenOf(node))
    })
  }

  summaryOfMessage(envelope: number): Summary {
    return this.#messages.getOrInsertComputed(envelope, () => {
      const body = this.system.messages.bodyOf(envelope)
      return this.#summariser.summarise(body, `message ${body.type}`)
    })
  }

  #hashOfStimulus(reaction: Reaction): number {
    const { reactions, cluster } = this.system
    const [kind, operand] = [stimulusKind(reaction.stimulus), stimulusOperand(reaction.stimulus)]
    const input = this.summaryOfInput(reaction)
    if (input !== undefined) return input.paths.reduce(combine, combine(kind, input.mode))
    if (kind === STIMULUS.timeout) return combine(kind, hashOfText(cluster.timers.nameOf(operand)))
    return kind === STIMULUS.invoke ? combine(kind, hashOfText(reactions.operations[operand]!.f)) : kind
  }
}
