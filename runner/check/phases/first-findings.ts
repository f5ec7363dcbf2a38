/**
 * Confirms what the first search found in this target. That search ran on a copy of the model, so its runs count only if the model
 * itself, with all of its guards, takes the same steps and violates a property.
 *
 * It reads `inputs.firstFindings`. It adds a witness to the ledger for each promised property that one of those runs violates, or the
 * error of the model in which a run ends.
 *
 * It follows the direct runs, which must be the first to call the user's code, and which remove the properties that a search would
 * misjudge. It precedes all searches, so that the counterexample is printed without waiting for them.
 */
import { errorFact } from '../../../explore/verdicts/ledger/index.js'
import { answerTo, SHRINK_GRACE } from '../../workers/deadline.js'
import type { CheckPhase } from '../check-state.js'
import { promisedProperties } from './runs.js'

export const confirmFirstFindings: CheckPhase = {
  async run(state) {
    const { inputs, wire, ledger } = state
    const properties = promisedProperties(state).map(({ name }) => name)
    for (const path of inputs.firstFindings ?? []) {
      try {
        const job = { type: 'confirmFirstFinding', target: wire, properties, path } as const
        for (const { property, threw } of (await answerTo(inputs, job, SHRINK_GRACE)) ?? []) {
          const origin = threw === undefined ? {} : { reason: threw }
          if (!ledger.hasWitness(property))
            ledger.add({ type: 'witness', property, source: 'first', verdict: 'invalid', origin, path })
        }
      } catch (error) {
        ledger.add(errorFact(error, { source: 'guided', origin: {} }))
      }
    }
  },
}
