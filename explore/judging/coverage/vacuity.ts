/**
 * Detects vacuous properties. A pure predicate's next read depends only on its earlier reads, so if no part that it reads in
 * the initial state ever changes, it has the same value in every state. Observers are exempt.
 */

import { isHistoryProperty, isInvariant, isQuiescenceProperty } from '../../../kernel/base/property-kinds/index.js'
import { type Run, type System, systemKind, viewOf } from '../../../kernel/index.js'
import { ignoreRejection } from '../../../kernel/value/index.js'
import type { AnyProperty } from '../../../properties/kinds/index.js'

/** Slot number of the whole network. Lower numbers are observers. */
const NETWORK = -1

export class VacuityDetector {
  readonly #reads = new Map<AnyProperty, readonly number[]>()
  /** Slots that some property reads and that have not changed since `reset`. */
  #unchanged = new Set<number>()

  /** Evaluates each state property once, on the initial state. */
  constructor(
    readonly system: System,
    properties: readonly AnyProperty[],
  ) {
    for (const property of properties)
      if (isInvariant(property) || isQuiescenceProperty(property))
        this.#reads.set(property, findReadSlots(system, property))
    this.reset()
  }

  reset(): void {
    // An observer may record only violations, so a constant one is not suspicious.
    this.#unchanged = new Set([...this.#reads.values()].flat().filter((slot) => slot >= NETWORK))
  }

  add({ states }: { readonly states: Run['states'] }): void {
    if (this.#unchanged.size === 0) return
    for (const slot of this.#unchanged)
      if (
        slot === NETWORK ? !this.#isNetworkUnchanged(states) : states.some((state) => state[slot] !== states[0]![slot])
      )
        this.#unchanged.delete(slot)
  }

  #isNetworkUnchanged(states: Run['states']): boolean {
    const { network } = this.system.at
    const first = states[0]!
    return states.every(
      (state) => state.length === first.length && state.every((id, slot) => slot < network || id === first[slot]),
    )
  }

  /** Returns the reason why a pass would be vacuous, or undefined. */
  reasonFor(property: AnyProperty): string | undefined {
    const slots = this.#reads.get(property)
    if (!slots?.every((slot) => this.#unchanged.has(slot))) return undefined
    if (slots.length === 0) return 'it reads no part of the state'
    return systemKind(this.system).terms.unchanged(slots.map((slot) => this.#nameOf(slot)))
  }

  #nameOf(slot: number): string {
    const { cluster, at } = this.system
    if (slot === NETWORK) return 'messages in flight'
    if (slot < cluster.nodes.length) return cluster.nodes[slot]!.id
    return slot === at.history ? 'the history' : 'time'
  }
}

function findReadSlots(system: System, property: AnyProperty): number[] {
  const slots = new Set<number>()
  try {
    if (!isHistoryProperty(property))
      ignoreRejection(property.holds(viewOf(system, system.initial, (slot) => slots.add(slot))))
  } catch {} // The search reports this as a violation.
  return [...slots]
}
