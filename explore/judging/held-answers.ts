/**
 * Detects a predicate that reads what an earlier run has written outside the state: it fails in a state in which it once held.
 * Its passes would rest on stale answers, and its counterexamples would not replay.
 */
import { isInvariant, isQuiescenceProperty } from '../../kernel/base/property-kinds/index.js'
import { declarationOf, locationSuffix } from '../../kernel/guards/index.js'
import {
  type AnyView,
  isShipped,
  modelKind,
  type NodeId,
  predicateOf,
  type State,
  type System,
  viewOf,
} from '../../kernel/index.js'
import { observerTable } from '../../kernel/internal.js'
import type { AnyProperty } from '../../properties/kinds/index.js'

/** A program's nodes run in sandboxes, which share no object with a property. */
export const mayReadOutsideState = (system: System, property: AnyProperty): boolean =>
  (isInvariant(property) || isQuiescenceProperty(property)) &&
  !isShipped(predicateOf(property)) &&
  system.cluster.protocol.definition.runtime === undefined

export const describeChangedAnswer = (property: AnyProperty): string =>
  `its answer for a state changed during the search, so it reads a value outside the state${locationSuffix(declarationOf(property)?.location)}; keep that value in a node's state or an observer`

/** Whether this reason for `unknown` says that a failure of the property was set aside, because its answers change. */
export const isChangedAnswer = (reason: string | undefined, property: AnyProperty): boolean =>
  reason === describeChangedAnswer(property)

/** Repeats the first call in which each property held. It outlives a search, as does what the handlers have written. */
const firstHeldCalls = new WeakMap<AnyProperty, () => boolean>()

/** Wraps a predicate. Once it fails where it has held, no failure of it counts, and its property is undecided. */
export function withChangeDetection<Answer>(
  system: System,
  property: AnyProperty,
  answerOf: (view: AnyView) => Answer,
): (view: AnyView, state?: State) => Answer | true {
  if (!mayReadOutsideState(system, property) || !modelKind(system.cluster.protocol).exposesView) return answerOf
  const { name } = property
  const { reservations, rechecks } = system.cluster.guards
  const stillHolds = (): boolean => {
    if (firstHeldCalls.get(property)?.() !== false) return true
    reservations.set(name, { property: name, undecided: describeChangedAnswer(property) })
    return false
  }
  // Memoised answers may hide the change from all later states.
  rechecks.set(name, stillHolds)
  return (view, state) => {
    const answer = answerOf(view)
    if (answer !== true) return stillHolds() ? answer : true
    if (state === undefined || firstHeldCalls.has(property)) return true
    // The copy takes every part of the view, whether or not the predicate reads it.
    const viewed = { ...system.viewed }
    firstHeldCalls.set(property, detachCall(answerOf, viewOf(system, state), observersIn(system, state)))
    Object.assign(system.viewed, viewed)
    return true
  }
}

function observersIn({ observers, at }: System, state: State): object {
  const states: unknown[] = []
  for (const index of observers.names.keys()) states.push(observers.valueOf(state[at.observers]!, index))
  return observerTable(observers.names, (index) => states[index])
}

/** The call does not keep the tables of the system alive. It gets new arrays each time, since a predicate may change them. */
function detachCall(answerOf: (view: AnyView) => unknown, view: AnyView, observers: object): () => boolean {
  const { ids, config, time, history, inFlight } = view
  const roles = Object.entries(view.nodes)
  const all = Object.values(ids).flat()
  const states = new Map<NodeId, unknown>()
  for (const id of all) states.set(id, view.stateOf(id))
  const up = new Set(all.filter(view.isUp))
  const copy = {
    ids,
    config,
    time,
    observers,
    isUp: up.has.bind(up),
    stateOf: states.get.bind(states),
    get nodes() {
      return Object.fromEntries(roles.map(([role, nodes]) => [role, [...nodes]]))
    },
    get history() {
      return [...history]
    },
    get inFlight() {
      return [...inFlight]
    },
  }
  const holds = (): boolean => answerOf(copy as AnyView) === true
  // A predicate that compares by identity may tell the copy from the view, and then its answer shows nothing.
  return holds() ? holds : () => true
}
