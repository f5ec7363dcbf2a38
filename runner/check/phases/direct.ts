/**
 * Direct runs, which test that the verdicts of the other phases are about the code as written. Searches cache steps and
 * merge equal values, whereas a direct run calls the user's code on the very values that it returned. A *doubt* is a
 * reason not to trust the pass of a property.
 *
 * The phases keep their results in `evidence.direct`. `startDirectRuns` opens the check, and removes the
 * properties that a search would misjudge from the target. `finishDirectRuns` reads the verdicts after the searches, to
 * decide how many more steps they deserve. `addDirectDoubts` then adds the doubts to the ledger, together with those of
 * the guards, such as a misspelt string in a predicate.
 */
import type { DirectBudget, DirectReport } from '../../../explore/direct/index.js'
import type { LedgerFact } from '../../../explore/verdicts/ledger/index.js'
import { standingSuspicions } from '../../../kernel/guards/index.js'
import { PHASE_BUDGETS } from '../budgets.js'
import type { SharedPhase, SharedState } from '../check-state.js'
import { affordableDirectRuns, interruptedReport, isMisjudged, needsDirectRuns, runDirectly } from '../direct-runs.js'
import { hasUnexpectedViolation } from '../goal.js'
import { allProperties, keepProperties } from '../target-outcome.js'
import { phaseMemory } from './memory.js'
import { findBudgets } from './runs.js'

const { quick: QUICK_STEPS, default: FULL_STEPS } = PHASE_BUDGETS.direct

/** `steps` is the budget of the longest direct runs so far. It stays undefined if the check makes none. */
const memoryOf = phaseMemory((): { steps?: number } => ({}))

/**
 * It comes first in every configuration. Code that collects values in a closure is impure, but that shows only while it
 * still meets new values: once other phases have shown it all of them, it behaves like pure code.
 */
export const startDirectRuns: SharedPhase = {
  async run(state) {
    // The report states the fault budgets even if a direct run hangs.
    await findBudgets(state)
    await openWithDirectRuns(state, affordableDirectRuns(QUICK_STEPS))
  },
}

/** For `exhaust`, whose search may take hours, and must not spend them on a property that it would misjudge. */
export const makeAllDirectRuns: SharedPhase = { run: (state) => openWithDirectRuns(state, { steps: FULL_STEPS }) }

async function openWithDirectRuns(state: SharedState, budget: DirectBudget): Promise<void> {
  if (!needsDirectRuns(state.target)) return
  memoryOf(state).steps = 0
  await extendDirectRuns(state, budget)
  state.restrictTo(keepProperties(state.target, (each) => !isMisjudged(state.evidence.direct, each)))
}

/**
 * Extends the direct runs once the verdicts are known. A target with a proof gets all steps, at any cost. One with any
 * other pass gets those that it can afford, unless `--quick` or a violation has cut its searches short.
 */
export const finishDirectRuns: SharedPhase = {
  isMandatory: true,
  async run(state) {
    const { target, plan, evidence, ledger, inputs } = state
    const memory = memoryOf(state)
    if (memory.steps === undefined || ledger.error !== undefined) return
    const verdicts = state.verdicts()
    const passes = verdicts.filter(({ name, verdict }) => verdict === 'valid' && !ledger.hasWitness(name))
    const hasProof = passes.some(({ name }) => ledger.about(name).searched?.end === 'complete')
    const hasViolation = target.caughtBy !== null || hasUnexpectedViolation(verdicts)
    const isShort = plan.quick !== undefined || hasViolation || evidence.isCutByOtherConfig === true
    const affordable = affordableDirectRuns(passes.length > 0 && !isShort ? FULL_STEPS : QUICK_STEPS)
    await extendDirectRuns(state, hasProof ? { steps: FULL_STEPS } : affordable)
    // The code as written takes steps that no search has seen, so only longer direct runs can find a violation among
    // them.
    if (evidence.direct?.divergent.length && !hasViolation)
      await extendDirectRuns(state, affordableDirectRuns(FULL_STEPS))
    const reason = inputs.stop.reason()
    if (reason !== undefined && memory.steps < (hasProof ? FULL_STEPS : QUICK_STEPS))
      evidence.direct = mergeReports(evidence.direct, interruptedReport(passes, reason))
  },
}

async function extendDirectRuns(state: SharedState, budget: DirectBudget): Promise<void> {
  const { steps } = budget
  const { inputs, target, plan, evidence } = state
  const memory = memoryOf(state)
  const earlierSteps = memory.steps ?? 0
  if (earlierSteps >= steps) return
  if (earlierSteps > 0) state.announce('direct runs')
  memory.steps = steps
  const report = await runDirectly(inputs, target, plan.faults, budget)
  if (report === undefined) memory.steps = earlierSteps
  else evidence.direct = mergeReports(evidence.direct, report)
}

const mergeReports = (earlier: DirectReport | undefined, later: DirectReport): DirectReport => ({
  ...earlier,
  ...later,
  doubts: [...(earlier?.doubts ?? []), ...later.doubts],
  divergent: [...(earlier?.divergent ?? []), ...later.divergent],
  warnings: [...(earlier?.warnings ?? []), ...later.warnings],
})

/**
 * The doubts enter the ledger only after the last round. They make verdicts `unknown`, which would cause further
 * rounds, and no round can resolve them. The misjudged properties return to `evidence.checked` here, so that the report
 * lists them.
 */
export const addDirectDoubts: SharedPhase = {
  isMandatory: true,
  run(state) {
    const { inputs, evidence, ledger } = state
    const { checked, direct } = evidence
    ledger.add(...factsOfSuspicions(state))
    for (const { property, gap } of direct?.doubts ?? []) ledger.add({ type: 'undecided', property, gap })
    evidence.checked = allProperties(inputs.target).filter(
      (each) => checked.includes(each) || isMisjudged(direct, each),
    )
  },
}

/** Only the target's own work can clear a suspicion, so that no verdict depends on which other configurations are checked. */
export function factsOfSuspicions(state: SharedState): LedgerFact[] {
  const { diagnostics, searched, laterSearches = [] } = state.outcome()
  const later = laterSearches.map(({ facts }) => ({ suspicions: [], facts }))
  return standingSuspicions([diagnostics, searched?.requested.diagnostics, ...later]).flatMap(
    ({ property, warning }) => {
      const gap = { cause: 'undecided', reason: `${warning.message} (${warning.file}:${warning.line})` } as const
      return property === undefined ? [] : { type: 'undecided', property, gap }
    },
  )
}
