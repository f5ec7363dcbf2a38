/** Decides whether a state is quiescent. */
import type { RestingNode } from '../runtime.js'
import { callOnce } from './calls.js'
import * as client from './client-word.js'
import { isIgnored, sendsNewMessage } from './enabled.js'
import type { State } from './layout.js'
import { type Reaction, STIMULUS, stimulusOf } from './reactions.js'
import type { System } from './system.js'

/**
 * Whether the system has settled: no message is in flight, other than obsolete or ignored ones, and no timer, recovery
 * or client step would change anything. An exhausted budget does not make a state quiescent, since it only hides a
 * timeout or restart that could occur. A node that crashed under crash-stop never returns, and so does not prevent
 * quiescence.
 */
export function isQuiet(system: System, state: State): boolean {
  // Run the cheap test first.
  return mayBeQuiet(system, state) && nodesAreQuiet(system, state)
}

/** Whether the clients and the network are quiescent. This cheap test rules out most states. */
export function mayBeQuiet(system: System, state: State): boolean {
  const { at, cluster, obsolete } = system
  // Most states have messages in flight.
  if (state.length > at.network && !obsolete.isDeclared && !cluster.keepsIgnored) return false
  return clientsAreQuiet(system, state) && networkIsQuiet(system, state)
}

function networkIsQuiet(system: System, state: State): boolean {
  if (state.length === system.at.network) return true
  if (system.obsolete.isDeclared && system.obsolete.hasOnlyDead(state)) return true
  if (!system.cluster.keepsIgnored) return false
  const receiver = (envelope: number) => state[system.messages.receiverOf(envelope)]!
  return system
    .inFlight(state)
    .every((envelope) => system.locals.canStep(receiver(envelope)) && isIgnored(system, state, envelope))
}

function nodesAreQuiet(system: System, state: State): boolean {
  const { locals, cluster } = system
  const areQuiet = cluster.nodes.every(({ definition: { runtime }, context }, node) => {
    const local = state[node]!
    if (!locals.isUp(local)) return cluster.budgets.restart === 0
    if (runtime === undefined) return timersAreQuiet(system, state, local)
    return !runtime.allows('proceed', locals.stateOf(local) as never, context as never)
  })
  return areQuiet && programsAreIdle(system, state)
}

/** Results of `programsAreIdle`, by the local states and clocks of the nodes. */
const idleStates = new WeakMap<System, Map<string, boolean>>()

/** Every timer of a program changes its hidden state, so its runtime decides whether the timer has an effect. */
function programsAreIdle(system: System, state: State): boolean {
  const { locals, cluster } = system
  const { runtime } = cluster.protocol.definition
  if (runtime === undefined) return true
  if (cluster.nodes.every(({ definition }, node) => !definition.runtime || locals.timersOf(state[node]!) === 0))
    return true
  const known = idleStates.get(system) ?? new Map<string, boolean>()
  idleStates.set(system, known)
  const key = cluster.nodes.map((_, node) => `${state[node]} ${system.nowAt(state, node)}`).join()
  if (!known.has(key)) {
    const scope = cluster.guards.scopeOf(`${cluster.guards.model}: timers`)
    known.set(key, callOnce(scope, runtime.areTimersIdle, [nodesIn(system, state)]) === true)
  }
  return known.get(key)!
}

/** The nodes of a state, as a runtime reads them. */
export const nodesIn = (system: System, state: State): RestingNode[] =>
  system.cluster.nodes.map(({ id, role, context }, node) => ({
    id,
    role,
    context,
    state: system.locals.stateOf(state[node]!),
    isUp: system.isUp(state, node),
    now: system.nowAt(state, node),
  }))

/** Follows chains of timers that only set other timers, since a later one may have an effect. */
function timersAreQuiet(system: System, state: State, start: number): boolean {
  const { locals, reactions, cluster } = system
  const seen = new Set([start])
  const now = system.nowAt(state, locals.nodeOf(start))
  for (const local of seen) {
    for (const timer of cluster.timers.in(locals.timersOf(local))) {
      // A timer's effect may depend on the time, which can still advance.
      if (isTimeLeft(system, state)) return false
      for (const id of reactions.idsFrom(reactions.alternatives(local, stimulusOf(STIMULUS.timeout, timer), now))) {
        const reaction = reactions.reaction(id)
        if (hasEffect(system, state, reaction)) return false
        seen.add(reaction.after)
      }
    }
  }
  return true
}

const isTimeLeft = ({ cluster, at }: System, state: State): boolean =>
  cluster.clock !== null && state[at.time]! < cluster.clock.horizon

/** Whether a reaction changes more than timers. A response for which no client waits has no effect. */
function hasEffect(system: System, state: State, reaction: Reaction): boolean {
  const { locals, reactions, at } = system
  if (!locals.sameState(reaction.before, reaction.after)) return true
  const isAwaited = (operation: number) => {
    const { client: c, position } = reactions.operations[operation]!
    return client.isPending(state[at.clients + c]!) && client.workloadPosition(state[at.clients + c]!) === position
  }
  return reaction.completions.some(({ operation }) => isAwaited(operation)) || sendsNewMessage(system, state, reaction)
}

function clientsAreQuiet(system: System, state: State): boolean {
  const { cluster, at } = system
  return cluster.clients.every((requests, c) => {
    const word = state[at.clients + c]!
    if (client.isPending(word)) return cluster.budgets.giveUp === 0
    const request = requests[client.workloadPosition(word)]
    return request === undefined || !request.nodes.some((node) => system.isUp(state, node))
  })
}
