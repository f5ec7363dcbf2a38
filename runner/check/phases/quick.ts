/** A round beyond `--quick` looks for one missing result. If its runs or its bounded search find that, it needs no deeper search. */
import { breaksContract } from '../bail.js'
import type { CheckPhase } from '../check-state.js'
import { hasAnswer, isBeyondQuick } from '../early-answer.js'

/** The later phases still run, with smaller budgets, because they also judge what the runs have found. */
export const shortenExtraRound: CheckPhase = {
  async run(state) {
    const { guided, isLast } = state.round
    if (state.lemmaRound === state.rounds && !breaksContract(state.verdicts())) return
    if (!isBeyondQuick(state) || isLast || guided?.isRequested || !hasAnswer(state, state.assessment())) return
    state.round = { ...state.round, hasLateRuns: false, guided: guided && { ...guided, steps: 0 } }
  },
}
