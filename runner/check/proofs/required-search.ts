/**
 * The searches of `check` for a proof that the suite requires.
 *
 * They have their whole limits in the first round, after its few runs, so a configuration that they prove gets no
 * further round. They are the ordinary searches for safety and liveness, and add the same facts and evidence. If they
 * end without a proof, the later rounds go on looking for a violation.
 */
import { runPhases } from '../../../explore/verdicts/ledger/index.js'
import type { CheckPhase, CheckState } from '../check-state.js'
import { breaksContract } from '../goal.js'
import { searchWithinLimit } from '../phases/bounded.js'
import { searchLiveness } from '../phases/liveness.js'
import { phaseMemory } from '../phases/memory.js'
import type { SamplingPlan } from '../sampling-plan.js'
import { requiresProof } from './requirement.js'

/**
 * The limits of the large search, as multiples of the usual states. For a model with pure handlers they are 10 million
 * states and 4 million calls, so that a model with infinitely many states fails within about a minute.
 */
const LARGE_SEARCH = { states: 50, calls: 20 }

const memoryOf = phaseMemory(() => ({ hasSearched: false }))

export const searchForProof: CheckPhase = {
  async run(state) {
    const [{ round, evidence }, memory] = [state, memoryOf(state)]
    if (!requiresProof(state.target) || round.isProbe || memory.hasSearched) return
    memory.hasSearched = true
    const attempts = attemptsOf(state.plan)
    for (const limits of attempts) await searchWithin(state, searchWithinLimit, limits)
    // The liveness search has no reductions, so it cannot finish with fewer states than the search for safety took.
    const { isComplete = true, states = 0 } = evidence.searched?.requested ?? {}
    for (const limits of attempts)
      if (isComplete && limits.searchStates >= states) await searchWithin(state, searchLiveness, limits)
  },
}

type Attempt = Pick<SamplingPlan, 'searchStates' | 'callsMax' | 'skipsSymbolic'>

/** The usual limit comes first, because the symbolic search that follows it proves some very large configurations. */
function attemptsOf({ livenessStates, hasGivenStates }: SamplingPlan): Attempt[] {
  // Of the plan's limits, this is the one that `--quick`, `--runs` and the other configurations do not lower.
  const { max: states } = livenessStates
  if (states === 0) return []
  const usual = { searchStates: states, skipsSymbolic: false }
  const large = {
    searchStates: states * LARGE_SEARCH.states,
    callsMax: states * LARGE_SEARCH.calls,
    skipsSymbolic: true,
  }
  return hasGivenStates ? [usual] : [usual, large]
}

async function searchWithin(state: CheckState, search: CheckPhase, limits: Attempt): Promise<void> {
  if (breaksContract(state.verdicts())) return
  const { round } = state
  const livenessStates = { initial: limits.searchStates, max: limits.searchStates }
  state.round = { ...round, ...limits, livenessStates, restrictionStates: 0, extendsSearch: false }
  await runPhases([search], state)
  state.round = round
}
