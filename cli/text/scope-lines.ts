/** States how wide a pass is: its nodes, clients, faults and bounds, and the settings of its design. */
import { listText } from '../../kernel/base/index.js'
import { BUDGETS, type Budgets, catchModelError, modelKind } from '../../kernel/index.js'
import { buildCluster, type Cluster, isBound } from '../../kernel/system/index.js'
import { workloadCountOf } from '../../kernel/system/workload/index.js'
import { errorBudgetOf, limitsText } from '../../runner/check/wording/index.js'
import { configName, type Target } from '../../runner/loading/index.js'
import { count, workloadsText } from '../../traces/render/index.js'
import { type DesignSetting, designSettings } from './settings.js'
import { isSharedBy, settingsLines } from './settings-text.js'

export interface CoveredSetting {
  readonly target: Target
  /** Those of the faults that occurred. */
  readonly budgets: Budgets | undefined
}

interface CoveredCluster {
  readonly target: Target
  readonly cluster: Cluster
  readonly budgets: Budgets
  readonly errors: number
}

/** With more roles, the sentence gives only the number of nodes. */
const NAMED_ROLES_MAX = 3

/** The entries of `Scope` for configurations of one protocol. A machine has only settings: its faults are actions. */
export function scopeLines(covered: readonly CoveredSetting[]): string[] {
  const known = covered.flatMap(({ target, budgets }): CoveredCluster[] => {
    if (budgets === undefined) return []
    const { protocol, config, workload } = target
    const cluster = catchModelError(() => buildCluster(protocol, { config, ...(workload && { workload }) }))
    return cluster instanceof Error ? [] : [{ target, cluster, budgets, errors: errorBudgetOf(target) }]
  })
  if (known.length === 0) return []
  const sentence = modelKind(known[0]!.target.protocol).hasFaults ? [scopeSentence(known)] : []
  return [...sentence, ...designLines(known)].filter((line) => line !== '')
}

/** Gives the largest value of each number, and says if they never occur together. */
function scopeSentence(known: readonly CoveredCluster[]): string {
  const narrower = new Set<CoveredCluster>()
  const largest = (sizeOf: (each: CoveredCluster) => number): number => {
    const size = Math.max(...known.map(sizeOf))
    for (const each of known) if (sizeOf(each) < size) narrower.add(each)
    return size
  }
  const nodes = namedRoles(known)?.map((role) =>
    count(
      largest(({ cluster }) => cluster.nodes.filter((node) => node.role === role).length),
      role,
    ),
  ) ?? [
    count(
      largest(({ cluster }) => cluster.nodes.length),
      'node',
    ),
  ]
  const clients = largest(({ cluster }) => cluster.clients.length)
  const limits = Object.fromEntries(BUDGETS.map((name) => [name, largest(({ budgets }) => budgets[name])])) as Budgets
  const errors = largest((each) => each.errors)
  const hasFaults = errors > 0 || BUDGETS.some((name) => !isBound(name) && limits[name] > 0)
  const events = [...(hasFaults ? [] : ['no faults']), limitsText(limits, errors)]
    .filter((text) => text !== '')
    .join(', ')
  const parties = [...nodes, ...(clients === 0 ? [] : [clientsText(clients, known)])].join(', ')
  const caveat = narrower.size === known.length ? ', but no configuration combines all of these' : ''
  return `${narrower.size > 0 ? 'up to ' : ''}${parties}; ${events}${caveat}`
}

/** Says which workloads were covered. Examples: `2 clients that run one workload of 4 operations`, `1 client that runs any of 8 workloads`. */
function clientsText(clients: number, known: readonly CoveredCluster[]): string {
  const subject = `${count(clients, 'client')} that ${clients === 1 ? 'runs' : 'run'}`
  const sizes = [...new Set(known.map(({ cluster }) => cluster.clients.flat().length))]
  const open = known.filter(({ cluster }) => cluster.isOpen)
  if (open.length === 0)
    return `${subject} ${sizes.length === 1 ? `one workload of ${count(sizes[0]!, 'operation')}` : 'only predefined operations'}`
  const counts = [...new Set(open.map(({ cluster }) => workloadCountOf(cluster)))]
  const workloads = `${subject} any of ${counts.length > 1 ? 'up to ' : ''}${workloadsText(Math.max(...counts))}`
  if (open.length === known.length)
    return sizes.length === 1 ? `${workloads} of ${count(sizes[0]!, 'operation')}` : workloads
  const names = listText([...new Set(open.map(({ target }) => configName(target)))])
  return `${workloads} in ${names}, and otherwise only predefined operations`
}

/** Undefined if the sentence gives only the number of nodes. */
function namedRoles(known: readonly CoveredCluster[]): string[] | undefined {
  const roles = [...new Set(known.flatMap(({ cluster }) => cluster.nodes.map(({ role }) => role)))]
  const isReadable = roles.length <= NAMED_ROLES_MAX && !roles.some((role) => role === 'client' || role.endsWith('s'))
  return isReadable ? roles : undefined
}

/** A number of nodes is left out if the sentence has it, unless it varies along with other settings, as with quorums. */
function designLines(known: readonly CoveredCluster[]): string[] {
  const hasErrors = known.some(({ errors }) => errors > 0)
  const isInSentence = ({ name, value }: DesignSetting): boolean =>
    hasErrors && name === 'errors' && typeof value === 'number'
  const configs = known.map(({ target, cluster }) => ({
    config: configName(target),
    settings: designSettings(target.protocol, cluster.config).filter((each) => !isInSentence(each)),
  }))
  if (namedRoles(known) === undefined) return settingsLines(configs)
  const varying = configs.flatMap(({ settings }) => settings).filter((each) => !isSharedBy(configs, each))
  const repeated = varying.every(({ isNodeCount }) => isNodeCount) ? [] : varying
  return settingsLines(
    configs.map(({ config, settings }) => ({
      config,
      settings: settings.filter((each) => !each.isNodeCount || repeated.includes(each)),
    })),
  )
}
