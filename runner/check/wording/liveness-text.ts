/**
 * Phrases for the liveness results of a check. A liveness pass often holds only up to some limit, such as a number of
 * states or timeouts. These phrases state that limit, so that the pass is not taken for a proof, and give the command
 * that searches further.
 */

import type { LivenessCut } from '../../../explore/exhaustive/index.js'
import type { BudgetName } from '../../../kernel/base/events/index.js'
import { listText } from '../../../kernel/base/index.js'
import { isSearchedIn } from '../../../properties/internal.js'
import { shellCommand } from '../../platform/shell-command.js'
import type { CheckContext } from '../report-context.js'
import type { CheckedProperty } from '../result.js'
import type { TargetOutcome } from '../target-outcome.js'
import { countOfBudget } from './faults-text.js'
import { commandInSetting } from './target-commands.js'

/** The outcome of a valid liveness property. `within` qualifies a proof. */
export function livenessPassText({ upTo, view }: Pick<CheckedProperty, 'upTo' | 'view'>, within: string): string {
  const scope = upTo === undefined ? `proved${within}` : `passed up to ${upTo}`
  return view === undefined ? scope : `${scope}; states compared by the view '${view}'`
}

/** Whether a search has met an action at which `exhaust` would stop too. */
export const isTooWideToExhaust = ({ searched, isTooWideForAnySearch }: TargetOutcome): boolean =>
  isTooWideForAnySearch === true || searched?.requested.isTooWideForAnySearch === true

/** The command that searches the states which the check did not reach; undefined if there are none. */
export function furtherLivenessSearch(outcome: TargetOutcome, { faults }: CheckContext): string | undefined {
  const { target, unfinishedLiveness = [] } = outcome
  if (unfinishedLiveness.length === 0 || isTooWideToExhaust(outcome)) return undefined
  const command = commandInSetting('exhaust', target, faults)
  const { suite, config } = target
  const declared = suite.exhaustive.find(({ name }) => name === config)
  // `exhaust` skips some properties in this configuration unless `--property` names them.
  const leftOut = suite.properties.find(
    (each) =>
      unfinishedLiveness.includes(each.name) &&
      (declared ? declared.without?.includes(each.name) : !isSearchedIn(suite, each, config)),
  )
  if (leftOut !== undefined) return `${command} ${shellCommand(['--property', leftOut.name])}`
  // Without --all, a safety violation would end the search before liveness is checked.
  return `${command} --all`
}

/** Matches a budget or bound in the text of `LivenessCut.bounds`, such as `timeout ≤ 2`. */
const SPENT_BUDGET = /(?:^|, )(\w+) ≤ (\d+)/g

/**
 * Says what the liveness passes leave unchecked, for example `liveness in runs that need more than 2 timeouts`. Each of
 * `cuts` has the limits at which one search cut behaviours short. Returns nothing if no pass was limited.
 */
export function livenessGaps(cuts: readonly LivenessCut[]): string[] {
  const budgets = cuts.flatMap(({ bounds }) =>
    [...bounds.matchAll(SPENT_BUDGET)].map(([, name, limit]) => countOfBudget(name as BudgetName, Number(limit))),
  )
  const others = cuts.flatMap(({ bounds }) => bounds.replace(SPENT_BUDGET, '').replace(/^, /, '') || [])
  const either = (limits: readonly string[]): string => listText([...new Set(limits)], 'or')
  const parts = [
    ...(others.length === 0 ? [] : [`beyond ${either(others)}`]),
    ...(budgets.length === 0 ? [] : [`in runs that need more than ${either(budgets)}`]),
  ]
  // "Runs that need more than 2 timeouts" are plainly unfinished, so the remark is added only if no budget is named.
  const waiting =
    budgets.length === 0 && cuts.some(({ isWaiting }) => isWaiting) ? ', where some runs are unfinished' : ''
  return parts.length === 0 ? [] : [`liveness ${parts.join(', and ')}${waiting}`]
}
