/**
 * Correct. A participant does not log its vote, as where the coordinator's log holds its changes. After every restart it asks
 * for the decision, so it learns the outcome of a transaction that it has forgotten.
 */
import { suite, vocabularyOf } from 'faultline'
import { twoPhaseCommit } from 'faultline/models/two-phase-commit'
import { propertiesOf } from 'faultline/properties'

const { variant, next, setTimer } = vocabularyOf(twoPhaseCommit)

const asking = variant(twoPhaseCommit, 'asks-after-restart', {
  participant: {
    durable: ['decision'],
    recover: (state) => (state.decision ? next(state) : next(state, setTimer('decision'))),
  },
})

export const checks = suite(asking, propertiesOf(twoPhaseCommit))
