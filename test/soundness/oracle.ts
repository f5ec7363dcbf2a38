/** A naive breadth-first search over the reference semantics. */

import type { AnyProtocol } from '../../kernel/index.js'
import { Reference } from '../reference/implementation.js'
import { canonical, type ReferenceState } from '../reference/state.js'

export interface NaiveResult {
  /** Complete levels: `levels[d]` holds the states at distance `d`. */
  readonly levels: readonly (readonly ReferenceState[])[]
  readonly isComplete: boolean
}

/** Stops after the level that exceeds `statesMax`, or before the level on which a handler throws. */
export function searchNaively(protocol: AnyProtocol, statesMax: number, faults = {}): NaiveResult {
  const reference = new Reference(protocol, undefined, faults)
  const isFifo = protocol.definition.network?.order === 'fifo'
  const seen = new Set([canonical(reference.initial, isFifo)])
  const levels = [[reference.initial]]
  while (seen.size <= statesMax) {
    let successors: ReferenceState[]
    try {
      successors = levels.at(-1)!.flatMap((state) => reference.successors(state))
    } catch {
      break
    }
    const level = successors.filter((state) => seen.size < seen.add(canonical(state, isFifo)).size)
    if (level.length === 0) return { levels, isComplete: true }
    levels.push(level)
  }
  return { levels, isComplete: false }
}
