/**
 * Finds the parts of a workload that a check did not exercise, such as operations that never began or never succeeded.
 * For real code it also finds signs of a setup that tests less than it seems to: operations that never overlapped, and
 * roles that never sent or received anything.
 */
import { implementationOf } from '../../../kernel/index.js'
import type { Cluster } from '../../../kernel/system/index.js'
import { neverSucceeded } from './failures.js'
import { unexercisedStatements } from './statements.js'
import { namesText, type ObservedActivity, observedStatus, scopeText, type Unexercised } from './unexercised.js'

export function unexercisedOperations(cluster: Cluster, observations: ObservedActivity): Unexercised[] {
  const common = [...neverSucceeded(cluster, observations), ...neverInvoked(cluster, observations)]
  // Only real code has a runtime. It is either an implementation behind an adapter, or a simulated program.
  const { runtime } = cluster.protocol.definition
  if (runtime === undefined) return common
  const implementation = implementationOf({ runtime })
  if (implementation !== undefined)
    return [...common, ...silentRoles(cluster, implementation.sendingRoles, observations)]
  return [
    ...common,
    // Finds real servers that ran no statement, and statements that failed there. A program may swallow such errors,
    // and would then pass without ever changing its data.
    ...unexercisedStatements(cluster, observations),
    ...neverOverlapped(cluster, observations),
    ...idleRoles(cluster, observations),
  ]
}

function neverInvoked({ clients }: Cluster, observations: ObservedActivity): Unexercised[] {
  const { activity, isComplete, runs } = observations
  const missing = clients.flat().filter(({ id }) => !activity.invoked.includes(id))
  if (missing.length === 0) return []
  // The rest of a client's operations wait for its first missing one.
  const firsts = missing.filter(({ client }, i) => missing[i - 1]?.client !== client)
  const later = missing.length === firsts.length ? '' : `, and ${missing.length - firsts.length} more,`
  const subject = namesText(
    'operation',
    'operations',
    firsts.map(({ id, options }) => `${id} (${[...new Set(options.map(({ f }) => f))].join(' or ')})`),
  )
  return [
    {
      kind: 'operation',
      names: missing.map(({ id }) => id),
      status: observedStatus(observations),
      // A search with a limit is expected to stop before the end of the workload.
      severity: isComplete || runs > 0 ? 'warning' : 'info',
      message: `${subject}${later} did not begin ${scopeText(observations)}: ${whyNotInvoked(observations)}`,
    },
  ]
}

function whyNotInvoked({ isComplete, runs, truncatedRuns = 0 }: ObservedActivity): string {
  const waits = 'a client waits for its previous operation to end'
  if (isComplete) return waits
  if (runs === 0) return `the search stopped at its limit, or ${waits}`
  if (truncatedRuns === 0) return waits
  return truncatedRuns === runs
    ? 'every run ended at the depth limit; raise --depth'
    : `${truncatedRuns} of ${runs} runs ended at the depth limit (raise --depth), and in the others ${waits}`
}

/** A simulated program can be interleaved only where it waits. If no operation ever did, no race was tested. */
function neverOverlapped({ clients }: Cluster, observations: ObservedActivity): Unexercised[] {
  const operations = clients.flat()
  const isConcurrent = clients.filter((own) => own.length > 0).length > 1
  if (operations.length < 2 || (isConcurrent && observations.activity.hasWaited)) return []
  const common = {
    kind: 'concurrency',
    names: [...new Set(operations.flatMap(({ options }) => options.map(({ f }) => f)))],
  } as const
  if (!isConcurrent) {
    const message = 'no two operations overlap: the workload has one client; give each client a list of its own'
    return [{ ...common, status: 'impossible', severity: 'info', message }]
  }
  const message = `no two operations overlapped ${scopeText(observations)}, so races are not tested: each ran in one step, without waiting for a call or a timer; put shared data, such as an in-memory repository, behind call()`
  return [{ ...common, status: observedStatus(observations), severity: 'warning', message }]
}

/**
 * Finds the implemented roles that never sent a message, which often means that the adapter does not report them. Nodes
 * that never communicate satisfy most invariants, so the passes are vacuous if no role sent anything. If others did,
 * the silent role may be one that only receives, and it gets a warning.
 */
function silentRoles({ nodes }: Cluster, roles: readonly string[], observations: ObservedActivity): Unexercised[] {
  const { senders, hasMessages } = observations.activity
  const names = roles.filter((name) => !senders.includes(name) && nodes.some(({ role }) => role === name))
  if (names.length === 0 || nodes.length === 1) return []
  const message = `the implementation of ${namesText('role', 'roles', names)} sent no message ${scopeText(observations)}; the adapter reports messages in the sent of a reply, and a timer fires only if the mapping's timers lists it`
  const severity = hasMessages ? 'warning' : 'vacuous'
  return [{ kind: 'role', names, status: observedStatus(observations), severity, message }]
}

function idleRoles({ nodes }: Cluster, observations: ObservedActivity): Unexercised[] {
  const names = [...new Set(nodes.map(({ role }) => role))].filter(
    (role) => !observations.activity.roles.includes(role),
  )
  if (names.length === 0) return []
  const message = `${namesText('role', 'roles', names)} received no call or operation ${scopeText(observations)}`
  return [{ kind: 'role', names, status: observedStatus(observations), severity: 'warning', message }]
}
