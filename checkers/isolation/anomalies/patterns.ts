/** Detects lost updates and write skew. */

import {
  type AccessAt,
  AMBIGUOUS_WRITER,
  finalWrite,
  INITIAL,
  NONE,
  type Observations,
  readAt,
  readsByKey,
  showsWriterOrder,
  writtenBy,
} from '../observations/index.js'
import { components } from './components.js'
import { ALL_KINDS, RT, RW, SO, type TransactionGraph, WW, WW_DISPUTED } from './graph.js'
import type { EdgeBudget, Hop } from './shortest-cycle.js'
import { hopsFrom } from './simple-cycle.js'

/** Committed transactions that all read the same version of a key and then wrote the key. */
interface LostUpdate {
  readonly key: number
  /** The write that they read; absent for the initial version. */
  readonly version?: AccessAt
  /** Total number of updaters. `updates` holds at most `UPDATES_MAX`. */
  readonly of: number
  readonly updates: readonly { readonly read: AccessAt; readonly write: AccessAt }[]
}

const UPDATES_MAX = 10

/** Returns the number of versions with lost updates, and the first example. O(steps). */
export function lostUpdates(observations: Observations): { readonly count: number; readonly first?: LostUpdate } {
  const { keys, readWriter } = observations
  const reads = readsByKey(observations)
  let count = 0
  let first: LostUpdate | undefined
  const updaters = new Map<number, Map<number, number>>()
  for (let key = 0; key < keys.length; key += 1) {
    updaters.clear()
    for (let i = reads.start[key]!; i < reads.start[key + 1]!; i += 1) {
      const [node, read] = [reads.reader[i]!, reads.read[i]!]
      const writer = readWriter[read]!
      if (writer === AMBIGUOUS_WRITER || !writtenBy(observations, node).includes(key)) continue
      const known = updaters.get(writer)
      if (known === undefined) updaters.set(writer, new Map([[node, read]]))
      else if (!known.has(node)) known.set(node, read)
    }
    for (const [writer, readBy] of updaters) {
      if (readBy.size < 2) continue
      count += 1
      first ??= {
        key,
        ...(writer === INITIAL ? {} : { version: finalWrite(observations, writer, key) }),
        of: readBy.size,
        updates: [...readBy].slice(0, UPDATES_MAX).map(([node, read]) => ({
          read: readAt(observations, node, read),
          write: finalWrite(observations, node, key),
        })),
      }
    }
  }
  return { count, ...(first === undefined ? {} : { first }) }
}

/** Edge budget of the write-skew search; the number of rw hops can be quadratic. */
const HOPS_MAX = 5_000_000

export interface Skews {
  /** Number of pairs. A lower bound unless the search is decided. */
  count: number
  first?: readonly Hop[]
}

interface WriteSkews {
  readonly items: Skews
  /** The pairs with a predicate anti-dependency. */
  readonly phantoms: Skews
  readonly isDecided: boolean
}

/** Counts pairs of transactions with mutual rw edges and disjoint write sets, and returns the first pair's cycle. */
export function writeSkews(
  graph: TransactionGraph,
  observations: Observations,
  isPhantom: (hop: Hop) => boolean,
): WriteSkews {
  const { of } = components(graph, ALL_KINDS & ~(SO | RT), 1)
  const budget: EdgeBudget = { edges: HOPS_MAX }
  const missedBy = new Map<number, ReadonlyMap<number, Hop>>()
  const missed = (node: number) => {
    let hops = missedBy.get(node)
    if (hops === undefined) {
      // An rw edge on a key that this transaction also writes implies overlapping write sets.
      const own = writtenBy(observations, node)
      const next = hopsFrom(graph, node, RW, budget).filter(({ key }) => !own.includes(key))
      const inside = extendAlongWw(graph, observations, next, budget).filter(({ to }) => of[to] === of[node])
      hops = new Map(inside.reverse().map((hop) => [hop.to, hop]))
      missedBy.set(node, hops)
    }
    return hops
  }
  const [items, phantoms]: [Skews, Skews] = [{ count: 0 }, { count: 0 }]
  for (let node = 0; node < graph.count && budget.edges >= 0; node += 1) {
    if (of[node] === NONE) continue
    const others = [...missed(node).values()].filter(({ to }) => to > node && !writeSetsOverlap(observations, node, to))
    for (const hop of others.sort((a, b) => a.to - b.to)) {
      const back = missed(hop.to).get(node)
      if (back === undefined) continue
      const skews = isPhantom(hop) || isPhantom(back) ? phantoms : items
      skews.count += 1
      skews.first ??= [hop, back]
    }
  }
  return { items, phantoms, isDecided: budget.edges >= 0 }
}

/** Extends rw hops along ww edges: a reader that missed a list version also missed all later ones. */
function extendAlongWw(
  graph: TransactionGraph,
  observations: Observations,
  missed: readonly Hop[],
  budget: EdgeBudget,
): readonly Hop[] {
  const all = [...missed]
  const known = new Set(missed.map(({ to, key }) => `${key} ${to}`))
  for (const { from, to, kind, key } of all) {
    if (!showsWriterOrder(observations, key)) continue
    for (const later of budget.edges < 0 ? [] : hopsFrom(graph, to, WW | WW_DISPUTED, budget)) {
      const name = `${key} ${later.to}`
      if (later.key !== key || known.has(name)) continue
      known.add(name)
      all.push({ from, to: later.to, kind, key })
    }
  }
  return all
}

function writeSetsOverlap(observations: Observations, a: number, b: number): boolean {
  const others = writtenBy(observations, b)
  return writtenBy(observations, a).some((key) => others.includes(key))
}
