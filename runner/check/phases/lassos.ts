/**
 * Looks for liveness violations in random runs and with guided search, where the breadth-first liveness search stopped
 * short. A run is *continued* from its last state, to see whether it can enter a fair cycle that never reaches the
 * goal.
 *
 * It reads `evidence.unfinishedLiveness`, and the stuck runs that `runs.ts` has kept. It adds witnesses and stalls to
 * the ledger, and a `sampled` fact for a property that the continued runs have tested. Its guided search adds the same
 * evidence and notes as that of `guided.ts`.
 *
 * It follows `searchLiveness`, whose counterexamples are shorter, and which may leave nothing open. It precedes
 * `deepenLiveness`, so that the large search is made only for properties that the runs could not test either.
 */

import { toModel } from '../../../explore/exhaustive/model/index.js'
import type { LassoFinding } from '../../../explore/index.js'
import { noProgressVerdict } from '../../../explore/liveness/progress/index.js'
import type { LedgerFact } from '../../../explore/verdicts/ledger/index.js'
import { modelKind } from '../../../kernel/index.js'
import { expected } from '../../loading/targets.js'
import { answerTo } from '../../workers/deadline.js'
import type { CheckPhase, CheckState } from '../check-state.js'
import { decisiveAmong, needsVerdict } from '../goal.js'
import { GuidedProgress } from '../guided/progress.js'
import type { GuidedOutput } from '../guided/result.js'
import { GuidedSearches } from '../guided/searches.js'
import { guidedMemoryOf, recordGuided } from './guided.js'
import { phaseMemory } from './memory.js'
import { stuckRunsOf } from './runs.js'

/** A continuation costs several runs, so only one run in this many gets one, up to `CONTINUATIONS_MAX`. */
const RUNS_PER_CONTINUATION = 10
const CONTINUATIONS_MAX = 10_000

/** `offeredRuns` counts the runs that have been offered for continuation. `guided` is the progress of the guided searches for cycles. */
const memoryOf = phaseMemory(() => ({ offeredRuns: 0, guided: new GuidedProgress() }))

export const sampleLiveness: CheckPhase = {
  async run(state) {
    for (const { property, run } of stuckRunsOf(state))
      if (unfinishedLiveness(state).includes(property)) state.ledger.add(witnessOf(property, run))
    await continueRuns(state)
    await guideLiveness(state)
  },
}

const witnessOf = (property: string, run: number): LedgerFact => ({
  type: 'witness',
  property,
  source: 'run',
  verdict: 'invalid',
  origin: { run },
})

/** Examines the runs that this round has added. */
async function continueRuns(state: CheckState): Promise<void> {
  const { target, ledger, evidence, round } = state
  const { seed, start, depth, quickShare = 1 } = round
  const properties = openLiveness(state)
  const done = memoryOf(state).offeredRuns
  // Among shards, only the one with the first runs continues any; a single run that `--path` selects is continued
  // wherever it starts. Without budgets there are no runs, as in a machine with too many initial states.
  if (properties.length === 0 || (start > 0 && round.runs > 1) || round.runs <= done || evidence.budgets === undefined)
    return
  // The overview of the catalogue, which has a step limit, continues runs only until they have tested each property.
  // For a planted bug, it continues as many as it has made.
  // A planted bug there gets the usual share of the runs that were actually made.
  const runs =
    round.stepsMax === undefined ? round.runs : target.caughtBy === null ? 0 : done + Math.max(1, state.runs.runs)
  const dueAfter = (count: number): number =>
    Math.min(CONTINUATIONS_MAX, Math.ceil((count * quickShare) / RUNS_PER_CONTINUATION))
  // A pass must not rest on a few outcomes of a wide action. Runs can then only show a violation, by getting stuck.
  const mayContinue = evidence.isTooWideForLiveness !== true
  const continuations = mayContinue ? Math.max(0, dueAfter(runs) - dueAfter(done)) : 0
  // Runs never leave a machine's constraint, so they may reach the goal only because it hides the other steps.
  const mayPass = mayContinue && !toModel(target.protocol).hasConstraint
  // Runs cannot show that an expected violation is absent.
  const untested = target.notSampled!.flatMap((each) =>
    mayPass &&
    properties.includes(each.name) &&
    expected(target, each) !== 'refuted' &&
    !ledger.about(each.name).sampled
      ? each.name
      : [],
  )
  if (runs === 0 && untested.length === 0) return
  const { min = 0, perRun = 0 } = round.walkSteps ?? {}
  const request = {
    ...{ seed, depth, start: start + done, count: round.runs - done, continuations, untested },
    walkSteps: continuations === 0 ? 0 : Math.ceil(Math.max(min, perRun * RUNS_PER_CONTINUATION * continuations)),
    unjudgedFrom: start + (round.stepsMax === undefined ? state.runs.runs : round.runs),
  }
  state.announce('liveness in runs', { done, total: round.runs })
  const answer = await answerTo(state.inputs, { type: 'lassos', target: state.wire, properties, request })
  if (answer === undefined) return
  memoryOf(state).offeredRuns = round.runs
  for (const finding of answer.findings) {
    ledger.add(...factsOf(finding, untested.includes(finding.property), state))
    state.noteForcedOutcomes(finding)
  }
}

