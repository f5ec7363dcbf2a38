/** Says why a run never became quiescent. */
import { catchModelError } from '../base/catch-model-error.js'
import { callOnce } from './calls.js'
import { isPending } from './client-word.js'
import type { State } from './layout.js'
import { isQuiescent, mayBeQuiescent, restingNodesOf } from './quiescence.js'
import type { System } from './system.js'

export const WAITS_PAST_HORIZON = "a node waits for a time beyond the clock's horizon; raise the horizon"

/** Returns a clause about the states of a run, in none of which a `finally` was judged. `depth` is its limit on steps. */
export function describeBusyRun(system: System, states: readonly State[], depth = Infinity): string {
  const { cluster } = system
  const last = states.at(-1)!
  if (isQuiescent(system, last)) return WAITS_PAST_HORIZON
  // Messages come and go, so a state without any shows the lasting cause.
  const calmest = states.findLast((state) => mayBeQuiescent(system, state))
  const cause = calmest === undefined ? describeTraffic(system, last) : describeNodes(system, calmest)
  const steps: number[] = []
  // Listing the steps can call handlers that the run never got to.
  if (states.length > depth) catchModelError(() => system.enabled(last, steps, []))
  // A spent bound is not what ended a run that could have gone on.
  if (steps.length > 0) return `${cause}, and the run was cut at depth ${depth} (--depth)`
  const limits = [
    ...(cluster.budgets.timeout > 0 && system.budgetLeft(last, 'timeout') === 0 ? ['the bound on timeouts'] : []),
    ...(cluster.clock !== null && system.timeAt(last) >= cluster.clock.horizon ? ["the clock's horizon"] : []),
  ]
  return limits.length === 0 ? cause : `${cause}, and the run reached ${limits.join(' and ')}`
}

function describeTraffic(system: System, state: State): string {
  const { cluster, messages, at } = system
  const [envelope] = system.inFlight(state)
  if (envelope !== undefined)
    return `a message ${messages.typeOf(envelope)} to ${cluster.nodes[messages.receiverOf(envelope)]!.id} is still in flight`
  const waiting = cluster.clients.findIndex((_, client) => isPending(state[at.clients + client]!))
  return waiting < 0 ? 'a client has operations left' : `client${waiting + 1} still waits for a response`
}

function describeNodes(system: System, state: State): string {
  const { cluster, locals } = system
  const down = cluster.nodes.find((_, node) => cluster.budgets.restart > 0 && !system.isUp(state, node))
  if (down !== undefined) return `${down.id} is down, and may restart`
  const describe = cluster.protocol.definition.runtime?.describeBusyTimers
  const scope = cluster.guards.scopeOf(`${cluster.guards.model}: timers`)
  const ofPrograms = describe && (callOnce(scope, describe, [restingNodesOf(system, state)]) as string | undefined)
  if (ofPrograms !== undefined) return ofPrograms
  const timers = cluster.nodes.flatMap(({ id }, node) =>
    cluster.timers.labelsIn(locals.timersOf(state[node]!)).map((label) => `${label} at ${id}`),
  )
  return timers.length === 0 ? 'a node has not finished its step' : `some timer is not idle (${timers.join(', ')})`
}
