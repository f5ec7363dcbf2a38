/**
 * The phases of `exhaust`. Apart from the search itself they are those of `check`, and add to the same kind of ledger. So
 * both commands treat a script, a deadline, a failed assertion, a doubt and an inherited violation alike.
 */

import { requestedSearchOf } from '../../explore/bounded/index.js'
import type { SearchReport } from '../../explore/exhaustive/index.js'
import { DEPTH_DEFAULT, PROOF_STATES, schedulerDefault } from '../../explore/index.js'
import { factsOfSearch, runPhases } from '../../explore/verdicts/ledger/index.js'
import { failedAssertionOf } from '../../kernel/vocabulary/assertions/index.js'
import { configurationTrial } from '../check/assuming/configuration-trial.js'
import { CheckState, type SharedPhase, type SharedState } from '../check/check-state.js'
import { searchErrorOf } from '../check/counterexamples/assertions.js'
import { breaksContract } from '../check/goal.js'
import { traceFailedAssertion } from '../check/phases/assertion.js'
import { tryAssumptions } from '../check/phases/assumptions.js'
import { searchLaterHorizons } from '../check/phases/deadlines.js'
import { addDirectDoubts, finishDirectRuns, makeAllDirectRuns } from '../check/phases/direct.js'
import { compareInherited } from '../check/phases/inherited.js'
import { phaseMemory } from '../check/phases/memory.js'
import { followScripts, judgeScripts } from '../check/phases/scripts.js'
import { shrinkFindings } from '../check/phases/shrink.js'
import { listUnexercised } from '../check/phases/unexercised.js'
import { askForFairness } from '../check/phases/unstated-fairness.js'
import { withdrawUnprovedPasses } from '../check/proofs/index.js'
import type { SharedLimits } from '../check/sampling-plan.js'
import { separateLiveness } from '../check/target-outcome.js'
import { unsupportedBy } from '../check/unsupported.js'
import { hasOnlyScripts } from '../loading/targets.js'
import { isVerbose } from '../platform/verbose.js'
import { type SearchResult, searchTarget } from '../search/search.js'
import type { WorkerPool } from '../workers/pool.js'
import type { Stop } from '../workers/stop.js'
import { type ExhaustOutcome, exhaustOutcomeOf } from './outcome.js'
import type { SearchPlan } from './plan.js'
import { checkStreamsByDefault } from './streams.js'
import { withdrawUntestedRepairs } from './untested-repairs.js'

type ProgressListener = (report: SearchReport) => void

/** The state limit of the further searches, such as those of the base, if the target's own search has none. */
const FURTHER_STATES = 2_000_000

/** `result` is absent until the search has ended, and if the target has only scripts. */
const searchOf = phaseMemory((): { result?: SearchResult } => ({}))

export async function exhaustTarget(
  pool: WorkerPool,
  plan: SearchPlan,
  stop: Stop,
  onProgress: ProgressListener,
): Promise<ExhaustOutcome> {
  const begin = performance.now()
  const { target, notInCheckpoint = [], leftToCheck = [] } = plan
  const omitted = [...notInCheckpoint, ...leftToCheck]
  const limits = limitsOf(plan)
  const checkAssuming = configurationTrial({ pool, stop }, separateLiveness(target), limits)
  const inputs = {
    pool,
    stop,
    target,
    omitted,
    checkAssuming,
    isVerbose: isVerbose(),
    plan: limits,
    passBasis: 'searched',
  } as const
  for (let state = new CheckState(inputs); ;) {
    // There are no rounds, so no phase may leave work for a later one.
    state.isClosing = true
    await runPhases(exhaustPhases(plan, onProgress), state)
    const unsupported = unsupportedBy(state.ledger.error?.error, state.target)
    if (unsupported === undefined) {
      state.noteSeconds((performance.now() - begin) / 1000)
      return exhaustOutcomeOf(state.outcome(), plan, searchOf(state).result)
    }
    state = new CheckState(inputs, [...state.unsupported, unsupported])
  }
}

/** The seed is fixed, because `exhaust` must give the same result each time. */
const limitsOf = ({ faults, scripts, request: { limits } }: SearchPlan): SharedLimits => ({
  seed: 1,
  runs: Infinity,
  depth: DEPTH_DEFAULT,
  scheduler: schedulerDefault.name,
  faults,
  goal: { stopsAt: 'limits', makesAllRuns: false, isSurvey: false, drawsExpected: true },
  scripts,
  searchStates: Number.isFinite(limits.states) ? limits.states! : FURTHER_STATES,
  proofStates: PROOF_STATES,
  window: 1,
})

const exhaustPhases = (plan: SearchPlan, onProgress: ProgressListener): SharedPhase[] => [
  makeAllDirectRuns,
  judgeScripts,
  searchAllStates(plan, onProgress),
  // The run of a script may lead to states that a limit kept the search from.
  afterSearch(['states', 'depth'], unlessContractIsBroken(followScripts)),
  // A search that a limit has ended has not even reached the horizon everywhere.
  afterSearch(['complete'], searchLaterHorizons),
  afterSearch(['complete'], unlessContractIsBroken(checkStreamsByDefault)),
  compareInherited,
  afterSearch(['states', 'depth'], { run: (state) => withdrawUntestedRepairs(state, searchOf(state).result!.report!) }),
  shrinkFindings(),
  tryAssumptions,
  finishDirectRuns,
  addDirectDoubts,
  askForFairness,
  traceFailedAssertion,
  listUnexercised,
  withdrawUnprovedPasses,
]

/** Runs `phase` only if the search has ended in one of these ways. */
const afterSearch = (ends: readonly SearchReport['end'][], phase: SharedPhase): SharedPhase => ({
  async run(state) {
    const end = searchOf(state).result?.report?.end
    if (end !== undefined && ends.includes(end)) await phase.run(state)
  },
})

const unlessContractIsBroken = (phase: SharedPhase): SharedPhase => ({
  async run(state) {
    if (!breaksContract(state.verdicts())) await phase.run(state)
  },
})

const searchAllStates = (plan: SearchPlan, onProgress: ProgressListener): SharedPhase => ({
  async run(state) {
    const { target, inputs } = state
    if (hasOnlyScripts(target)) return
    let last: SearchReport | undefined
    const result = await searchTarget(inputs.pool, { ...plan, target }, inputs.stop, (report) => {
      last = report
      onProgress(report)
    }).catch((error: unknown) => {
      const failedAssertion = failedAssertionOf(error)
      // The last progress report is all that is known of the states that were judged before the assertion failed.
      const report = last && failedAssertion && { ...last, end: 'stop' as const, failedAssertion }
      if (report) record(state, { target, report, counterexamples: new Map(), interrupted: undefined })
      throw error
    })
    record(state, result)
    // A search that has already found a violation returns a failed assertion in its report, instead of throwing it.
    if (result.report?.failedAssertion !== undefined) throw searchErrorOf(result.report)
  },
})

function record(state: SharedState, result: SearchResult): void {
  const { target, ledger, evidence, plan } = state
  const { report, interrupted, counterexamples } = result
  searchOf(state).result = result
  for (const property of target.properties) {
    const details = { limit: plan.searchStates, interrupted, trace: counterexamples.get(property.name) }
    ledger.add(...factsOfSearch(property, report, details))
  }
  if (report === undefined) return
  evidence.budgets = report.budgets
  evidence.searched = { requested: requestedSearchOf(report, target.properties), restricted: [] }
  state.diagnostics.merge(report.diagnostics)
}
