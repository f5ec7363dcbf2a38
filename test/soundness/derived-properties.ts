/**
 * Properties whose verdicts follow from the levels of a naive search. Every search scans the source of its properties and
 * all that it imports, so this file does not import the reference implementation.
 */
import type { AnyView } from '../../kernel/index.js'
import { always, finallyHolds } from '../../properties/kinds/property.js'
import type { AnyProperty } from '../../properties/kinds/property-types.js'
import { type ReferenceState, written } from '../reference/state.js'

/** The part of a state that a property reads. `ordered` tells nodes apart, and `network` counts obsolete messages. */
export type Projection = 'anonymous' | 'ordered' | 'network' | 'final'

/** Texts by object identity, which keeps properties cheap. The naive search does not use them. */
const textCache = new WeakMap<object, string>()

function textOf(node: unknown): string {
  const record = node as Iterable<unknown> & object
  if (!textCache.has(record)) textCache.set(record, written([...record]))
  return textCache.get(record)!
}

function project(projection: Projection, nodes: readonly unknown[], inFlight: () => number): string {
  const texts = nodes.map(textOf)
  if (projection === 'ordered') return texts.join()
  const anonymous = texts.map((text) => text.replace(/(?<=[a-z])\d/g, '')).sort()
  return `${anonymous.join()}${projection === 'network' ? inFlight() : ''}`
}

export interface OracleProperty {
  readonly property: AnyProperty
  /** Distance of the nearest violation within the levels. For `finally`, an upper bound. */
  readonly distance: number | undefined
  /** Returns the reachable projections on which the property was not evaluated since the last call. */
  readonly takeMissed?: () => string[]
}

/**
 * An invariant that allows exactly the projections that the naive search saw, followed by properties that each forbid one
 * of them, deepest first. A search that invents a state violates the first; one that misses a state passes another.
 */
export function deriveProperties(
  levels: readonly (readonly ReferenceState[])[],
  projection: Projection,
  count: number,
): OracleProperty[] {
  const seen = new Set<string>()
  const distances = new Map<string, number>()
  for (const [distance, level] of levels.entries())
    for (const state of level) {
      const nodes = Object.values(state.nodes).map((node) => node.state)
      const key = project(projection, nodes, () => state.flight.length)
      seen.add(key)
      if (!distances.has(key) && (projection !== 'final' || isIdle(state))) distances.set(key, distance)
    }
  const keyOf = (view: AnyView): string =>
    project(projection, Object.values(view.nodes).flat(), () => view.inFlight.length)
  const kind = projection === 'final' ? finallyHolds : always
  const forbidding = [...distances]
    .reverse()
    .slice(0, count)
    .map(([key, distance], i) => ({
      property: kind<AnyView>(`avoids state ${i}`, (view) => keyOf(view) !== key),
      distance,
    }))
  const evaluated = new Set<string>()
  const isKnown = (view: AnyView): boolean => {
    const key = keyOf(view)
    evaluated.add(key)
    return seen.has(key)
  }
  const takeMissed = (): string[] => [...seen].filter((key) => !evaluated.delete(key))
  return [{ property: always<AnyView>('known state', isKnown), distance: undefined, takeMissed }, ...forbidding]
}

/** Sufficient for quiescence, but not necessary. Each client has one operation. */
const isIdle = ({ nodes, flight, clients }: ReferenceState): boolean =>
  flight.length === 0 &&
  Object.values(nodes).every(({ up, timers }) => up && timers.length === 0) &&
  clients.every(({ ended, openAt }) => ended > 0 || openAt !== null)
