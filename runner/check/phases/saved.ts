/** Adds the saved failures that still fail. They were replayed before the first round. */
import { errorFact } from '../../../explore/verdicts/ledger/index.js'
import type { CheckPhase } from '../check-state.js'

export const addSavedFailures: CheckPhase = {
  run(state) {
    const { inputs, ledger, unsupported } = state
    const reruns = inputs.reruns?.filter((each) => !unsupported.some(({ property }) => property.name === each.property))
    if (reruns === undefined) return
    const saved = reruns.map(({ file, property, status, reason }) => ({
      file,
      property,
      status,
      ...(reason !== undefined && { reason }),
    }))
    state.note({ saved })
    for (const { property, trace, path, error, threw } of reruns) {
      // The report names the first file of a property.
      if (trace !== undefined && !ledger.hasWitness(property))
        ledger.add({
          type: 'witness',
          property,
          source: 'saved',
          verdict: 'invalid',
          origin: threw ? { reason: threw } : {},
          trace,
          ...(path && { path }),
        })
      if (error !== undefined) ledger.add(errorFact(error, { source: 'saved' }))
    }
  },
}
