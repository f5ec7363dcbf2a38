/**
 * Lowers the limits of a round to what a model with costly steps can afford.
 *
 * It reads the extra work of the random runs. It adds nothing to the ledger, but lowers the limits of `state.round`, and notes the
 * cause for the report.
 *
 * It follows the random runs, which end by themselves once their allowance is spent. It precedes all searches, including that for
 * cycles, which would otherwise make the remaining runs itself.
 */
import { type ExtraWork, totalOf } from '../../../kernel/run/extra-work/index.js'
import type { CheckPhase, CheckState } from '../check-state.js'
import { FIRST_ROUND, ROUND_GROWTH, type Round } from '../rounds.js'
import { withAffordableWork } from '../run-work.js'

/** If every step costs the same, the second halves of the runs have half of the work. If the cost grows linearly, they have three quarters. */
const GROWING_LATE_SHARE = 2 / 3

export const fitRoundToWork: CheckPhase = {
  isMandatory: true,
  run(state) {
    const { round, runs } = state
    const affordable = withAffordableWork(round, runs)
    if (affordable === round) return
    const isGrowing = runs.lateWork > GROWING_LATE_SHARE * totalOf({ ...runs.extraWork, calls: 0 })
    state.round = isGrowing && !round.hasGivenStates ? withoutLargestSearches(affordable, state) : affordable
    state.note({
      costlySteps: { cause: mainCauseOf(isGrowing ? { ...runs.extraWork, calls: 0 } : runs.extraWork), isGrowing },
    })
  },
}

/** The largest searches are made in the hope of a proof, which states that still grow at the end of the runs do not allow. */
function withoutLargestSearches(round: Round, { plan, evidence }: CheckState): Round {
  const limitOf = (whole: number): number =>
    Math.max(ROUND_GROWTH * FIRST_ROUND.states, Math.ceil(whole / ROUND_GROWTH))
  const isNeedless = evidence.searched !== undefined && round.searchStates > limitOf(plan.searchStates)
  const max = Math.min(round.livenessStates.max, limitOf(plan.livenessStates.max))
  return {
    ...round,
    searchStates: isNeedless ? 0 : round.searchStates,
    livenessStates: { ...round.livenessStates, initial: Math.min(round.livenessStates.initial, max), max },
  }
}

/** Defaults to `calls`, because a guided search can be too costly in its calls even if the runs had no extra work. */
const mainCauseOf = (work: ExtraWork): keyof ExtraWork =>
  (Object.keys(work) as (keyof ExtraWork)[]).reduce((most, cause) => (work[cause] > work[most] ? cause : most), 'calls')
