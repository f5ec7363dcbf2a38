/** What the searches for a shorter counterexample may spend. The unit is the time that it takes to find a state of a protocol. */
import type { Run, System } from '../../kernel/index.js'
import { SHRINK_SHARES, ShrinkBudget } from '../../traces/shrink/index.js'
import type { SearchWorkers } from '../engine/engine.js'

/** Default state limit: about one second of search. */
export const PROOF_STATES = 200_000

/** Setting up a search takes about as long as finding this many states. */
export const SETUP_WORK = 3_000
/** So does a call of the user's code that no cache answers. */
export const PROOF_CALL_WORK = 5

/**
 * The share of the searches while the user waits for the counterexample. Those of a protocol get more, because they also simplify its
 * scenario, and so decide how readable it is. Those of a machine can only save steps.
 */
const PROMPT_SHARE = { forProtocol: 500_000, forMachine: 60_000 }

/** A state limit above the default raises the share of the searches in proportion. */
export function shrinkBudgetFor(states: number): ShrinkBudget {
  return new ShrinkBudget({ ...SHRINK_SHARES, search: SHRINK_SHARES.search * Math.max(1, states / PROOF_STATES) })
}

/** The budget for a counterexample that is to be printed at once. If its searches are not spent, a larger one gives the same trace. */
export const promptBudgetFor = ({ native }: System): ShrinkBudget =>
  new ShrinkBudget({ ...SHRINK_SHARES, search: native ? PROMPT_SHARE.forMachine : PROMPT_SHARE.forProtocol })

export interface ProofOptions {
  /** The limit of each search. */
  readonly states: number
  /** Pays for all searches. Once its share is spent, a search decides nothing. Default: no limit. */
  readonly budget?: ShrinkBudget | undefined
  readonly shouldStop?: () => boolean
  /** Worker threads for the searches. Default: none. */
  readonly searchWorkers?: SearchWorkers | undefined
}

export interface ShorterRunSearch {
  /** Whether the search proved that no run in its scope violates the property in fewer steps. */
  readonly isShortest: boolean
  readonly states: number
  /** The first shortest violating run, if the search reached one. */
  readonly run?: Run
  /** Set if that run needs no search of its own to be proved shortest. */
  readonly isRunShortest?: true
}

const LEVELS_MIN = 5

/**
 * Predicts whether a search will exceed `states` before it covers this length. It extrapolates the current growth
 * over only `part` of the remaining levels, because growth slows as operations and faults are used up.
 */
export function willExceedLimit(levels: readonly number[], length: number, states: number, part = 1 / 2): boolean {
  const last = levels.length - 2
  if (last < LEVELS_MIN) return false
  const rate = levels[last]! / levels[last - 1]!
  return levels[last]! * rate ** ((length - 1 - last) * part) > states
}
