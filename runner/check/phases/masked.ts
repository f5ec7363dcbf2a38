/** Replaces a counterexample that an inherited expectation excuses with one that it does not, if the runs have one. */
import { findMaskedViolations } from '../../counterexamples/masked.js'
import type { CheckPhase } from '../check-state.js'

export const unmaskViolations: CheckPhase = {
  async run(state) {
    const { inputs, wire, plan, ledger } = state
    const runs = { wire, seed: plan.seed, depth: plan.depth }
    for (const [property, trace] of await findMaskedViolations(inputs.pool, state.outcome(), runs, inputs.stop)) {
      const origin = { run: trace.origin.run! }
      ledger.add({ type: 'witness', property, source: 'comparison', verdict: 'invalid', origin, trace })
    }
  },
}
