/** A permutation of a cluster's nodes, and its memoised action on each component of a state. */
import { canonicalText, protocolName, type System, toJson } from '../../kernel/index.js'
import { clientWord as client } from '../../kernel/system/index.js'
import { createRename, type Rename } from '../../kernel/value/index.js'
import { normalise } from './normal.js'
import { inverse, type Permutation } from './permutations.js'

const UNKNOWN = -1

class RenamedIds {
  #table = new Int32Array(256).fill(UNKNOWN)

  constructor(readonly compute: (id: number) => number) {}

  of(id: number): number {
    if (id < this.#table.length && this.#table[id]! !== UNKNOWN) return this.#table[id]!
    return this.#fill(id)
  }

  #fill(id: number): number {
    const renamed = this.compute(id)
    if (id >= this.#table.length) {
      const larger = new Int32Array(2 * id).fill(UNKNOWN)
      larger.set(this.#table)
      this.#table = larger
    }
    this.#table[id] = renamed
    return renamed
  }
}

export class NodeRenaming {
  readonly inverse: Permutation
  readonly rename: Rename
  readonly #locals: RenamedIds
  readonly #envelopes: RenamedIds
  readonly #observers: RenamedIds
  readonly #histories: RenamedIds
  readonly #splits: readonly number[]

  private constructor(
    readonly system: System,
    readonly permutation: Permutation,
    splits: readonly number[],
  ) {
    const { locals, messages, observers, histories, cluster } = system
    const location = `${protocolName(cluster.protocol)}: symmetry`
    this.inverse = inverse(permutation)
    this.rename = renameOf(system, permutation)
    this.#splits = splits
    this.#locals = new RenamedIds((id) => locals.renamed(id, permutation[locals.nodeOf(id)]!, this.rename, location))
    this.#envelopes = new RenamedIds((id) => {
      const [from, to] = [permutation[messages.senderOf(id)]!, permutation[messages.receiverOf(id)]!]
      return messages.envelopeOf(from, to, this.rename(messages.bodyOf(id)), location)
    })
    this.#observers = new RenamedIds((id) => observers.renamed(id, this.rename))
    this.#histories = new RenamedIds((id) => histories.renamed(id, this.rename))
  }

  /** Returns `undefined` if the permutation does not preserve the possible partitions or Byzantine messages. */
  static of(system: System, permutation: Permutation): NodeRenaming | undefined {
    const splits = renamedSplits(system, permutation)
    return splits && preservesForgeries(system, permutation) ? new NodeRenaming(system, permutation, splits) : undefined
  }

  /** Describes the renaming: `server1 → server2, server2 → server1`. */
  get names(): string {
    const { nodes } = this.system.cluster
    return this.permutation
      .flatMap((to, from) => (to === from ? [] : [`${nodes[from]!.id} → ${nodes[to]!.id}`]))
      .join(', ')
  }

  local(id: number): number {
    return this.#locals.of(id)
  }

  envelope(id: number): number {
    return this.#envelopes.of(id)
  }

  observers(id: number): number {
    return this.#observers.of(id)
  }

  history(id: number): number {
    return this.#histories.of(id)
  }

  /** Writes the image of a state, in normal form, to the start of `into`. */
  apply(words: Int32Array | readonly number[], into: Int32Array, length: number): void {
    const { at, cluster } = this.system
    const { permutation } = this
    const count = cluster.nodes.length
    for (let i = 0; i < count; i++) into[permutation[i]!] = this.#locals.of(words[i]!)
    for (let i = count; i < at.network; i++) into[i] = this.environmentWord(words, i)
    for (let i = at.network; i < length; i++) into[i] = this.#envelopes.of(words[i]!)
    normalise(this.system, into, length)
  }

  /** Returns the image of a word that lies between the nodes and the network. */
  environmentWord(words: Int32Array | readonly number[], location: number): number {
    const { at, cluster } = this.system
    const word = words[location]!
    if (location === at.observers) return this.#observers.of(word)
    if (location === at.history) return this.#histories.of(word)
    if (location === at.partition) return word === 0 ? 0 : this.#splits[word - 1]! + 1
    if (location >= at.clients && location < at.clients + cluster.clients.length)
      return client.isPending(word) ? client.withPending(word, this.permutation[client.pendingNode(word)]!) : word
    if (location === at.ages) return this.system.ages?.translated(word, (envelope) => this.envelope(envelope)) ?? word
    // The nodes' clock skews follow the time.
    if (at.time >= 0 && location > at.time) return words[at.time + 1 + this.inverse[location - at.time - 1]!]!
    return word
  }
}

function renameOf({ cluster: { nodes } }: System, permutation: Permutation): Rename {
  return createRename(new Map(nodes.map(({ id }, i) => [id, nodes[permutation[i]!]!.id])))
}

/** Returns the index of each partition's image, or `undefined` if some image is not a possible partition. */
function renamedSplits({ splits }: System, permutation: Permutation): number[] | undefined {
  const textOf = (blocked: Uint8Array) => blocked.join('')
  const indices = new Map(splits.map(({ blocked }, i) => [textOf(blocked), i]))
  const renamed = splits.map(({ blocked }) => {
    const moved = new Uint8Array(blocked.length)
    for (let link = 0; link < blocked.length; link++)
      if (blocked[link]) moved[permutation[link >> 6]! * 64 + permutation[link & 63]!] = 1
    return indices.get(textOf(moved))
  })
  return renamed.every((index) => index !== undefined) ? renamed : undefined
}

function preservesForgeries(system: System, permutation: Permutation): boolean {
  const rename = renameOf(system, permutation)
  const textOf = (from: number, to: number, message: unknown) => canonicalText(toJson([from, to, message]))
  const known = new Set(system.cluster.forgeries.map(({ from, to, message }) => textOf(from, to, message)))
  return system.cluster.forgeries.every(({ from, to, message }) =>
    known.has(textOf(permutation[from]!, permutation[to]!, rename(message))),
  )
}
