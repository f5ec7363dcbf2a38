/**
 * Finds the faults that have a budget and never occurred, since a pass would otherwise seem to cover them. It also
 * finds the reverse mistake: a role that declares a buffered disk or Byzantine messages, while the fault that would
 * test them has no budget.
 */
import {
  BUDGETS,
  type BudgetName,
  comesWithCrash,
  eventOfBudget,
  isBound,
  prerequisitesOf,
} from '../../../kernel/base/events/index.js'
import { catchModelError, isShipped } from '../../../kernel/index.js'
import { buildCluster, type Cluster, perConfig } from '../../../kernel/system/index.js'
import { type FaultObstacle, findObstacle } from './fault-obstacles.js'
import { namesText, type ObservedActivity, observedStatus, scopeText, type Unexercised } from './unexercised.js'

/** Budgets that replace those of the protocol, such as `--faults`. */
type Overrides = Readonly<Record<string, number>>

const NO_MESSAGES = 'no message is sent, and the operations of clients are not messages'

interface MissingFault extends Pick<Unexercised, 'status' | 'severity'> {
  readonly name: BudgetName
  /** The rest of the sentence after the names. */
  readonly predicate: string
}

/** Without `observations`, returns only the faults that the declarations rule out. */
export function unexercisedFaults(
  cluster: Cluster,
  overrides: Overrides,
  observations: ObservedActivity | undefined,
): Unexercised[] {
  const { budgets } = cluster
  // Timeouts and unsent messages are unlimited by default, so that does not mean that the author expects any.
  const isDefault = (name: BudgetName): boolean =>
    name === 'timeout' ? budgets[name] === Infinity : comesWithCrash(name, budgets[name])
  const budgeted = BUDGETS.filter((name) => budgets[name] > 0 && !isDefault(name))
  const missing = budgeted.flatMap((name): MissingFault[] => {
    const obstacle = findObstacle(cluster, name)
    if (obstacle === undefined) return observations === undefined ? [] : unobservedFault(name, observations)
    const severity = severityOf(cluster, overrides, name, obstacle)
    const advice = severity === 'vacuous' && obstacle.cause === 'budget' ? `; add ${prerequisitesOf(name)[0]}: 1` : ''
    return [{ name, status: 'impossible', severity, predicate: `cannot occur: ${obstacle.reason}${advice}` }]
  })
  const isAlike = (a: MissingFault, b: MissingFault) => a.predicate === b.predicate && a.severity === b.severity
  return missing
    .filter((fault, i) => missing.findIndex((other) => isAlike(fault, other)) === i)
    .map((first) => {
      const { status, severity, predicate } = first
      const names = missing.filter((other) => isAlike(first, other)).map(({ name }) => name)
      return { kind: 'fault', names, status, severity, message: `${namesText('fault', 'faults', names)} ${predicate}` }
    })
}

/**
 * Reports a fault that the declarations allow, if it never occurred. Such a fault found nothing to act on in the
 * behaviour that was checked, so the passes are still true, and it is at most a warning.
 */
function unobservedFault(name: BudgetName, observations: ObservedActivity): MissingFault[] {
  const { activity, isComplete } = observations
  const { messages, budget } = eventOfBudget(name)
  // A fault can make the next call of a program fail, and so spend its budget, although the program never makes a call.
  // So a fault that acts on messages counts as exercised only if some message was sent.
  const lacksMessages = messages !== null && messages !== 'forges' && !activity.hasMessages
  if (activity.budgets.includes(name) && !lacksMessages) return []
  const reason = lacksMessages ? NO_MESSAGES : isComplete ? budget.whyNeverEnabled : undefined
  const statement = isComplete ? 'cannot occur' : `did not occur ${scopeText(observations)}`
  const predicate = reason === undefined ? statement : `${statement}: ${reason}`
  // A bound limits events that the protocol may or may not have. Unlike a fault's budget, it asks for none.
  return [{ name, status: observedStatus(observations), severity: isBound(name) ? 'info' : 'warning', predicate }]
}

/**
 * Decides how grave it is that the declarations rule out a fault which has a budget. The fault would still strike the
 * real system, and a pass says nothing about it, so by default the passes are vacuous. They stand if the fault was
 * evidently switched off on purpose: by an override, or in this configuration and not in another.
 */
function severityOf(
  cluster: Cluster,
  overrides: Overrides,
  name: BudgetName,
  { cause }: FaultObstacle,
): Unexercised['severity'] {
  // The fault that must come first has an entry of its own, with the severity that it deserves.
  if (cause === 'prerequisite') return 'info'
  if (cause === 'size') return 'warning'
  const isSwitchedOffIn = (faults: object): boolean =>
    cause === 'budget' && prerequisitesOf(name).some((fault) => fault in faults)
  if (eventOfBudget(name).isRecovery && isSwitchedOffIn({ ...declaredFaults(cluster), ...overrides })) return 'info'
  // The user has asked for this very fault, and would take a pass to cover it.
  if (name in overrides) return 'vacuous'
  if (isSwitchedOffIn(overrides)) return 'warning'
  const canOccurIn = (other: Cluster): boolean => other.budgets[name] > 0 && findObstacle(other, name) === undefined
  return namedClusters(cluster).some(canOccurIn) ? 'warning' : 'vacuous'
}

const declaredFaults = ({ protocol, config }: Cluster): object =>
  perConfig<object | undefined>(protocol.name, 'faults', protocol.definition.faults, config) ?? {}

/** Skips a configuration that cannot be built: checking it reports the error. */
function namedClusters({ protocol }: Cluster): Cluster[] {
  const clusters: Cluster[] = []
  for (const config of Object.keys(protocol.definition.configs))
    catchModelError(() => clusters.push(buildCluster(protocol, { config })))
  return clusters
}

/** Finds the roles whose buffered disks or Byzantine messages no configuration tests. A budget of 0 states the intent. */
export function rolesWithoutFault(cluster: Cluster, overrides: Overrides): Unexercised[] {
  const { nodes, forgeries } = cluster
  const buffered = nodes.filter(({ definition }) => definition.buffered && !definition.reliable)
  const declarations = [
    { fault: 'unsynced', affected: buffered, untested: 'the sync() calls' },
    { fault: 'byzantine', affected: forgeries.map(({ from }) => nodes[from]!), untested: 'the Byzantine messages' },
  ] as const
  return declarations.flatMap(({ fault, affected, untested }): Unexercised[] => {
    if (affected.length === 0 || cluster.budgets[fault] > 0 || fault in overrides) return []
    if ([cluster, ...namedClusters(cluster)].some((each) => fault in declaredFaults(each))) return []
    const names = [...new Set(affected.map(({ role }) => role))]
    const message = `${untested} of ${namesText('role', 'roles', names)} are not tested: ${fault} has no budget; add ${fault}: 1 to the faults, or ${fault}: 0 if that is intended`
    // Only the author of the configuration can act on this.
    const severity = isShipped(cluster.protocol) ? 'info' : 'warning'
    return [{ kind: 'role', names, status: 'excluded', severity, message }]
  })
}
