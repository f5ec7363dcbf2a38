/**
 * Withdraws the passes that are not proofs, in a configuration that must be proved. `check` and `exhaust` share this
 * phase, and all their reports follow from its facts, so none of them can show such a pass.
 *
 * A proof covers the scope that the model declares: its budgets, its bounds, the horizon of its clock and its
 * constraint. Any limit that the search adds to those makes it a mere pass.
 *
 * It stands after all other phases that add facts, since any other reason for `unknown` says more.
 */
import type { LedgerVerdict } from '../../../explore/verdicts/ledger/index.js'
import { isReachability } from '../../../kernel/base/property-kinds/index.js'
import { propertyTitle } from '../../../traces/index.js'
import { count } from '../../../traces/render/index.js'
import type { SharedPhase, SharedState } from '../check-state.js'
import { restsOnAssumption } from '../proof.js'
import { programLimitsOf } from '../streams/facts.js'
import { requiresProof } from './requirement.js'

const SMALLER = 'make the configuration smaller'

export const withdrawUnprovedPasses: SharedPhase = {
  isMandatory: true,
  run(state) {
    if (!requiresProof(state.target)) return
    for (const property of state.verdicts()) {
      if (property.verdict !== 'valid' || isReachability(property)) continue
      const obstacle = obstacleInSearch(state, property) ?? obstacleInScope(state)
      if (obstacle === undefined) continue
      const gap = { cause: 'unproved', reason: `the suite requires a proof, but ${obstacle}` } as const
      state.ledger.add({ type: 'unexercised', property: property.name, gap })
    }
  },
}

/** Says why no search has judged the property in every state, and what to do. Returns `undefined` if one has. */
function obstacleInSearch(state: SharedState, { name, upTo }: LedgerVerdict): string | undefined {
  const { ledger, evidence, inputs } = state
  if (ledger.holdsEverywhere(name) && upTo === undefined) return undefined
  const { searched } = ledger.about(name)
  if (searched?.end === 'complete') {
    if (upTo !== undefined)
      return `it passed only up to ${upTo}; remove that bound, or keep the property out of this configuration with \`only\``
    return searched.gap?.reason ?? `there are too many states to check progress from each; ${SMALLER}`
  }
  const violated = state.verdicts().find(({ verdict, expected }) => verdict === 'invalid' && expected !== 'refuted')
  if (violated !== undefined && searched?.end !== 'states')
    return `the violation of '${propertyTitle(violated)}' ended the search`
  const stopped = inputs.stop.reason()
  if (stopped !== undefined) return `the search was stopped: ${stopped}`
  if (searched?.end === 'depth') return 'the search ended at its depth; leave out --depth'
  if (searched?.end === 'states') {
    // Liveness gets no large search in a configuration that was too large for the search for safety.
    const safety = evidence.searched?.requested
    const states = safety?.isComplete === false ? safety.states : searched.limit
    return `the search reached its limit after ${count(states, 'state')}; give it more with --states, or ${SMALLER}`
  }
  if (evidence.isCutShort) return `the search did not finish; ${SMALLER}`
  return searched?.gap?.reason ?? 'there was no search; leave out --states and --path'
}

/** The same for a complete search that has covered less than the model declares. */
function obstacleInScope({ target, evidence, diagnostics }: SharedState): string | undefined {
  const search = evidence.searched?.requested
  if (restsOnAssumption(target, search?.declarations))
    return 'the search could not verify its reductions; use exhaust --reductions none'
  if (search?.freeTimerStates !== undefined)
    return "the search ended only with the added timers counted against the bound on timeouts; state the variant's own bounds"
  if (programLimitsOf([search?.diagnostics, diagnostics.toReport()]).oneStream)
    return 'the code draws random values, and the search covers one stream of them; give it fixed values'
  return undefined
}
