/**
 * Searches the time beyond the clock's horizon, which is the last time that the other searches reach.
 *
 * It reads the deadlines that the bounded search met (`evidence.searched`), and which properties have passed or are
 * unreached so far. It adds the facts of `explore/bounded/deadline-facts.ts` to the ledger, and notes the searches
 * themselves for the report.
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
    // A `sometimes` that no state within the horizon satisfies may still be reached here.
    if (search === undefined || breaksContract(verdicts.filter((each) => !ledger.isUnreachable(each)))) return
    // Another configuration has failed, and the user will change the model next. So the search is worthwhile only if
    // this configuration would otherwise be reported as proved.
    if (evidence.isCutByOtherConfig && !search.isComplete) return
    const limits = { states: plan.searchStates, runs: plan.scaleRuns ?? plan.runs }
    const declared = { target, faults: plan.faults, verdicts, search, limits, seed: plan.seed }
    const found = await runPastDeadlines(inputs.pool, declared, inputs.stop)
    if (found === undefined || found.searches.length === 0) return
    state.note({ laterSearches: found.searches })
    ledger.add(...found.facts)
  },
}
