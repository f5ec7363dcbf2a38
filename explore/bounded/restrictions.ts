/**
 * Restrictions of a configuration: the same cluster with fewer events. Every run of a restriction is a run of the
 * configuration, and a search of it gets many steps deeper within the same number of states.
 */
import { BUDGETS, type BudgetName, eventOfBudget, prerequisitesOf } from '../../kernel/base/events/index.js'
import type { Budgets, System, SystemOptions } from '../../kernel/index.js'
import type { EventRestriction } from '../exhaustive/explicit/event-restriction.js'

export interface Restriction {
  /** Maximum number of operations of each client. Absent if all are kept. */
  readonly operations?: number
  /** The budgets that are lowered. */
  readonly budgets: Partial<Budgets>
  /** The only nodes whose timers fire. Absent if all do. */
  readonly timersAt?: readonly string[]
  /** Whether a message is delivered only if it changes its receiver or completes an operation. */
  readonly onlyStateChanges: boolean
}

/** On an unordered network, the last two add little to a message that is merely never delivered. */
const TRIED_LAST: readonly BudgetName[] = ['gray', 'giveUp', 'loss', 'partition']

/** Each fault that can occur by itself, followed by the budgets that depend on it, such as that of its recovery. */
export const FAULT_GROUPS: readonly (readonly BudgetName[])[] = BUDGETS.filter(
  (name) => eventOfBudget(name).isFault && prerequisitesOf(name).length === 0,
)
  .sort((a, b) => TRIED_LAST.indexOf(a) - TRIED_LAST.indexOf(b))
  .map((fault) => [fault, ...BUDGETS.filter((name) => prerequisitesOf(name).includes(fault))])

/** Two rivals suffice for a conflict. */
const TIMER_NODES_PER_ROLE = 2
/** Two rounds for each rival, or one if operations take their share of the steps. */
const TIMEOUTS_WITHOUT_OPERATIONS = 4
const TIMEOUTS_WITH_OPERATIONS = 2

/** Lists the distinct restrictions, those that reach deepest first. */
export function restrictionsOf({ cluster }: System): Restriction[] {
  const { budgets, nodes, clients, fifo } = cluster
  const timerNodes = nodes.filter(
    (node) => nodes.filter(({ role }) => role === node.role).indexOf(node) < TIMER_NODES_PER_ROLE,
  )
  const restrictsTimers = budgets.timeout > 0 && timerNodes.length < nodes.length
  const restrict = (wanted: number, faults: readonly BudgetName[], timeouts?: number): Restriction => {
    // A workload that is not JSON cannot be cut.
    const isCut = clients.some(({ length }) => length > wanted) && (wanted === 0 || cluster.workload !== null)
    const dropped = BUDGETS.filter((name) => budgets[name] > 0 && name !== 'timeout' && !faults.includes(name))
    const hasOperations = wanted > 0 && clients.some(({ length }) => length > 0)
    const timeout = timeouts ?? (hasOperations ? TIMEOUTS_WITH_OPERATIONS : TIMEOUTS_WITHOUT_OPERATIONS)
    return {
      ...(isCut && { operations: wanted }),
      budgets: {
        ...Object.fromEntries(dropped.map((name) => [name, 0])),
        ...(timeout < budgets.timeout && { timeout }),
      },
      ...(restrictsTimers && { timersAt: timerNodes.map(({ id }) => id) }),
      // Reads and recoveries need replies that change nothing, and an undelivered message blocks a FIFO link.
      onlyStateChanges: !hasOperations && !faults.some((name) => eventOfBudget(name).stopsNode) && !fifo,
    }
  }
  const faultGroups = FAULT_GROUPS.filter(([fault]) => budgets[fault!] > 0)
  const all = [
    restrict(0, []),
    restrict(1, []),
    ...faultGroups.flatMap((faults) => [...(faults[0] === 'giveUp' ? [] : [restrict(0, faults)]), restrict(1, faults)]),
    restrict(Infinity, []),
    restrict(0, [], Infinity),
    restrict(1, [], Infinity),
  ]
  const distinct = new Map(all.map((restriction) => [JSON.stringify(restriction), restriction]))
  distinct.delete(JSON.stringify({ budgets: {}, onlyStateChanges: false }))
  return [...distinct.values()]
}

/** Returns the search options of a restriction of `system`, which was set up with `given`. */
export function restrictedOptions(
  { cluster }: System,
  given: SystemOptions,
  { operations, budgets, timersAt, onlyStateChanges }: Restriction,
): { readonly system: SystemOptions; readonly restriction: EventRestriction } {
  const workload = cluster.clients.map((_, client) => cluster.workload?.[client]?.slice(0, operations) ?? [])
  const timerNodes = timersAt?.map((name) => cluster.nodes.findIndex(({ id }) => id === name))
  return {
    system: {
      ...given,
      faults: { ...cluster.budgets, ...budgets },
      ...(operations !== undefined && { workload }),
      // The replay of a violation checks the purity of its steps.
      checkPurity: false,
    },
    restriction: { timerNodes, onlyStateChanges },
  }
}
