/** Derives the rows of the table of faults from the table of events. */
import {
  BUDGETS,
  type BudgetName,
  eventOfBudget,
  isBound,
  isPartOfCrash,
  prerequisitesOf,
  RECOVERIES,
  recoveriesNeeded,
} from '../../../kernel/base/events/index.js'
import type { Budgets } from '../../../kernel/index.js'
import { countOfBudget } from '../wording/faults-text.js'

export type RowBudgets = Partial<Budgets>

export interface FaultKind {
  /** The budget that must be spent for the row to mean anything. */
  readonly name: BudgetName
  /** Set if its recovery never comes. It then cannot be combined with others, since they share the budget of that recovery. */
  readonly isPermanent?: true
  label(times: number): string
  faults(times: number): RowBudgets
}

/** The budgets that a row replaces. The bounds are not among them. */
export const FAULT_BUDGETS: readonly BudgetName[] = BUDGETS.filter((name) => !isBound(name))

function withRecoveries(faults: RowBudgets): RowBudgets {
  const recoveries = RECOVERIES.map((name) => [name, recoveriesNeeded(faults, name)]).filter(([, times]) => times !== 0)
  return { ...faults, ...Object.fromEntries(recoveries) }
}

/**
 * A crash is kept apart from a crash that loses its sends. A design may state that its sends are durable, and one row for both would
 * blame it for the assumption.
 */
function kindsOf(name: BudgetName): FaultKind[] {
  const [first] = prerequisitesOf(name)
  const { recovery } = eventOfBudget(name)
  if (isPartOfCrash(name))
    return [
      {
        name,
        label: (times) => `${countOfBudget(first!, times)} with restart, losing sends`,
        faults: (times) => withRecoveries({ [first!]: times, [name]: Infinity }),
      },
    ]
  const faults = (times: number): RowBudgets => withRecoveries({ ...(first && { [first]: times }), [name]: times })
  if (first !== undefined || recovery === null || eventOfBudget(recovery).isImplied)
    return [{ name, label: (times) => countOfBudget(name, times), faults }]
  return [
    { name, label: (times) => `${countOfBudget(name, times)} with ${recovery}`, faults },
    {
      name,
      isPermanent: true,
      label: (times) => countOfBudget(name, times).replace(' ', ' permanent '),
      faults: (times) => ({ [name]: times }),
    },
  ]
}

/** Each fault is followed by those that depend on it. */
export const faultKinds = (): FaultKind[] => {
  const faults = FAULT_BUDGETS.filter((name) => eventOfBudget(name).isFault)
  const roots = faults.filter((name) => prerequisitesOf(name).length === 0)
  return roots.flatMap((root) => [root, ...faults.filter((name) => prerequisitesOf(name)[0] === root)]).flatMap(kindsOf)
}

/** Allows each of the kinds once in the same run. Those that need a crash share one. */
export const oneOfEach = (kinds: readonly FaultKind[]): RowBudgets =>
  Object.assign({}, ...kinds.map((kind) => kind.faults(1)))
