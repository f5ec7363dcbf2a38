/**
 * Compares violations with the base. A variant or an edited copy inherits the expected violations of its base, but such
 * an expectation excuses a violation only if the base can have it too.
 *
 * It reads the witnesses of those properties, and the earlier comparisons. It adds a `comparison` fact for each, which
 * carries a new witness if the base cannot have the violation.
 *
 * It stands in three places, each after phases that can add such a witness. In the opening and in each round the
 * comparison is a quick one, so that a new anomaly ends the work early. The full comparison is made once, when the
 * check closes.
 */
import type { WitnessFact } from '../../../explore/verdicts/ledger/index.js'
import type { Trace } from '../../../traces/index.js'
import type { SharedPhase } from '../check-state.js'
import { COMPARISON_EFFORTS, runBaseComparison } from '../counterexamples/base-comparison.js'
import { needsComparison } from '../counterexamples/inherited.js'
import { breaksContract } from '../goal.js'

export const compareInherited: SharedPhase = {
  async run(state) {
    const { inputs, target, wire, plan, ledger, evidence } = state
    const names = evidence.checked.map(({ name }) => name).filter((name) => needsComparison(target, name))
    // A comparison costs more than the few runs of a probe round, so it waits until the other configurations have had theirs.
    if (names.length === 0 || (state.round.isProbe && !state.isClosing)) return
    const isFull = state.isClosing && plan.quick === undefined && !breaksContract(state.assessment().properties)
    const { runs, suspects } = COMPARISON_EFFORTS[isFull ? 'full' : 'quick']
    // Most of the cost is in shrinking the suspects and searching the base for them, so those are what a suite shares.
    const effort = { runs, suspects: Math.ceil(suspects * (plan.quickShare ?? 1)) }
    const findings = names.flatMap((name) => {
      const { witness, comparison } = ledger.about(name)
      const isDue = comparison === undefined || (comparison.status !== 'lapsed' && comparison.runs < effort.runs)
      return witness !== undefined && isDue ? findingOf(witness) : []
    })
    if (findings.length > 0) state.announce('comparison with the base')
    const request = { findings, ...effort, seed: plan.seed, depth: plan.depth, states: plan.searchStates }
    for (const { trace, ...result } of await runBaseComparison(inputs.pool, wire, request, inputs.stop)) {
      const witness = trace && newWitness(ledger.about(result.property).witness!, trace)
      ledger.add({ type: 'comparison', runs: effort.runs, ...result, ...(witness && { witness }) })
    }
  },
}

function newWitness(known: WitnessFact, trace: Trace): WitnessFact {
  // A saved failure stays one, so that the report names its file.
  if (known.source === 'saved' && JSON.stringify(known.trace) === JSON.stringify(trace)) return known
  const { run } = trace.origin
  const origin = run === null || run === known.origin.run ? known.origin : { run }
  return { type: 'witness', property: known.property, source: 'comparison', verdict: 'invalid', origin, trace }
}

/**
 * What the comparison starts from. The original run is preferred to its trace, because a run is shrunk only if the
 * report will show it, and the result of the comparison must not depend on the kind of report.
 */
function findingOf({ property, source, origin, path, trace }: WitnessFact) {
  const hasRun = source !== 'saved' && (path !== undefined || origin.run !== undefined)
  if (hasRun) return { property, origin, ...(path && { path }) }
  return trace === undefined ? [] : { property, origin, trace }
}
