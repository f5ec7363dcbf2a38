/** The Cassandra store with bugs planted, one entry replaced in each. */
import { cassandraStore } from './model.js'
import { variant, wins } from './vocabulary.js'

/** `gc_grace_seconds = 0`: compaction purges a tombstone even before all replicas have it. */
export const noGrace = variant(cassandraStore, 'no-grace', { rules: { grace: () => 0 } })

/** On a timestamp tie, each replica keeps the write that arrived first. */
export const noTieBreak = variant(cassandraStore, 'no-tie-break', {
  rules: { wins: (a, b) => a.timestamp > b.timestamp },
})

/** A value wins a timestamp tie against a tombstone. */
export const tieGoesToValue = variant(cassandraStore, 'tie-goes-to-value', {
  rules: { wins: (a, b) => (a.timestamp === b.timestamp && a.kind !== b.kind ? a.kind === 'value' : wins(a, b)) },
})

/** Arbitrarily delayed writes are stored, even after the tombstone that should shadow them is purged. */
export const lateWritesStored = variant(cassandraStore, 'late-writes-stored', { rules: { dropsLate: false } })

/** A restart replays a failed write of any age, even after its tombstone is purged (scylladb/scylladb#6082). */
export const failedWriteReplayed = variant(cassandraStore, 'failed-write-replayed', { rules: { replays: () => true } })

/** The coordinator counts every response towards the consistency level, even an error. */
export const errorCountsAsCopy = variant(cassandraStore, 'error-counts-as-copy', {
  rules: { afterWriteError: 'count' },
})

/** After one replica's error, the coordinator tells the client that the write had no effect. */
export const errorFailsWrite = variant(cassandraStore, 'error-fails-write', { rules: { afterWriteError: 'fail' } })