function factsOf(finding: LassoFinding, wasUntested: boolean, { target, ledger }: CheckState): LedgerFact[] {
  const { property, runs, violatedIn, stalledIn, isTested } = finding
  if (violatedIn !== undefined) return [witnessOf(property, violatedIn)]
  if (stalledIn !== undefined) {
    // The search has already given the better reason.
    if (ledger.about(property).searched?.cut?.leavesConstraint) return []
    const gap = noProgressVerdict(target.notSampled!.find(({ name }) => name === property)!)
    // The trace of a machine cannot record a stall.
    if (!modelKind(target.protocol).hasNetwork) return [{ type: 'undecided', property, gap }]
    return [{ type: 'stall', property, source: 'run', origin: { run: stalledIn }, gap }]
  }
  const { sampled } = ledger.about(property)
  return sampled || (wasUntested && isTested) ? [{ type: 'sampled', property, runs: (sampled?.runs ?? 0) + runs }] : []
}

async function guideLiveness(state: CheckState): Promise<void> {
  const { round, target } = state
  const open = openLiveness(state)
  // Guided search turns an unfair cycle into a fair one by moving messages, and a plain machine has no messages.
  if (!round.guided?.steps || open.length === 0 || !modelKind(target.protocol).hasNetwork) return
  const { safety, output } = guidedMemoryOf(state)
  // If the search for safety violations has used up the time of `--fuzz`, this search gets only its budget of steps.
  const timed = output?.end === 'time' ? { ...round.guided, fuzzMs: undefined } : round.guided
  const steps = Math.ceil(timed.steps * (timed.isRequested ? 1 : (round.guidedLivenessShare ?? 1)))
  const plan = { ...timed, steps, furtherSteps: 0 }
  const until = decisiveAmong(round.goal, target, target.notSampled).filter((name) => open.includes(name))
  const progress = memoryOf(state).guided
  const searches = new GuidedSearches(state, { ...state.wire, properties: open }, { open, until }, plan, progress)
  recordGuided(state, withEarlierWork(await searches.run(), output && { ...output, ...safety.totals }))
}

function unfinishedLiveness({ target, round, ledger, evidence }: CheckState): string[] {
  // `--states 0` turns liveness off, unless one run or a guided search is asked for, as by a command that repeats a finding.
  if (round.livenessStates.max === 0 && round.runs !== 1 && !round.guided?.isRequested) return []
  const isWanted = (name: string): boolean => needsVerdict(round.goal, target, name)
  return (evidence.unfinishedLiveness ?? []).filter((name) => !ledger.hasWitness(name) && isWanted(name))
}

const openLiveness = (state: CheckState): string[] =>
  state.isDecided || state.inputs.stop.reason() !== undefined ? [] : unfinishedLiveness(state)

/**
 * Adds up the work of two guided searches. Their cells (the classes of states that they reached) are not added, since
 * the searches have the same seed and reach largely the same ones. The larger count is reported.
 */
function withEarlierWork(later: GuidedOutput, earlier: GuidedOutput | undefined): GuidedOutput {
  if (earlier === undefined) return later
  return {
    ...later,
    ...(earlier.growth && { growth: earlier.growth, end: later.end === 'budget' ? earlier.end : later.end }),
    searches: earlier.searches + later.searches,
    rollouts: earlier.rollouts + later.rollouts,
    steps: earlier.steps + later.steps,
    cells: earlier.cells.distinct > later.cells.distinct ? earlier.cells : later.cells,
  }
}
