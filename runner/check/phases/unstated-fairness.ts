/**
 * Withdraws the pass of a machine's liveness property that states no fairness, and advises the least fairness that gives the pass
 * back. If that includes a fault, the user sees that the design needs the fault in order to go on.
 *
 * It reads the direct runs' list of such properties, and adds an `undecided` fact for each. It follows the doubts, because any other
 * reason for `unknown` would remain once the fairness is stated, and so is reported first.
 */

import { assumptionAdviceText, valueLiteral } from '../../../kernel/base/assumption-advice/index.js'
import { listText } from '../../../kernel/base/index.js'
import type { SharedPhase, SharedState } from '../check-state.js'

/** Each action costs a trial. */
const TRIED_ACTIONS_MAX = 12

export const askForFairness: SharedPhase = {
  isMandatory: true,
  async run(state) {
    for (const { property, where, actions } of state.evidence.direct?.unstatedFairness ?? []) {
      if (!state.verdicts().some(({ name, verdict }) => name === property && verdict === 'valid')) continue
      const weak = await neededActions(state, property, actions)
      const advice = assumptionAdviceText({
        question: `Does the real system always take ${listText(weak)} in the end, which it need not do with a fault?`,
        edit: `add the option ${valueLiteral({ fairness: { weak } })}`,
        unchecked: `the runs that postpone ${weak.length === 1 ? 'it' : 'one of them'} forever`,
      })
      const reason = `no violation if every action is fair, but it states no fairness${where}. ${advice.slice(0, -1)}`
      state.ledger.add({ type: 'undecided', property, gap: { cause: 'undecided', reason } })
    }
  },
}

/**
 * Leaves out each action without whose fairness a complete search still finds no violation. With several configurations it leaves out
 * none, since another configuration may need what this one does not.
 */
async function neededActions(
  state: SharedState,
  property: string,
  actions: readonly string[],
): Promise<readonly string[]> {
  const { checkAssuming, target, stop } = state.inputs
  const hasOneConfig = Object.keys(target.protocol.definition.configs).length === 1
  const isSearched = state.ledger.about(property).searched?.end === 'complete'
  if (checkAssuming === undefined || !hasOneConfig || !isSearched || actions.length > TRIED_ACTIONS_MAX) return actions
  let needed = actions
  for (const action of actions.toReversed()) {
    const weak = needed.filter((each) => each !== action)
    if (weak.length === 0 || stop.reason() !== undefined) break
    const { ledger, properties } = await checkAssuming({ fairness: { property, weak } }, property)
    const hasPassed = properties.some(({ name, verdict }) => name === property && verdict === 'valid')
    if (hasPassed && ledger.about(property).searched?.end === 'complete') needed = weak
    // The configuration is too large for the trials that would follow.
    else if (hasPassed) break
  }
  return needed
}
