/** Withdraws the pass of a history that could not have failed. */
import type { Recorded } from '../../checkers/history/internal.js'
import type { Lattice } from '../../checkers/index.js'
import { vacuityOf, vacuousResult } from '../../checkers/internal.js'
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

function undecidedLattice(lattice: Lattice, result: ReturnType<typeof vacuousResult>): Lattice {
  const { verdict } = result
  return { ...lattice, verdict, strongest: [], levels: lattice.levels.map(({ level }) => ({ level, verdict, result })) }
}
