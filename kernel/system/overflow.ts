/**
 * A look ahead beyond the bounds of a search may need timers that no reachable state has. The table of timers is small and
 * never shrinks, so such a look ahead goes on in a copy of the system.
 */
import { Histories } from './histories.js'
import type { State } from './layout.js'
import type { System } from './system.js'

const LOCATION = 'a copied state'

/** Returns the local state of `to` that equals one of `from`. Throws `TimerLimitError` if its timers do not fit. */
export function copyLocal({ locals, cluster }: System, to: System, local: number): number {
  const timers = cluster.timers
    .in(locals.timersOf(local))
    .reduce((set, id) => to.cluster.timers.with(set, to.cluster.timers.idOf(cluster.timers.of(id), LOCATION), true), 0)
  const [node, flags] = [locals.nodeOf(local), locals.flagsOf(local)]
  return to.locals.idOf(node, locals.stateOf(local), timers, flags, LOCATION, locals.diskOf(local))
}

/** Like `copyLocal`, for a global state. `to` must be a `copy()` of `from`, or of the same original. */
export function copyState(from: System, to: System, state: State): State {
  const { at, messages, cluster } = from
  return state.map((word, slot) => {
    if (slot < cluster.nodes.length) return copyLocal(from, to, word)
    if (slot === at.observers) return to.observers.copied(from.observers, word)
    if (slot === at.history)
      return from.histories
        .eventsOf(word)
        .reduce((history, event) => to.histories.append(history, to.histories.eventOf(event)), Histories.EMPTY)
    if (slot < at.network) return word
    return to.messages.envelopeOf(messages.senderOf(word), messages.receiverOf(word), messages.bodyOf(word), LOCATION)
  })
}
