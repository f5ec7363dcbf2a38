/**
 * Time goes on past a clock's horizon, where no search can follow it. A cycle at the horizon is still fair to `tick` if ticks could be
 * inserted into it without effect: neither the property nor a step of the cycle reads the clock. Any other step that reads it
 * might become enabled, so it counts as enabled.
 */
import { catchModelError, type State, type System, timeoutEvent } from '../../../kernel/index.js'
import { keptDeliveries } from '../../../kernel/internal.js'
import { BEYOND_BOUND, GraphBuilder, type TransitionGraph } from './graph.js'

/** The labels that matter in a state at the horizon. */
export interface HorizonLabels {
  readonly tick: number
  /** The steps whose handlers read the clock. */
  readonly timed: readonly number[]
}

/** The possible events of a state whose handlers read the clock. One that throws is taken to read it. */
export function timedEvents(system: System, state: State, enabled: readonly number[]): number[] {
  const later = system.withTime(state, system.timeAt(state) + 1)
  // The reaction of a handler that reads its clock has one id per reading.
  return [...new Set([...enabled, ...dormantEvents(system, state)])].filter(
    (event) => catchModelError(() => system.alternatives(state, event) === system.alternatives(later, event)) !== true,
  )
}

/** Timers and messages that may not be listed as enabled, because of a bound or because they have no effect yet. */
function dormantEvents(system: System, state: State): number[] {
  const { cluster, locals } = system
  const timeouts = cluster.nodes.flatMap((_, node) =>
    locals.canStep(state[node]!)
      ? system.dueTimers(state[node]!, system.nowAt(state, node)).map((timer) => timeoutEvent(node, timer))
      : [],
  )
  return [...timeouts, ...keptDeliveries(system, state)]
}

/**
 * The graph whose fair cycles stay fair when time goes on. At the horizon it has no ticks, and timed steps lead out of it.
 * A vertex at which the property reads the time keeps its tick, and lies on no cycle.
 */
export function withEndlessTime(
  graph: TransitionGraph,
  horizon: ReadonlyMap<number, HorizonLabels>,
  readsTime: (vertex: number) => boolean,
): TransitionGraph {
  const { size, initial, offsets, labels, targets, open } = graph
  const builder = new GraphBuilder()
  for (let vertex = 0; vertex < size; vertex++) {
    if (open[vertex] === 0) builder.markExpanded(vertex)
    const { tick, timed = [] } = horizon.get(vertex) ?? {}
    if (tick !== undefined && readsTime(vertex)) {
      builder.add(vertex, tick, BEYOND_BOUND)
      continue
    }
    for (const label of timed) builder.add(vertex, label, BEYOND_BOUND)
    for (let edge = offsets[vertex]!; edge < offsets[vertex + 1]!; edge++) {
      const label = labels[edge]!
      if (label !== tick && !timed.includes(label)) builder.addChange(vertex, label, targets[edge]!)
    }
  }
  return builder.build(size, initial)
}
