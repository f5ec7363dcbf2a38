/** Questions about budgets that the table of events answers. */
import { EVENT_DEFINITIONS, type EventDefinition } from './kinds.js'
import type { MessageEffect } from './row.js'
import type { BudgetName, RecoveryName } from './table.js'

type BudgetedEvent = EventDefinition & { readonly budget: NonNullable<EventDefinition['budget']> }

/** A missing budget is 0. */
type Limits = { readonly [name in BudgetName]?: number }

const BUDGETED = EVENT_DEFINITIONS.filter((event): event is BudgetedEvent => event.budget !== null).sort(
  ({ budget: a }, { budget: b }) => Number(a.isBound ?? false) - Number(b.isBound ?? false) || a.position - b.position,
)
const BY_BUDGET: ReadonlyMap<string, BudgetedEvent> = new Map(BUDGETED.map((event) => [event.budget.name, event]))

/** The budgets that limit events per run, in the order in which they are serialised. */
export const BUDGETS: readonly BudgetName[] = BUDGETED.map(({ budget }) => budget.name)

export const eventOfBudget = (name: BudgetName): BudgetedEvent => BY_BUDGET.get(name)!

/** Whether the budget keeps a search finite. The others belong to faults and recoveries. */
export const isBound = (name: string): boolean => BY_BUDGET.get(name)?.budget.isBound === true

export const RECOVERIES: readonly RecoveryName[] = EVENT_DEFINITIONS.flatMap(({ name, isRecovery }) =>
  isRecovery ? (name as RecoveryName) : [],
)

/** The budgets that limit the matching events. A variation is limited by the budget of its fault. */
const budgetsLimiting = (matches: (event: EventDefinition) => boolean): BudgetName[] => [
  ...new Set(BUDGETED.filter(matches).map(({ spends }) => spends[0]!)),
]

/** The budgets of the faults that stop a node. */
export const STOPPING_FAULTS: readonly BudgetName[] = budgetsLimiting(({ stopsNode }) => stopsNode)

/** Returns the budgets of the faults that a recovery ends. */
export const faultsEndedBy = (name: BudgetName): BudgetName[] => budgetsLimiting(({ recovery }) => recovery === name)

/** Whether the budget limits what a crash does to its node's messages, and so adds no failure of its own to a scenario. */
export const isPartOfCrash = (name: string): boolean => BY_BUDGET.get(name)?.messages === 'drops'

/** Whether a limit only says what a crash means by default, so that reports neither list it nor miss its events. */
export const comesWithCrash = (name: string, limit: number): boolean => isPartOfCrash(name) && limit === Infinity

/** Returns the faults of which one needs a budget before this budget can be spent. Most budgets have none. */
export function prerequisitesOf(name: BudgetName): readonly BudgetName[] {
  const { isRecovery, node, spends } = eventOfBudget(name)
  if (isRecovery) return faultsEndedBy(name)
  return node?.where.up === false || isPartOfCrash(name) ? STOPPING_FAULTS : spends.filter((other) => other !== name)
}

const totalOf = (limits: Limits, names: readonly BudgetName[]): number =>
  names.reduce((sum, name) => sum + (limits[name] ?? 0), 0)

/** Returns the budget that a recovery needs to end every fault of a run. */
export const recoveriesNeeded = (limits: Limits, recovery: BudgetName): number =>
  totalOf(limits, faultsEndedBy(recovery))

/** Returns the budgets of the events that a run may have to wait for before it is quiescent. */
export const awaitedBudgets = (limits: Limits): BudgetName[] =>
  BUDGETED.filter(({ awaited, budget }) => awaited !== null && limits[budget.name])
    .filter(({ isRecovery, budget }) => !isRecovery || recoveriesNeeded(limits, budget.name) > 0)
    .map(({ budget }) => budget.name)

export const canStopNodes = (limits: Limits): boolean => totalOf(limits, STOPPING_FAULTS) > 0

/**
 * A handler writes and sends in one step, so only this fault can separate the two. A protocol with a `runtime` is real code and
 * keeps its sends, since the crash of a simulated program already falls between its effects.
 */
export const defaultUnsentBudget = ({ runtime }: { readonly runtime?: unknown }, limits: Limits): number =>
  runtime === undefined && canStopNodes(limits) ? Infinity : 0

/** Whether nodes can stop, and never return. Messages to such a node vanish. */
export const isCrashStop = (limits: Limits): boolean => !limits.restart && canStopNodes(limits)

export const hasFaultThat = (limits: Limits, effect: MessageEffect): boolean =>
  BUDGETED.some(({ messages, budget }) => messages === effect && limits[budget.name])

/** Whether some fault can begin a condition that no recovery ends. */
export const hasPermanentFault = (limits: Limits): boolean =>
  BUDGETED.filter(({ isFault, spends }) => isFault && spends.every((name) => limits[name])).some(
    ({ recovery, node }) => (recovery === null ? node?.effect.type === 'toggle' : !limits[recovery]),
  )
