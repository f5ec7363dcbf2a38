/** Finds the statements that failed whenever a real server ran them. The program may catch and drop such errors. */
import type { Cluster } from '../../kernel/system/index.js'
import { type FailedStatement, statementKey } from '../coverage/statement-activity.js'
import { namesText, type ObservedActivity, observedStatus, scopeText, type Unexercised } from './unexercised.js'

const QUOTED_STATEMENTS_MAX = 3
const ADVICE = 'If that is intended, set checks: { programmingErrors: false }'

export function unexercisedStatements({ nodes, protocol }: Cluster, observations: ObservedActivity): Unexercised[] {
  const servers = nodes.flatMap(({ id, definition }) => (definition.runtime?.isServer ? id : []))
  if (servers.length === 0) return []
  const { succeeded = [], failed = [], changed = [] } = observations.activity.servers ?? {}
  const scope = scopeText(observations)
  const entry = (names: string[], isVacuous: boolean, text: string): Unexercised => {
    const common = { kind: 'statement', names, status: observedStatus(observations) } as const
    return isVacuous && !protocol.definition.runtime!.allowsProgrammingErrors
      ? { ...common, severity: 'vacuous', message: `${text}. ${ADVICE}` }
      : { ...common, severity: 'warning', message: text }
  }
  if (succeeded.length + failed.length === 0) {
    const subject = namesText('server', 'servers', servers)
    return [entry([], true, `${subject} ran no statement ${scope}; check the host to which the program connects`)]
  }
  const failures = (group: readonly FailedStatement[], isVacuous: boolean, subject: string): Unexercised[] =>
    group.length === 0 ? [] : [entry(group.map(nameOf), isVacuous, `${subject}: ${quote(group)}`)]
  const subjectOf = ({ length }: readonly FailedStatement[]) =>
    `${length === 1 ? 'a statement' : `${length} statements`} did not succeed ${scope}`
  const isProbe = ({ server, error: { creationId } }: FailedStatement) =>
    creationId !== undefined && succeeded.includes(statementKey(server, creationId))
  const faulty = failed.filter((failure) => failure.error.isProgrammingError && !isProbe(failure))
  // A rejection, such as by a constraint, may be what the workload tests, unless it leaves nothing to check.
  const rejected = failed.filter((failure) => !faulty.includes(failure))
  const isUnchanged = changed.length === 0
  return [
    ...failures(faulty, true, subjectOf(faulty)),
    ...failures(rejected, isUnchanged, `${subjectOf(rejected)}${isUnchanged ? ', and no data changed' : ''}`),
  ]
}

const nameOf = ({ server, text }: FailedStatement): string => `${server}: ${text}`

function quote(group: readonly FailedStatement[]): string {
  const quoted = group
    .slice(0, QUOTED_STATEMENTS_MAX)
    .map(({ server, text, error }) => `${server} answered "${text}" with ${error.message}`)
  return [...quoted, ...(group.length > quoted.length ? [`and ${group.length - quoted.length} more`] : [])].join('; ')
}
