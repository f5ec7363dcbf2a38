/**
 * Finds the nodes whose timers only take them round a cycle of local states, as a cursor over its peers does. Such a node
 * changes for ever, and yet gets nowhere, so it need not prevent quiescence. Each state of the cycle is a *phase*.
 */
import { catchModelError } from '../../base/catch-model-error.js'
import type { State } from '../layout.js'
import { lookAheadAt } from '../look-ahead.js'
import type { Reaction } from '../reactions.js'
import { STIMULUS, stimulusOf } from '../stimuli.js'
import type { System } from '../system.js'

/** Enough for a cursor over the largest cluster. A counter without end exceeds any limit, and is no rotation. */
const PHASES_MAX = 64

export interface Rotation {
  /** The local states of the cycle, beginning with the present one. */
  readonly phases: readonly number[]
  /** The reactions to the timers of all phases. */
  readonly reactions: readonly Reaction[]
}

/**
 * Fires the timers of `start`, and of every state that they lead to, at one reading of the clock. Each of those must lead back,
 * so a countdown is no rotation. Nor are timers that never change the state, or one whose handler fails.
 */
export function followRotation(
  { cluster, locals, reactions: table }: System,
  start: number,
  now: number,
  ignored: readonly string[],
): Rotation | undefined {
  const phases = new Set([start])
  const reactions: Reaction[] = []
  const isClosed = catchModelError(() => {
    for (const phase of phases) {
      for (const timer of cluster.timers.except(locals.timersOf(phase), ignored))
        for (const id of table.idsFrom(table.alternatives(phase, stimulusOf(STIMULUS.timeout, timer), now))) {
          reactions.push(table.reaction(id))
          phases.add(reactions.at(-1)!.after)
        }
      if (phases.size > PHASES_MAX) return false
    }
    return true
  })
  if (isClosed !== true || phases.values().every((phase) => locals.sameState(start, phase))) return undefined
  const arrivals = Map.groupBy(reactions, ({ after }) => after)
  const returning = new Set([start])
  for (const phase of returning) for (const { before } of arrivals.get(phase) ?? []) returning.add(before)
  return returning.size === phases.size ? { phases: [...phases], reactions } : undefined
}

/** Results of `rotationOf`, by local state, clock and ignored timers. */
const rotations = new WeakMap<System, Map<string, Rotation | undefined>>()

/**
 * Like `followRotation`, for the system of a search. Most timers that change the state never lead back, so they are first
 * followed in a copy, and only the few states of a real rotation enter the tables of the search.
 */
export function rotationOf(
  system: System,
  local: number,
  now: number,
  ignored: readonly string[],
): Rotation | undefined {
  const { cluster, locals } = system
  const [timer] = cluster.timers.except(locals.timersOf(local), ignored)
  if (timer === undefined || cluster.nodes[locals.nodeOf(local)]!.definition.runtime !== undefined) return undefined
  const known = rotations.getOrInsertComputed(system, () => new Map())
  return known.getOrInsertComputed(`${local} ${now} ${ignored}`, () => {
    const ahead = lookAheadAt(system, { before: local, stimulus: stimulusOf(STIMULUS.timeout, timer) })
    return followRotation(ahead.system, ahead.before, now, ignored) && followRotation(system, local, now, ignored)
  })
}

/**
 * The states in which one node is in another phase of its rotation. `byNode` has an entry for each node. A message has one
 * receiver, so these states show all that a delivery can do, and the combinations of phases need not be tried.
 */
export const otherPhasesOf = (state: State, byNode: readonly (Rotation | undefined)[]): State[] =>
  byNode.flatMap((rotation, node) => rotation?.phases.slice(1).map((phase) => state.with(node, phase)) ?? [])
