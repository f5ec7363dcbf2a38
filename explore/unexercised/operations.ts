/** Finds the operations that never began, succeeded or overlapped, and the roles of real code that stayed idle. */
import { implementationOf } from '../../kernel/index.js'
import type { Cluster } from '../../kernel/system/index.js'
import type { OperationError } from '../coverage/activity.js'
import { unexercisedStatements } from './statements.js'
import { namesText, type ObservedActivity, observedStatus, scopeText, type Unexercised } from './unexercised.js'

const QUOTED_ERRORS_MAX = 3

export function unexercisedOperations(cluster: Cluster, observations: ObservedActivity): Unexercised[] {
  const common = [...neverSucceeded(cluster, observations), ...neverInvoked(cluster, observations)]
  const { runtime } = cluster.protocol.definition
  if (runtime === undefined) return common
  const implementation = implementationOf({ runtime })
  if (implementation !== undefined)
    return [...common, ...silentRoles(cluster, implementation.sendingRoles, observations)]
  return [
    ...common,
    ...unexercisedStatements(cluster, observations),
    ...neverOverlapped(cluster, observations),
    ...idleRoles(cluster, observations),
  ]
}

/**
 * A program that throws skips the code after that line, unlike a model, whose every `fail` was written on purpose. A model
 * also need not answer its operations.
 */
function neverSucceeded({ clients, protocol }: Cluster, observations: ObservedActivity): Unexercised[] {
  const { invoked, succeeded, errors } = observations.activity
  const isSimulation = protocol.definition.runtime !== undefined
  const begun = clients.flat().filter(({ id }) => invoked.includes(id))
  const names = [...new Set(begun.map(({ f }) => f))].filter((f) => !succeeded.includes(f))
  if (names.length === 0) return []
  const common = { kind: 'operation', status: observedStatus(observations) } as const
  const scope = scopeText(observations)
  if (succeeded.length === 0 && errors.length > 0) {
    const message = `no operation succeeded ${scope}: ${errorsText(errors)}`
    return [{ ...common, names, severity: isSimulation ? 'vacuous' : 'warning', message }]
  }
  if (succeeded.length === 0 && implementationOf(protocol.definition) !== undefined) {
    const message = `no operation returned ${scope}; the adapter responds in the done of a reply`
    return [{ ...common, names, severity: 'vacuous', message }]
  }
  return names.map((name) => {
    const own = errors.filter(({ operation }) => operation === name)
    const message =
      own.length === 0
        ? `operation ${name} did not return ${scope}`
        : `operation ${name} did not succeed ${scope}: ${errorsText(own)}`
    return { ...common, names: [name], severity: isSimulation ? 'warning' : 'info', message }
  })
}

/** Quotes the most frequent errors first, because those of injected faults are rarer. */
function errorsText(errors: readonly OperationError[]): string {
  const quoted = errors
    .toSorted((a, b) => b.count - a.count)
    .slice(0, QUOTED_ERRORS_MAX)
    .map(({ operation, message }) => `${operation} failed with ${JSON.stringify(message)}`)
  return [...quoted, ...(errors.length > quoted.length ? [`and ${errors.length - quoted.length} more`] : [])].join(', ')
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
    firsts.map(({ id, f }) => `${id} (${f})`),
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

function neverOverlapped({ clients }: Cluster, observations: ObservedActivity): Unexercised[] {
  const operations = clients.flat()
  const isConcurrent = clients.filter((own) => own.length > 0).length > 1
  if (operations.length < 2 || (isConcurrent && observations.activity.hasWaited)) return []
  const common = { kind: 'concurrency', names: [...new Set(operations.map(({ f }) => f))] } as const
  if (!isConcurrent) {
    const message = 'no two operations overlap: the workload has one client; give each client a list of its own'
    return [{ ...common, status: 'impossible', severity: 'info', message }]
  }
  const message = `no two operations overlapped ${scopeText(observations)}, so races are not tested: each ran in one step, without waiting for a call or a timer; put shared data, such as an in-memory repository, behind call()`
  return [{ ...common, status: observedStatus(observations), severity: 'warning', message }]
}

/** Nodes that never communicate satisfy most invariants. If other roles do send, a silent one may be a pure receiver. */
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
