/** What a search left unchecked because of the timers that a variant adds. */
import type { SearchReport } from '../../explore/exhaustive/index.js'
import { addedTimersOf } from '../../kernel/internal.js'
import type { Target } from '../../runner/loading/index.js'
import { count } from '../../traces/render/index.js'

export const freeTimerGaps = ({ freeTimerStates: states }: SearchReport): string[] =>
  states === undefined
    ? []
    : [
        `added timers beyond the bound on timeouts, except in the first ${count(states, 'state')} of a search that did not finish`,
      ]

/** A base without a bound on timeouts has none to fall back to, so a timer that resends keeps the search from ending. */
export function unboundedTimerGaps({ protocol }: Target, { end, budgets }: SearchReport): string[] {
  const added = addedTimersOf(protocol.definition).join(', ')
  if (added === '' || budgets.timeout < Infinity || (end !== 'states' && end !== 'stop')) return []
  return [`no bound limits the added timers (${added}), so try --bounds '{"timeout":1}'`]
}
