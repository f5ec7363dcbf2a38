/**
 * Guided search for safety violations, which continues from the unusual states that it has seen.
 *
 * It reads the verdicts, and whether the bounded search was complete, and runs only if it can still change a verdict.
 * It adds its findings to the ledger, the faults that occurred to `evidence.furtherBudgets`, and the guards'
 * observations to `diagnostics`. Its work is noted for the report.
 *
 * It is the last search for safety violations before liveness, because the runs and the bounded search often leave it
 * nothing to do.
 */
import { isReachability } from '../../../kernel/base/property-kinds/index.js'
import { modelKind } from '../../../kernel/index.js'
import type { CheckPhase, CheckState } from '../check-state.js'
import { isBeyondQuick } from '../early-answer.js'
import { decisiveAmong, needsVerdict } from '../goal.js'
import { GuidedProgress } from '../guided/progress.js'
import type { GuidedOutput } from '../guided/result.js'
import { GuidedSearches } from '../guided/searches.js'
import { phaseMemory } from './memory.js'

const NO_WORK = { searches: 0, rollouts: 0, steps: 0, cells: { distinct: 0, estimate: false } }

interface GuidedMemory {
  /** How far the searches for safety violations have come. */
  readonly safety: GuidedProgress
  /** The work of all guided searches so far, and how the last one ended. */
  output?: GuidedOutput
}

/** It is shared with `lassos.ts`, because the report has one entry for the guided searches of both phases. */
export const guidedMemoryOf = phaseMemory((): GuidedMemory => ({ safety: new GuidedProgress() }))

export function recordGuided(state: CheckState, output: GuidedOutput): void {
  guidedMemoryOf(state).output = output
  state.note({ guided: output })
}

export const guideSafety: CheckPhase = {
  async run(state) {
    const { evidence, round, inputs } = state
    if (round.guided === undefined) return
    const { safety, output } = guidedMemoryOf(state)
    const goals = goalsOf(state)
    const reason = evidence.interrupted ?? inputs.stop.reason()
    if (goals.open.length === 0 || round.guided.steps === 0)
      recordGuided(state, output ?? { end: 'skipped', ...NO_WORK })
    else if (reason !== undefined) recordGuided(state, { ...NO_WORK, ...output, end: 'stopped', reason })
    else {
      // A plain machine has only one strategy, so it gets no steps for further ones.
      const plan = modelKind(state.target.protocol).hasNetwork ? round.guided : { ...round.guided, furtherSteps: 0 }
      recordGuided(state, await new GuidedSearches(state, state.wire, goals, plan, safety).run())
    }
  },
}

/** `open` lists the properties whose verdict can still change. Deciding one of `until` settles the check. */
function goalsOf(state: CheckState): { open: string[]; until: string[] } {
  const { target, ledger, evidence, plan } = state
  const { caughtBy } = target
  const properties = state.verdicts(target.properties)
  const until = decisiveAmong(plan.goal, target)
  if (until.some((name) => ledger.hasWitness(name))) return { open: [], until: [] }
  const isSearched = evidence.searched?.requested.isComplete === true
  const open = properties
    .filter(({ name }) => needsVerdict(plan.goal, target, name) && !ledger.hasWitness(name))
    // A property can be open even after a complete search, since that search may have judged only some of the
    // properties. For a planted bug, it has judged the only one that matters.
    .filter(
      ({ name, verdict }) => !isSearched || (caughtBy === null && verdict === 'valid' && !ledger.holdsEverywhere(name)),
    )
  // The first search has looked for violations of the promises, and with more effect than the few steps of a quick round have.
  // Those steps are then spent only on a witness that the suite expects and that is still missing.
  const isCovered =
    plan.followsFirstSearch && plan.quick !== undefined && !plan.guided?.isRequested && !isBeyondQuick(state)
  if (isCovered && open.every((each) => each.expected === 'holds' && !isReachability(each)))
    return { open: [], until: [] }
  return { open: open.map(({ name }) => name), until }
}
