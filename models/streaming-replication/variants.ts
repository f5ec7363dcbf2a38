/** Variants of streaming replication, each with one planted bug. */
import { vocabularyOf } from '../../kernel/index.js'
import { streamingReplication } from './model.js'
import { allWal } from './observers.js'

const { next, send, variant } = vocabularyOf(streamingReplication)

/** The old primary joins the new timeline without pg_rewind, keeping the WAL that it wrote after the fork. */
export const noRewind = variant(streamingReplication, 'no-rewind', { rules: { rewound: (wal) => wal } })

/** The primary ships WAL before flushing it. */
export const shipsBeforeFlush = variant(streamingReplication, 'ships-before-flush', {
  rules: { shippable: allWal },
})

/** A commit counts confirmations from any standby, synchronous or not. */
export const countsAnyStandby = variant(streamingReplication, 'counts-any-standby', {
  rules: { isConfirmed: (reached, lsn, { count }) => reached.count((position) => position >= lsn) >= count },
})

/** Standbys keep receiving WAL from the old primary while the manager compares their positions. */
export const receivesWhileCounted = variant(streamingReplication, 'receives-while-counted', {
  server: {
    receive: {
      disconnect: (state, { from }) => next(state, send(from, { type: 'disconnected', lsn: state.wal.size })),
    },
  },
})
