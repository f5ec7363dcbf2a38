/** Variants whose changes take effect in some configurations, or in none. */
import { suite, vocabularyOf } from 'faultline'
import { quorumStore } from 'faultline/models/quorum-store'
import { twoPhaseCommit } from 'faultline/models/two-phase-commit'
import { propertiesOf, sometimes } from 'faultline/properties'

const ATOMIC = 'no participant commits while another aborts'
const { variant, next, send } = vocabularyOf(twoPhaseCommit, { messages: { reminder: {} } })

const manyParticipants = variant(twoPhaseCommit, 'many-participants', (original) => ({
  participant: {
    receive: {
      prepare: (state, prepare, context) =>
        context.nodes.participant.length > 7
          ? next(state, send(context.self, { type: 'reminder' }))
          : original.participant.receive.prepare(state, prepare, context),
      reminder: (state) => next(state),
    },
  },
}))

export const idle = suite(manyParticipants, propertiesOf(twoPhaseCommit, ATOMIC))

const store = vocabularyOf(quorumStore)

/** It differs only if a replica crashes. */
const inMemory = store.variant(quorumStore, 'in-memory', { replica: { durable: [] } })

export const afterCrashes = suite(inMemory, [
  ...propertiesOf(quorumStore, 'a version names one value'),
  sometimes('a client begins a third operation', ({ history }) => history.length > 4),
])
