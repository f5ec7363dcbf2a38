/** States how wide a pass is: its nodes, clients, faults and bounds. */
import { BUDGETS, type Budgets, catchModelError, modelKind } from '../../kernel/index.js'
import { buildCluster, isBound } from '../../kernel/system/index.js'
import { limitsText } from '../../runner/check/wording/index.js'
import type { Target } from '../../runner/loading/index.js'
import { count } from '../../traces/render/index.js'

export interface CoveredSetting {
  readonly target: Target
  /** Those of the faults that occurred. */
  readonly budgets: Budgets | undefined
}

/** With more roles, the sentence gives only the number of nodes. */
const NAMED_ROLES_MAX = 3

/** For configurations of one protocol, gives the largest value of each number, and says if they never occur together.
 * A machine has no such scope: its faults are actions. */
export function scopeSentence(settings: readonly CoveredSetting[]): string | undefined {
  const known = settings.flatMap(({ target: { protocol, config, workload }, budgets }) => {
    if (budgets === undefined || !modelKind(protocol).hasFaults) return []
    const cluster = catchModelError(() => buildCluster(protocol, { config, ...(workload && { workload }) }))
    return cluster instanceof Error ? [] : [{ cluster, budgets }]
  })
  if (known.length === 0) return undefined
  const narrower = new Set<object>()
  const largest = (sizeOf: (each: (typeof known)[number]) => number): number => {
    const size = Math.max(...known.map(sizeOf))
    for (const each of known) if (sizeOf(each) < size) narrower.add(each)
    return size
  }
  const roles = [...new Set(known.flatMap(({ cluster }) => cluster.nodes.map(({ role }) => role)))]
  const nodes =
    roles.length > NAMED_ROLES_MAX || roles.some((role) => role === 'client' || role.endsWith('s'))
      ? [
          count(
            largest(({ cluster }) => cluster.nodes.length),
            'node',
          ),
        ]
      : roles.map((role) =>
          count(
            largest(({ cluster }) => cluster.nodes.filter((node) => node.role === role).length),
            role,
          ),
        )
  const clients = largest(({ cluster }) => cluster.clients.length)
  const limits = Object.fromEntries(BUDGETS.map((name) => [name, largest(({ budgets }) => budgets[name])])) as Budgets
  const hasFaults = BUDGETS.some((name) => !isBound(name) && limits[name] > 0)
  const events = [...(hasFaults ? [] : ['no faults']), limitsText(limits)].filter((text) => text !== '').join(', ')
  const parties = [...nodes, ...(clients === 0 ? [] : [count(clients, 'client')])].join(', ')
  const caveat = narrower.size === known.length ? ', but no configuration combines all of these' : ''
  return `${narrower.size > 0 ? 'up to ' : ''}${parties}; ${events}${caveat}`
}
