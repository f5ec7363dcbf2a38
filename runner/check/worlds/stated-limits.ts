/**
 * A suite that limits a fault, as with `worlds: { faults: { crash: 2 } }`, claims to survive that many. Worlds have one kind of fault
 * in plenty and only a few runs each, so they can miss a bug that needs the second crash together with a duplicate. The named
 * configurations therefore get a short search with their budgets raised to the stated limits.
 */
import { ScenarioSpace } from '../../../explore/vary/index.js'
import type { BudgetName } from '../../../kernel/base/events/index.js'
import { isBound, STOPPING_FAULTS } from '../../../kernel/base/events/index.js'
import { isWithinLimits } from '../../../properties/kinds/world-limits/index.js'
import type { Target } from '../../loading/targets.js'

type Budgets = Readonly<Record<string, number>>
type Config = Readonly<Record<string, unknown>>

/** The work on each such configuration. */
export const EFFORT_AT_LIMITS = { start: 0, runs: 200, searchStates: 20_000 } as const
const CONFIGS_MAX = 3

/** A fault that the configuration does not have stays out, as in every world. Nodes that restart there restart here too. */
function raisedBudgets(own: Budgets, limit: number | Budgets): Budgets {
  const mostOf = (kind: string): number | undefined => (typeof limit === 'number' ? limit : limit[kind])
  const raised = Object.fromEntries(
    Object.entries(own).map(([kind, count]) => {
      const most = mostOf(kind) ?? Infinity
      return [kind, count > 0 && most < Infinity && !isBound(kind as BudgetName) ? Math.max(count, most) : count]
    }),
  )
  const addedStops = STOPPING_FAULTS.reduce((sum, kind) => sum + (raised[kind] ?? 0) - (own[kind] ?? 0), 0)
  return own.restart
    ? { ...raised, restart: Math.min(mostOf('restart') ?? Infinity, own.restart + addedStops) }
    : raised
}

/** Returns all fields of each such configuration, and the same as `--config` takes them. */
export function configsAtLimits({ suite, protocol }: Target): { readonly fields: Config; readonly config: object }[] {
  const space = new ScenarioSpace(suite, protocol, [])
  const limited = space.fields.filter(({ name, field }) => 'budgets' in field && space.limits[name] !== undefined)
  const found = (limited.length === 0 ? [] : (space.bases as Config[])).flatMap((base) => {
    const raised = limited.map(({ name }) => [name, raisedBudgets((base[name] ?? {}) as Budgets, space.limits[name]!)])
    const fields = { ...base, ...Object.fromEntries(raised) }
    const config = space.abbreviate(fields)
    return typeof config !== 'string' && isWithinLimits(fields, space.limits) ? [{ fields, config }] : []
  })
  return found.slice(0, CONFIGS_MAX)
}
