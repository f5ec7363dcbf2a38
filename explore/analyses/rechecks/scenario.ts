/** Compares a patched configuration with the failing one. A change of settings must keep the scenario: the clients and the faults. */
import { BUDGETS, canonicalText, type System, toJson } from '../../../kernel/index.js'
import { isSameValue } from '../../vary/config-patches.js'

type Cluster = System['cluster']

/** Names the part of the scenario that differs, if any. More timeouts or clock ticks only add behaviours, and are allowed. */
export function findScenarioChange(before: Cluster, after: Cluster): string | undefined {
  if (!isSameValue(listOperations(before), listOperations(after))) return "the clients' operations"
  const budget = BUDGETS.find((name) =>
    name === 'timeout' ? after.budgets[name] < before.budgets[name] : after.budgets[name] !== before.budgets[name],
  )
  if (budget !== undefined) return `the ${budget} budget`
  const isShorter = (after.clock?.horizon ?? 0) < (before.clock?.horizon ?? 0)
  if (isShorter || describeClock(before) !== describeClock(after)) return 'the assumptions about clocks'
  const forgeries = new Set(listLies(after))
  return listLies(before).every((forgery) => forgeries.has(forgery)) ? undefined : 'the Byzantine faults'
}

const listOperations = ({ workload, clients, nodes }: Cluster): unknown =>
  workload ??
  clients.map((own) =>
    own.flatMap(({ options }) => options.map(({ invocation, nodes: at }) => [invocation, at.map((i) => nodes[i]!.id)])),
  )

const describeClock = ({ clock }: Cluster): string =>
  [clock?.jumps, clock?.skew, clock?.synchronous, clock?.maxDelay, clock?.punctual].join(' ')

const listLies = ({ forgeries, nodes }: Cluster): string[] =>
  forgeries.map(({ from, to, message }) => canonicalText(toJson([nodes[from]!.id, nodes[to]!.id, message])))
