/** Searches past the deadlines beyond the clock's horizon. A pass there matters only if it was vacuous before. */
import { runPastDeadlines } from '../../deadlines/index.js'
import { breaksContract } from '../bail.js'
import type { CheckPhase } from '../check-state.js'

export const searchLaterHorizons: CheckPhase = {
  async run(state) {
    const { target, ledger, evidence, plan, inputs } = state
    const search = evidence.searched?.requested
    const verdicts = state.verdicts()
    if (search === undefined || breaksContract(verdicts)) return
    // The user's next step is to fix the model, so only a proof is still worth the search.
    if (evidence.isCutByOtherConfig && !search.isComplete) return
    const limits = { states: plan.searchStates, runs: plan.runs }
    const declared = { target, faults: plan.faults, verdicts, search, limits, seed: plan.seed }
    const found = await runPastDeadlines(inputs.pool, declared, inputs.stop)
    if (found === undefined || found.searches.length === 0) return
    state.note({ laterSearches: found.searches })
    for (const { passed, proved } of found.searches)
      for (const property of passed) ledger.add({ type: 'later', property, isProved: proved.includes(property) })
    for (const { trace, threw } of found.violations) {
      const origin = { searchedSteps: trace.steps.length, ...(threw && { reason: threw }) }
      ledger.add({
        type: 'witness',
        property: trace.property.name,
        source: 'search',
        verdict: 'invalid',
        origin,
        trace,
      })
    }
  },
}
