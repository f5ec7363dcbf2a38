/**
 * Withdraws the pass of a machine's liveness property that states no fairness, and advises the least fairness that gives the pass
 * back. If that includes a fault, the user sees that the design needs the fault in order to go on.
 *
 * It reads the direct runs' list of such properties, and adds an `undecided` fact for each. It follows the doubts, because any other
 * reason for `unknown` would remain once the fairness is stated, and so is reported first.
 */

import { assumptionAdviceText, valueLiteral } from '../../../kernel/base/assumption-advice/index.js'
import { listText } from '../../../kernel/base/index.js'
import { expectationIn } from '../../../properties/internal.js'
import { propertiesFor, type Suite } from '../../../properties/kinds/index.js'
import type { SharedPhase, SharedState } from '../check-state.js'

/** Each action costs a trial in each configuration. */
const TRIALS_MAX = 36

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

const shouldHoldIn = (suite: Suite, config: string, property: string): boolean =>
  propertiesFor(suite, config).some(
    (each) => each.name === property && expectationIn(suite, each, config).type === 'holds',
  )

/** Leaves out each action without whose fairness a complete search of every configuration still finds no violation. */
async function neededActions(
  state: SharedState,
  property: string,
  actions: readonly string[],
): Promise<readonly string[]> {
  const { checkAssuming, target, stop } = state.inputs
  const others = Object.keys(target.protocol.definition.configs).filter(
    (config) => config !== target.config && shouldHoldIn(target.suite, config, property),
  )
  const configs = [undefined, ...others]
  const isSearched = state.ledger.about(property).searched?.end === 'complete'
  if (checkAssuming === undefined || !isSearched || actions.length * configs.length > TRIALS_MAX) return actions
  const answerWith = async (weak: readonly string[]): Promise<'proved' | 'too large' | 'no pass'> => {
    for (const config of configs) {
      const { ledger, properties } = await checkAssuming({ fairness: { property, weak } }, property, config)
      if (!properties.some(({ name, verdict }) => name === property && verdict === 'valid')) return 'no pass'
      if (ledger.about(property).searched?.end !== 'complete') return 'too large'
    }
    return 'proved'
  }
  let needed = actions
  for (const action of actions.toReversed()) {
    const weak = needed.filter((each) => each !== action)
    if (weak.length === 0 || stop.reason() !== undefined) break
    const answer = await answerWith(weak)
    if (answer === 'too large') break
    if (answer === 'proved') needed = weak
  }
  return needed
}
