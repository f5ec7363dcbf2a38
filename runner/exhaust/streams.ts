/**
 * A search covers one stream of random values. So that `exhaust` proves nothing that `check` would refute, real code that draws
 * gets the same other streams as in a check with the default options.
 */
import { withBackgroundBudgets } from '../check/background-budgets.js'
import type { SharedPhase } from '../check/check-state.js'
import { largestPlan } from '../check/group-plans.js'
import type { CheckFlags } from '../check/options.js'
import { checkStreams, needsStreams } from '../check/phases/streams.js'

export const checkStreamsByDefault: SharedPhase = {
  async run(state) {
    if (!needsStreams(state)) return
    const { target, plan, inputs } = state
    const flags = { seed: plan.seed, faults: plan.faults, workers: 1 } as CheckFlags
    const usual = largestPlan(flags, [{ targets: [target], isWholeSuite: false }], false)
    await checkStreams(state, await withBackgroundBudgets(inputs, target, usual))
  },
}
