/** The checkpointed stream with bugs planted, one entry replaced in each. */
import { vocabularyOf } from '../../kernel/index.js'
import { streamCheckpoints } from './model.js'

const { variant } = vocabularyOf(streamCheckpoints)

/** The operator does not align barriers, as in Flink's at-least-once mode. */
export const noAlignment = variant(streamCheckpoints, 'no-alignment', { rules: { behindBarrier: 'count' } })

/** The operator's snapshots are stored only on its local disk. */
export const localDisk = variant(streamCheckpoints, 'local-disk', { rules: { snapshotsGoTo: 'local disk' } })

/** The transaction commits at the barrier, although the checkpoint may still fail. */
export const commitsAtBarrier = variant(streamCheckpoints, 'commits-at-barrier', {
  rules: { commitsWhen: 'barrier arrived' },
})

/** Pre-committed transactions are not committed after a restart. */
export const forgetsPending = variant(streamCheckpoints, 'forgets-pending', {
  rules: { recovered: (pending) => pending.clear() },
})

/** A restart uses each source's latest offset, even from an incomplete checkpoint. */
export const mixesCheckpoints = variant(streamCheckpoints, 'mixes-checkpoints', {
  rules: {
    restoreFrom: (complete, pending) =>
      pending === null ? complete : complete.set('offsets', complete.offsets.merge(pending.offsets)),
  },
})

/** A checkpoint is acknowledged although the sink failed to flush, as in apache/seatunnel#10574. */
export const ignoresFailedPrecommit = variant(streamCheckpoints, 'ignores-failed-precommit', {
  rules: { afterFailedPrecommit: 'acknowledge the checkpoint' },
})
