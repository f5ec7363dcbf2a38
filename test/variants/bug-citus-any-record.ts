/** Recovery commits every prepared transaction of a worker if there is any commit record. */
import { suite, vocabularyOf } from 'faultline'
import { citus } from 'faultline/models/citus'
import { propertiesOf } from 'faultline/properties'

const { variant, next, send } = vocabularyOf(citus)

const anyRecord = variant(citus, 'any-record', {
  coordinator: {
    receive: {
      'in-doubt'(state, { from, ops }) {
        const type = state.records.isEmpty() ? 'rollback-prepared' : 'commit-prepared'
        return next(state, ...[...ops].filter((op) => !state.active.has(op)).map((op) => send(from, { type, op })))
      },
    },
  },
})

export const checks = suite(anyRecord, propertiesOf(citus))
