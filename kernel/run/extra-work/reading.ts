/**
 * Estimates how much of a state the properties read. A property mostly quantifies over a collection that it reads, so each counts in full.
 * Handlers mostly look up single elements, and a large value that they make is measured when it is stored.
 */
import { isRecord } from 'immutable'
import type { Gettable } from '../../base/describe.js'
import { recordKeys } from '../../guards/index.js'
import type { FieldReads } from '../../user-code/scope.js'
import { elementsOf } from '../../value/size-work.js'

/** The number of elements in the collections that these reads reach in a node's state. */
export function elementsRead(state: unknown, reads: FieldReads): number {
  if (!isRecord(state)) return elementsOf(state)
  let elements = 0
  for (const field of reads.get(recordKeys(state)) ?? [])
    elements += elementsRead((state as unknown as Gettable).get(field), reads)
  return elements
}

/** A search allows for properties that read this many elements, and each further `perState` cost as much as one of its states. */
const SEARCH_ELEMENTS = { ordinaryMax: 128, perState: 16 }

/** The work that one evaluation of a property on these states of nodes adds to a search, in states. */
export function workOfReading(states: readonly unknown[], reads: FieldReads): number {
  const elements = states.reduce((sum: number, state) => sum + elementsRead(state, reads), 0)
  return Math.max(0, elements - SEARCH_ELEMENTS.ordinaryMax) / SEARCH_ELEMENTS.perState
}
