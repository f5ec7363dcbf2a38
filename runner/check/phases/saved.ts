/**
 * Adds the saved failures that still fail.
 *
 * It reads the results of replaying them (`inputs.reruns`), which was done for all targets before the first round. It
 * adds a witness or an error to the ledger for each that still fails, and notes the status of all of them for the
 * report.
 *
 * It stands in the opening, so that a known bug is reported at once, and no search spends work on finding it again.
 */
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
      // If several files violate one property, the report names the first, so the trace must be that file's.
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
