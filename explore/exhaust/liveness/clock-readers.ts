/** Tells whether the passing of time could make a difference to a state. */
import {
  catchModelError,
  EVENT,
  eventOf,
  type Memoised,
  type State,
  type System,
  timeoutEvent,
} from '../../../kernel/index.js'

/** Whether a possible step or one of the predicates reads the time. A handler or predicate that throws is taken to read it. */
export function isClockRead(
  system: System,
  state: State,
  enabled: readonly number[],
  predicates: readonly Memoised<unknown>[],
): boolean {
  const { at, cluster } = system
  // The timers of a program fall due with time.
  if (cluster.protocol.definition.runtime !== undefined) return true
  const later = state.with(at.time, state[at.time]! + 1)
  const isRead = catchModelError(
    () =>
      predicates.some((predicate) => predicate.reads(state, at.time)) ||
      // The reaction of a handler that reads its clock has one id per reading.
      [...enabled, ...dormantEvents(system, state)].some(
        (event) => system.alternatives(state, event) !== system.alternatives(later, event),
      ),
  )
  return isRead !== false
}

/** Timers and messages that may not be listed as enabled, because of a bound or because they have no effect yet. */
function dormantEvents(system: System, state: State): number[] {
  const { at, cluster, locals, messages } = system
  const timeouts = cluster.nodes.flatMap((_, node) =>
    locals.canStep(state[node]!)
      ? system.dueTimers(state[node]!, system.nowAt(state, node)).map((timer) => timeoutEvent(node, timer))
      : [],
  )
  const waiting = cluster.keepsIgnored ? state.slice(at.network) : []
  const deliveries = waiting
    .filter((envelope) => locals.canStep(state[messages.receiverOf(envelope)]!))
    .map((envelope) => eventOf(EVENT.deliver, envelope))
  return [...timeouts, ...deliveries]
}
