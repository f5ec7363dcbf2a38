/**
 * Reports the statements that a simulated program sent to a real server, and that failed there. A program may catch and
 * drop such errors. A misspelt column would then leave the database untouched, and every property would pass. So the
 * passes are vacuous after a programming error, if no statement ran, or if statements failed and no data changed.
 */
import type { AssumptionAdvice } from '../../../kernel/base/assumption-advice/index.js'
import type { Cluster } from '../../../kernel/system/index.js'
import { type FailedStatement, statementKey } from '../../judging/coverage/statement-activity.js'
import {
  namesText,
  type ObservedActivity,
  observedStatus,
  scopeText,
  type Unexercised,
  withAdvice,
} from './unexercised.js'

const QUOTED_STATEMENTS_MAX = 3
const ADVICE: AssumptionAdvice = {
  question: 'Does the real program do that on purpose?',
  edit: 'set checks: { programmingErrors: false }',
  unchecked: 'its statements and methods for programming errors',
}

export function unexercisedStatements({ nodes, protocol }: Cluster, observations: ObservedActivity): Unexercised[] {
  const servers = nodes.flatMap(({ id, definition }) => (definition.runtime?.isServer ? id : []))
  if (servers.length === 0) return []
  const { succeeded = [], failed = [], changed = [] } = observations.activity.servers ?? {}
  const scope = scopeText(observations)
  const entry = (names: string[], isVacuous: boolean, text: string): Unexercised => {
    const common = { kind: 'statement', names, status: observedStatus(observations) } as const
    return isVacuous && !protocol.definition.runtime!.disabledChecks?.includes('programmingErrors')
      ? { ...common, severity: 'vacuous', message: withAdvice(text, ADVICE, observations) }
      : { ...common, severity: 'warning', message: text }
  }
  if (succeeded.length + failed.length === 0) {
    const subject = namesText('server', 'servers', servers)
    return [entry([], true, `${subject} ran no statement ${scope}; check the host to which the program connects`)]
  }
  const failures = (group: readonly FailedStatement[], isVacuous: boolean, predicate: string): Unexercised[] => {
    const subject = group.length === 1 ? 'a statement' : `${group.length} statements`
    return group.length === 0 ? [] : [entry(group.map(nameOf), isVacuous, `${subject} ${predicate}: ${quote(group)}`)]
  }
  const successes = new Set(succeeded)
  // A failure is `intermittent` if the same statement succeeded elsewhere, and `faulty` if the server blames the
  // statement itself. A statement that names a missing object is not faulty if the program also creates that object,
  // since it may be a test for its existence. Every other failure is `rejected`.
  const kindOf = ({ server, error }: FailedStatement) => {
    const hasSucceeded = (id: string | undefined) => id !== undefined && successes.has(statementKey(server, id))
    if (hasSucceeded(error.successId)) return 'intermittent'
    return error.isProgrammingError && !hasSucceeded(error.creationId) ? 'faulty' : 'rejected'
  }
  const ofKind = (kind: ReturnType<typeof kindOf>) => failed.filter((failure) => kindOf(failure) === kind)
  // Rejections may be just what the workload tests. They make the passes vacuous only if no data changed at all.
  const isUnchanged = changed.length === 0
  const unchanged = isUnchanged ? ', and no data changed' : ''
  return [
    ...failures(ofKind('faulty'), true, 'failed with a programming error'),
    ...failures(ofKind('rejected'), isUnchanged, `did not succeed ${scope}${unchanged}`),
    ...failures(ofKind('intermittent'), isUnchanged, `failed in some states and succeeded in others${unchanged}`),
  ]
}

const nameOf = ({ server, text }: FailedStatement): string => `${server}: ${text}`

function quote(group: readonly FailedStatement[]): string {
  const quoted = group
    .slice(0, QUOTED_STATEMENTS_MAX)
    .map(({ server, text, error }) => `${server} answered "${text}" with ${error.message}`)
  return [...quoted, ...(group.length > quoted.length ? [`and ${group.length - quoted.length} more`] : [])].join('; ')
}
