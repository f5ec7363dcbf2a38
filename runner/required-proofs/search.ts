/**
 * The searches of `check` for a proof that the suite requires.
 *
 * They have their whole limits in the first round, after its few runs, so a configuration that they prove gets no
 * further round. They are the ordinary searches for safety and liveness, and add the same facts and evidence. If they
 * end without a proof, the later rounds go on looking for a violation.
 */
import { runPhases } from '../../explore/verdicts/ledger/index.js'
import type { CheckPhase, CheckState } from '../check/check-state.js'
import { breaksContract } from '../check/goal.js'
import { searchWithinLimit } from '../check/phases/bounded.js'
import { searchLiveness } from '../check/phases/liveness.js'
import { phaseMemory } from '../check/phases/memory.js'
import { requiresProof } from './requirement.js'

/** A required proof may have this many times the usual states: 10 million for a model with pure handlers. */
const STATES_FACTOR = 50

const memoryOf = phaseMemory(() => ({ hasSearched: false }))

export const searchForProof: CheckPhase = {
  async run(state) {
    const [{ round, evidence }, memory] = [state, memoryOf(state)]
    if (!requiresProof(state.target) || round.isProbe || memory.hasSearched) return
    memory.hasSearched = true
    const limits = stateLimitsOf(state)
    for (const states of limits) await searchWithin(state, searchWithinLimit, states)
    // The liveness search has no reductions, so it cannot finish with fewer states than the search for safety took.
    const { isComplete = true, states: needed = 0 } = evidence.searched?.requested ?? {}
    for (const states of limits) if (isComplete && states >= needed) await searchWithin(state, searchLiveness, states)
  },
}

/**
 * The usual limit comes first, because symbolic search follows each limit, and proves some large configurations long
 * before a breadth-first search would give up.
 */
function stateLimitsOf({ plan }: CheckState): number[] {
  // Of the plan's limits, this is the one that `--quick`, `--runs` and the other configurations do not lower.
  const usual = plan.livenessStates.max
  if (usual === 0) return []
  return plan.hasGivenStates ? [usual] : [usual, usual * STATES_FACTOR]
}

async function searchWithin(state: CheckState, search: CheckPhase, states: number): Promise<void> {
  if (breaksContract(state.verdicts())) return
  const { round } = state
  const limits = { searchStates: states, livenessStates: { initial: states, max: states }, restrictionStates: 0 }
  state.round = { ...round, ...limits, skipsSymbolic: false, extendsSearch: false }
  await runPhases([search], state)
  state.round = round
}
