/**
 * States with a causal context: the live items, each keyed by the dot of the update that added it, and all dots ever
 * seen. An item whose dot is seen but not live was removed, so no tombstones are needed.
 *
 * Source: Almeida, Shoker & Baquero (2018), section 7.2. The context is stored as a set. Under causal delivery it has
 * no gaps, and an implementation would compress it to a version vector.
 */
import { Map, Record, type RecordOf, Set } from 'immutable'
import type { NodeId } from '../../../kernel/index.js'

/** Identifies an update by its replica and sequence number. */
export type Dot = `${NodeId}:${number}`
export type Dotted<Item> = RecordOf<{ live: Map<Dot, Item>; seen: Set<Dot> }>

const DottedRecord = Record({ live: Map<Dot, unknown>(), seen: Set<Dot>() })
export const dotted = <Item>(live: Map<Dot, Item> = Map(), seen: Set<Dot> = Set()): Dotted<Item> =>
  DottedRecord({ live, seen }) as unknown as Dotted<Item>

/** The context holds every dot that this replica has issued, so their count determines the next one. */
const nextDot = <Item>({ seen }: Dotted<Item>, replica: NodeId): Dot =>
  `${replica}:${seen.count((dot) => dot.startsWith(`${replica}:`)) + 1}`

export const dotsOf = <Item>({ live }: Dotted<Item>, predicate: (item: Item) => boolean): Set<Dot> =>
  live.filter(predicate).keySeq().toSet()

/** Removes the dots in `removals` and adds `item`, if given, under a fresh dot. */
export function replaced<Item>(state: Dotted<Item>, removals: Set<Dot>, replica: NodeId, item?: Item): Dotted<Item> {
  const rest = state.live.removeAll(removals)
  if (item === undefined) return dotted(rest, state.seen)
  const dot = nextDot(state, replica)
  return dotted(rest.set(dot, item), state.seen.add(dot))
}

/** The delta of `replaced`: the new item and the removed dots. */
export function replacement<Item>(state: Dotted<Item>, removals: Set<Dot>, replica: NodeId, item?: Item): Dotted<Item> {
  if (item === undefined) return dotted(Map(), removals)
  const dot = nextDot(state, replica)
  return dotted(Map([[dot, item]]), removals.add(dot))
}

/** Keeps the items that are live on both sides, or live on one side and unseen by the other. */
export function mergeDotted<Item>(a: Dotted<Item>, b: Dotted<Item>): Dotted<Item> {
  const survivesMergeWith = (other: Dotted<Item>) => (_: Item, dot: Dot) => other.live.has(dot) || !other.seen.has(dot)
  return dotted(a.live.filter(survivesMergeWith(b)).merge(b.live.filter(survivesMergeWith(a))), a.seen.union(b.seen))
}
