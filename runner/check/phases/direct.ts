/**
 * Direct runs, which test that the verdicts of the other phases are about the code as written. No pass and no unexpected
 * violation is reported without them, but most configurations put them off until they have one.
 */
import type { DirectReport } from '../../../explore/analyses/direct/index.js'
import { ModelError } from '../../../kernel/index.js'
import { hasUnexpectedViolation } from '../bail.js'
import { PHASE_BUDGETS } from '../budgets.js'
import type { CheckPhase, CheckState } from '../check-state.js'
import { interruptedReport, isMisjudged, needsDirectRuns, runDirectly, withoutMisjudged } from '../direct-runs.js'
import { allProperties } from '../target-outcome.js'
import { findBudgets } from './fault-budgets.js'

const { quick: QUICK_STEPS, default: FULL_STEPS } = PHASE_BUDGETS.direct

export const startDirectRuns: CheckPhase = {
  async run(state) {
    const { inputs, target, plan, work } = state
    // The report states the fault budgets even if a direct run hangs.
    await findBudgets(state)
    // A check that has started again already has its report.
    if (work.direct === undefined && needsDirectRuns(target)) {
      // If they end with an error, the check must not repeat them.
      state.directSteps = QUICK_STEPS
      work.direct = await (inputs.openDirectly?.() ?? runDirectly(inputs, target, plan.faults, QUICK_STEPS))
      if (work.direct === undefined) state.directSteps = 0
    }
    state.restrictTo(withoutMisjudged(target, work.direct))
  },
}

/** Makes the direct runs that were put off, if a violation or an error is about to be shown. Returns whether it may be. */
export async function confirmFindings(state: CheckState): Promise<boolean> {
  if (state.directSteps === 0 && hasFindingToShow(state)) await extendDirectRuns(state, QUICK_STEPS)
  return !state.hasSearchedMisjudged
}

function hasFindingToShow(state: CheckState): boolean {
  const { ledger, target } = state
  if (ledger.error?.error instanceof ModelError) return true
  const found = state.outcome().properties.filter((property) => ledger.finding(property) !== undefined)
  return found.some(({ expected }) => expected !== 'refuted' || target.caughtBy !== null)
}

/** Every proof gets the full budget. Another pass gets the quick one if `--quick` or a violation has cut its searches short. */
export const finishDirectRuns: CheckPhase = {
  isMandatory: true,
  async run(state) {
    const { target, plan, work, ledger, inputs } = state
    if (state.directSteps === undefined || ledger.error !== undefined) return
    const verdicts = state.verdicts()
    const passes = verdicts.filter(({ name, verdict }) => verdict === 'valid' && !ledger.hasWitness(name))
    const hasProof = passes.some(({ name }) => ledger.about(name).searched?.end === 'complete')
    const hasViolation = target.caughtBy !== null || hasUnexpectedViolation(verdicts)
    const isShort = plan.quick !== undefined || hasViolation || work.isCutByOtherConfig === true
    await extendDirectRuns(state, hasProof || (passes.length > 0 && !isShort) ? FULL_STEPS : QUICK_STEPS)
    // A model that is known to diverge is worth the search for a violation.
    if (work.direct?.divergent.length && !hasViolation) await extendDirectRuns(state, FULL_STEPS)
    const reason = inputs.stop.reason()
    if (reason !== undefined && state.directSteps < (hasProof ? FULL_STEPS : QUICK_STEPS))
      work.direct = mergeReports(work.direct, interruptedReport(passes, reason))
  },
}

async function extendDirectRuns(state: CheckState, steps: number): Promise<void> {
  const { inputs, target, plan, work, directSteps: earlierSteps = 0 } = state
  if (earlierSteps >= steps || state.hasSearchedMisjudged) return
  state.announce('direct runs')
  state.directSteps = steps
  const report = await runDirectly(inputs, target, plan.faults, steps)
  if (report === undefined) state.directSteps = earlierSteps
  else work.direct = mergeReports(work.direct, report)
  // After the first direct runs, violations may have been shown, so later ones only withdraw passes.
  state.hasSearchedMisjudged = earlierSteps === 0 && allProperties(target).some((each) => isMisjudged(report, each))
}

const mergeReports = (earlier: DirectReport | undefined, later: DirectReport): DirectReport => ({
  ...later,
  doubts: [...(earlier?.doubts ?? []), ...later.doubts],
  divergent: [...(earlier?.divergent ?? []), ...later.divergent],
  warnings: [...(earlier?.warnings ?? []), ...later.warnings],
})

/** The doubts enter the ledger last, because an `unknown` would prolong the rounds, which cannot resolve them. */
export const addDirectDoubts: CheckPhase = {
  isMandatory: true,
  run({ inputs, work, ledger }) {
    for (const { property, gap } of work.direct?.doubts ?? []) ledger.add({ type: 'undecided', property, gap })
    const { checked, direct } = work
    work.checked = allProperties(inputs.target).filter((each) => checked.includes(each) || isMisjudged(direct, each))
  },
}
