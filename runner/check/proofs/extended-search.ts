/**
 * The higher state limits with which `check` may still prove a simulation or a machine. The search itself decides how
 * much of them it can afford (`explore/exhaustive/explicit/state-limit.ts`).
 */
import { modelKind } from '../../../kernel/index.js'
import type { CheckState } from '../check-state.js'
import { breaksContract } from '../goal.js'

const CHEAP_STATES_FACTOR = 10

const hasCheapStates = ({ target }: CheckState): boolean => modelKind(target.protocol).hasCheapStates

/**
 * The usual limit of a simulation was divided by the cost of running a program, but states that run no program are as
 * cheap as those of a pure model. A target that has failed gets no higher limit, since it needs no proof.
 */
export function extendedStatesOf(state: CheckState): number | undefined {
  const { runtime } = state.target.protocol.definition
  const { extendsSearch, searchStates } = state.round
  if (!extendsSearch || breaksContract(state.verdicts())) return undefined
  if (hasCheapStates(state)) return searchStates * CHEAP_STATES_FACTOR
  return runtime?.extendsSearch ? searchStates * runtime.stepCost : undefined
}

/** If the extended search of a machine has ended, its liveness search gets as many states, and is sure to end too. */
export function extendedLivenessStatesOf(state: CheckState): number | undefined {
  const { round, evidence } = state
  const search = evidence.searched?.requested
  const isExtended = round.extendsSearch && search?.isComplete && search.states >= round.livenessStates.initial
  return isExtended && hasCheapStates(state) && !breaksContract(state.verdicts()) ? search.states + 1 : undefined
}
