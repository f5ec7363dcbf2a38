/**
 * Searches the time beyond the clock's horizon, which is the last time that the other searches reach.
 *
 * It reads the deadlines that the bounded search met (`evidence.searched`), and which properties have passed so far. It
 * adds the violations that it finds to the ledger, and a `later` fact for each property that passes there too. That
 * fact changes a verdict only if the pass was vacuous before. The searches themselves are noted for the report.
 *
 * It is the first closing phase. It needs the last bounded search, and the phases after it must still compare and
 * report its violations.
 */
import { runPastDeadlines } from '../../deadlines/index.js'
import type { SharedPhase } from '../check-state.js'
import { breaksContract } from '../goal.js'

export const searchLaterHorizons: SharedPhase = {
  async run(state) {
    const { target, ledger, evidence, plan, inputs } = state
    const search = evidence.searched?.requested
    const verdicts = state.verdicts()
    if (search === undefined || breaksContract(verdicts)) return
    // Another configuration has failed, and the user will change the model next. So the search is worthwhile only if
    // this configuration would otherwise be reported as proved.
    if (evidence.isCutByOtherConfig && !search.isComplete) return
    const limits = { states: plan.searchStates, runs: plan.scaleRuns ?? plan.runs }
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
