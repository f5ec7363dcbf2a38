/** Withdraws the pass of a history that could not have failed. */
import type { Recorded } from '../../checkers/history/internal.js'
import { vacuityOf, vacuousResult } from '../../checkers/internal.js'
import { undecidedLattice } from '../../checkers/isolation/index.js'
import type { HistoryJudgement } from './outcome.js'

const OK = 1

export function withoutVacuousPass(judged: HistoryJudgement, recorded: Recorded): HistoryJudgement {
  const vacuous = vacuityOf(judged.result, hasSuccess(recorded))
  if (vacuous === undefined) return judged
  const result = vacuousResult(vacuous)
  const { isolation } = judged
  const lattice = isolation?.lattice && { lattice: undecidedLattice(isolation.lattice, result) }
  // The JSON report keeps the checker's algorithm and evidence.
  const reported = { ...judged.result, ...result }
  return { ...judged, result: reported, vacuous, ...(isolation && { isolation: { ...isolation, ...lattice, result } }) }
}

const hasSuccess = (recorded: Recorded): boolean =>
  recorded.kind === 'events'
    ? recorded.table.types.subarray(0, recorded.table.length).includes(OK)
    : recorded.transactions.some(({ status }) => status === 'committed')
