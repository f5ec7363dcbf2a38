/**
 * The phases of the check of one target, in order. The first search (`../first-search/`) comes before them all.
 *
 * A phase never sets a verdict. It adds facts to the target's ledger, and may write evidence and notes (see
 * `CheckState`). The ledger gives the same verdicts for any order of the same facts, but the order of the phases still
 * matters, because each reads the verdicts and the evidence so far to decide what work is left. The header of each file
 * says what its phases read, what they add, and why they stand where they do.
 *
 * A phase is skipped after an error, and once `--bail` has its violation, unless it has `isMandatory`.
 */

import type { CheckPhase } from '../check-state.js'
import { searchForProof } from '../proofs/required-search.js'
import { withdrawUnprovedPasses } from '../proofs/withdraw-passes.js'
import { traceFailedAssertion } from './assertion.js'
import { besideBoundedSearch } from './bounded.js'
import { searchLaterHorizons } from './deadlines.js'
import { deepenRuns } from './depth.js'
import { addDirectDoubts, finishDirectRuns, startDirectRuns } from './direct.js'
import { fitRoundToWork } from './extra-work.js'
import { confirmFirstFindings } from './first-findings.js'
import { guideSafety } from './guided.js'
import { compareInherited } from './inherited.js'
import { sampleLiveness } from './lassos.js'
import { sampleLateRuns } from './late-runs.js'
import { deepenLiveness, searchLiveness } from './liveness.js'
import { shortenExtraRound } from './quick.js'
import { reportViolations } from './report.js'
import { finishRunsAfterError, sampleRuns } from './runs.js'
import { addSavedFailures } from './saved.js'
import { proveSmallerScopes } from './scopes.js'
import { followScripts } from './scripts.js'
import { addShardFindings } from './shards.js'
import { shrinkFindings } from './shrink.js'
import { addStoredViolations, replayWitnesses, storeWitnesses } from './stored-witnesses.js'
import { checkOtherStreams } from './streams.js'
import { reportThrowingCatch } from './throwing-catch.js'
import { examineUncaughtBug } from './uncaught-bug.js'
import { listUnexercised } from './unexercised.js'
import { askForFairness } from './unstated-fairness.js'

export interface CheckPhases {
  /** They run once, at the start of the first round. */
  readonly opening: readonly CheckPhase[]
  /** They are repeated with growing budgets, until the target needs no more work. */
  readonly round: readonly CheckPhase[]
  /** They run once, after the last round. */
  readonly closing: readonly CheckPhase[]
}

/** `isShrunk` selects the properties whose findings are shrunk. */
export function checkPhases(isShrunk?: (property: string) => boolean): CheckPhases {
  const shrink = shrinkFindings(isShrunk)
  const show = [shrink, reportViolations]
  return {
    opening: [
      startDirectRuns,
      addSavedFailures,
      confirmFirstFindings,
      ...show,
      deepenRuns,
      compareInherited,
      reportViolations,
      replayWitnesses,
    ],
    round: [
      sampleRuns,
      fitRoundToWork,
      addStoredViolations,
      besideBoundedSearch(shrink),
      searchForProof,
      reportViolations,
      shortenExtraRound,
      followScripts,
      sampleLateRuns,
      guideSafety,
      finishRunsAfterError,
      ...show,
      searchLiveness,
      sampleLiveness,
      deepenLiveness,
      proveSmallerScopes,
      compareInherited,
      ...show,
    ],
    closing: [
      searchLaterHorizons,
      checkOtherStreams,
      compareInherited,
      shrink,
      reportViolations,
      addShardFindings,
      finishDirectRuns,
      addDirectDoubts,
      askForFairness,
      listUnexercised,
      examineUncaughtBug,
      traceFailedAssertion,
      reportThrowingCatch,
      storeWitnesses,
      withdrawUnprovedPasses,
    ],
  }
}

/** The runs and the bounded search of a check, which decide its safety properties. */
export const safetyPhases = (isShrunk?: (property: string) => boolean): CheckPhases => ({
  opening: [],
  round: [sampleRuns, besideBoundedSearch(shrinkFindings(isShrunk))],
  closing: [listUnexercised],
})
