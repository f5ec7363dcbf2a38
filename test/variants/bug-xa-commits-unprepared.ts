/**
 * A bug. The first participant does not support XA, so it commits when the others prepare, before the decision is in the
 * log (raised in the review of CUBRID/cubrid#7542).
 */
import { suite, vocabularyOf } from 'faultline'
import { xaCommit } from 'faultline/models/xa-commit'
import { propertiesOf } from 'faultline/properties'

const { variant, next, mapTransitions } = vocabularyOf(xaCommit)

const commitsUnprepared = variant(xaCommit, 'commits-unprepared', ({ participant }) => ({
  participant: {
    receive: {
      prepare: (before, message, context) =>
        mapTransitions(participant.receive.prepare(before, message, context), ({ state, effects }) => {
          const commits = context.self === 'participant1' && state.status === 'prepared'
          return next(commits ? state.set('status', 'committed') : state, ...effects)
        }),
    },
  },
}))

export const checks = suite(commitsUnprepared, propertiesOf(xaCommit))
