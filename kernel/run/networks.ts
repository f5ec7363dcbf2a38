/** The messages in flight, as properties see them. The properties of a system ask about the same states, so they share this work. */
import { Sequences } from '../base/integers/index.js'
import type { AnyView } from '../protocol/view-types.js'
import type { State } from '../system/layout.js'
import type { System } from '../system/system.js'

type InFlightEntry = AnyView['inFlight'][number]

/** Enough for the states of a few runs. */
const LISTS_MAX = 1024

export class Networks {
  readonly #ids = new Sequences()
  /** One object for each copy of an envelope, so that `===` means the same entry across reads. */
  readonly #entries: InFlightEntry[][] = []
  /** Recent lists, by their id modulo `LISTS_MAX`. */
  readonly #recent: { readonly id: number; readonly entries: InFlightEntry[] }[] = []
  #sorted = new Int32Array(64)

  constructor(private readonly system: System) {}

  /** Equal for states that have the same messages in flight, in any order. */
  idOf(state: State): number {
    const first = this.system.at.network
    const length = state.length - first
    if (length > this.#sorted.length) this.#sorted = new Int32Array(2 * length)
    const sorted = this.#sorted
    // An insertion sort takes linear time here, because most networks are stored in order.
    for (let i = 0; i < length; i++) {
      const envelope = state[first + i]!
      let at = i
      for (; at > 0 && sorted[at - 1]! > envelope; at--) sorted[at] = sorted[at - 1]!
      sorted[at] = envelope
    }
    return this.#ids.number(sorted, length)
  }

  /** Like `entriesOf`, for a caller that needs the id too. It returns a new array, which a predicate may sort. */
  recentEntriesOf(state: State): InFlightEntry[] {
    const id = this.idOf(state)
    const index = id % LISTS_MAX
    if (this.#recent[index]?.id !== id) this.#recent[index] = { id, entries: this.entriesOf(state) }
    return this.#recent[index].entries.slice()
  }

  /** Lists the messages by receiver, content and sender. */
  entriesOf(state: State): InFlightEntry[] {
    const { messages, cluster, at } = this.system
    const entries = this.#entries
    let copy = 0
    return state
      .slice(at.network)
      .sort((a, b) => messages.compare(a, b) || messages.senderOf(a) - messages.senderOf(b))
      .map((envelope, i, sorted) => {
        copy = sorted[i - 1] === envelope ? copy + 1 : 0
        entries[envelope] ??= []
        entries[envelope][copy] ??= Object.freeze({
          from: cluster.nodes[messages.senderOf(envelope)]!.id,
          to: cluster.nodes[messages.receiverOf(envelope)]!.id,
          message: messages.bodyOf(envelope),
        })
        return entries[envelope][copy]!
      })
  }
}

const bySystem = new WeakMap<System, Networks>()

export const networksOf = (system: System): Networks => bySystem.getOrInsertComputed(system, () => new Networks(system))
