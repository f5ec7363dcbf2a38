/** Phrases for the liveness results of a check. */
import { applicableFaults } from '../../loading/fault-budgets.js'
import type { CheckContext } from '../report-context.js'
import type { CheckedProperty } from '../result.js'
import type { TargetOutcome } from '../target-outcome.js'
import { commandForTarget } from './commands.js'

/** The outcome of a valid liveness property. */
export function livenessPassText({ upTo, view }: Pick<CheckedProperty, 'upTo' | 'view'>): string {
  const scope = upTo === undefined ? 'proved' : `passed up to ${upTo}`
  return view === undefined ? scope : `${scope}; states compared by the view '${view}'`
}

/** The command that searches the states which the check did not reach; undefined if there are none. */
export function furtherLivenessSearch(
  { target, unfinishedLiveness = [] }: TargetOutcome,
  { faults }: CheckContext,
): string | undefined {
  if (unfinishedLiveness.length === 0) return undefined
  // Without --all, a safety violation would end the search before liveness is checked.
  return `${commandForTarget('exhaust', target, { config: target.config, faults: applicableFaults(target, faults) })} --all`
}
