/**
 * Correct. A restart replays a failed write of any age, but compaction keeps a tombstone while the commit log holds such a write
 * (proposed in scylladb/scylladb#14823).
 */
import { suite, vocabularyOf } from 'faultline'
import { cassandraStore } from 'faultline/models/cassandra-store'
import { propertiesOf } from 'faultline/properties'

const { variant, next } = vocabularyOf(cassandraStore)

const logKeepsTombstone = variant(cassandraStore, 'log-keeps-tombstone', ({ replica }) => ({
  rules: { replays: () => true },
  replica: {
    timeout: {
      compaction: (state, context) => (state.unapplied ? next(state) : replica.timeout.compaction(state, context)),
    },
  },
}))

export const checks = suite(logKeepsTombstone, propertiesOf(cassandraStore))
