/**
 * Finds the operations and HTTP routes that never succeeded in a check.
 *
 * In real code, an operation that always fails usually means a broken setup, and the lines after the failure were never
 * checked. So the passes are vacuous, unless the user has declared the failure as expected. In a model, every `fail`
 * was written on purpose, and an operation need not be answered at all, so the passes stand.
 */
import { valueLiteral } from '../../../kernel/base/assumption-advice/index.js'
import { implementationOf } from '../../../kernel/index.js'
import type { Cluster } from '../../../kernel/system/index.js'
import type { OperationError } from '../../judging/coverage/activity.js'
import { type ObservedActivity, observedStatus, scopeText, type Unexercised, withAdvice } from './unexercised.js'

const QUOTED_FAILURES_MAX = 3

interface Failure {
  readonly text: string
  readonly count: number
}

/** `severity` is the one that applies to a model. `neverSucceeded` adjusts it for real code. */
interface Finding extends Omit<Unexercised, 'status'> {
  /** Whether it ended with a failure, as opposed to never ending. */
  readonly hasFailed: boolean
}

export function neverSucceeded(cluster: Cluster, observations: ObservedActivity): Unexercised[] {
  const { runtime } = cluster.protocol.definition
  const expected = runtime?.expectedFailures(cluster.config as never) ?? []
  const findings = [...failedRoutes(observations), ...failedOperations(cluster, observations, expected)]
  const isExpected = ({ names }: Pick<Finding, 'names'>) => names.every((name) => expected.includes(name))
  // Every message suggests the same complete list. An operation often fails because a route does, and the user should
  // not have to declare them one check at a time.
  const failing = findings.flatMap(({ names, hasFailed }) => (hasFailed ? names : []))
  const advice = {
    question: 'Is the real system meant to refuse that?',
    edit: `set checks: ${valueLiteral({ expectedFailures: [...new Set([...expected, ...failing])] })}`,
    unchecked: 'that it can succeed',
  }
  return findings.map(({ hasFailed, kind, names, severity, message }) => {
    const entry = { kind, status: observedStatus(observations), names, severity, message }
    if (runtime === undefined) return entry
    if (!hasFailed) return severity === 'info' ? { ...entry, severity: 'warning' } : entry
    if (isExpected(entry)) return { ...entry, severity: 'info' }
    return { ...entry, severity: 'vacuous', message: withAdvice(message, advice, observations) }
  })
}

function failedRoutes(observations: ObservedActivity): Finding[] {
  const failed = observations.activity.routes?.failed ?? []
  const firsts = failed.filter(({ role, route }, i) => failed[i - 1]?.role !== role || failed[i - 1]?.route !== route)
  return firsts.map(({ role, route }) => {
    const own = failed.filter((each) => each.role === role && each.route === route)
    const quoted = quote(own.map(({ failure, count }) => ({ text: failure, count })))
    const message = `route ${route} of ${role} did not succeed ${scopeText(observations)}: it ${quoted}`
    return { kind: 'route', names: [route], severity: 'info', message, hasFailed: true }
  })
}

function failedOperations(
  { clients, protocol }: Cluster,
  observations: ObservedActivity,
  expected: readonly string[],
): Finding[] {
  const { invoked, succeeded, errors } = observations.activity
  const begun = clients.flat().filter(({ id }) => invoked.includes(id))
  const names = [...new Set(begun.flatMap(({ options }) => options.map(({ f }) => f)))].filter(
    (f) => !succeeded.includes(f),
  )
  if (names.length === 0) return []
  const [kind, scope] = ['operation', scopeText(observations)] as const
  if (succeeded.length === 0 && errors.length > 0 && !names.some((name) => expected.includes(name))) {
    const message = `no operation succeeded ${scope}: ${quote(errors.map(failureOf))}`
    return [{ kind, names, severity: 'warning', message, hasFailed: true }]
  }
  if (succeeded.length + errors.length === 0 && implementationOf(protocol.definition) !== undefined) {
    const message = `no operation returned ${scope}; the adapter responds in the done of a reply`
    return [{ kind, names, severity: 'vacuous', message, hasFailed: false }]
  }
  return names.map((name) => {
    const own = errors.filter(({ operation }) => operation === name).map(failureOf)
    const hasFailed = own.length > 0
    const predicate = hasFailed ? `did not succeed ${scope}: ${quote(own)}` : `did not return ${scope}`
    return { kind, names: [name], severity: 'info', message: `operation ${name} ${predicate}`, hasFailed }
  })
}

const failureOf = ({ operation, message, isReturned, count }: OperationError): Failure => ({
  text: `${operation} ${isReturned ? `returned ${message}` : `failed with ${JSON.stringify(message)}`}`,
  count,
})

/** Quotes the most frequent failures first, because those of injected faults are rarer. */
function quote(failures: readonly Failure[]): string {
  const quoted = failures
    .toSorted((a, b) => b.count - a.count)
    .slice(0, QUOTED_FAILURES_MAX)
    .map(({ text }) => text)
  const rest = failures.length - quoted.length
  return [...quoted, ...(rest > 0 ? [`and ${rest} more`] : [])].join(', ')
}
