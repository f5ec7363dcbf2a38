/** Guarantees of the controller quorum across failovers: one committed log, of which each node sees a prefix. */
import type { ViewOf } from '../../../kernel/index.js'
import { ignoresLastEpoch, kraft, resumesEpoch } from '../../../models/kraft/index.js'
import { catalogueSuite } from '../../catalogue-suite.js'
import { catchesUp, deliversEverything } from '../../oracles/catch-up.js'
import { consistencyLattice } from '../../oracles/lattices/index.js'
import {
  hasReads,
  LOGS_AGREE,
  localReadLevels,
  raftReplica,
  replicatedLogProperties,
} from '../../oracles/replicated-log.js'

type View = ViewOf<typeof kraft>

const levels = consistencyLattice<View>(
  (config) => {
    if (!hasReads(config)) return undefined
    // After repeated restarts, a delayed response may carry an older high watermark than the node had before.
    return (config.faults.restart ?? 0) > 1 ? null : localReadLevels(config)
  },
  { limitation: 'a node answers from the metadata that it has fetched so far, and the model has no quorum read' },
)

const progress = catchesUp<View>({
  role: 'server',
  describe: raftReplica,
  followersNeed: () => 'commits',
  // A restarted follower has two fetches under way, and the older one can displace the other. Kafka then retries; the model does not.
  only: ({ faults }) => deliversEverything(faults) && !(faults.crash && faults.restart),
})

export const kraftSuite = catalogueSuite(kraft, [...replicatedLogProperties<View>(raftReplica), ...levels, progress], {
  summary: "Kafka's controller quorum: pull-based replication, truncation at the diverging epoch, and failover",
  exhaustive: { failover: {}, steady: {}, restart: {} },
  variants: [
    {
      variant: resumesEpoch,
      caughtBy: LOGS_AGREE,
      config: 'restart',
      about:
        'a restarted leader resumes its epoch, and reuses the offset of a record that it had not flushed (KAFKA-10527)',
      fix: 'resign after a restart, so that an epoch and an offset identify one record',
      exhaustive: { restart: {} },
    },
    {
      variant: ignoresLastEpoch,
      caughtBy: LOGS_AGREE,
      config: 'failover',
      about:
        "the leader accepts a fetch by its offset alone, although the follower's last record is from another epoch",
      fix: 'compare the last fetched epoch with the log, and reply with the diverging epoch',
      exhaustive: { failover: {} },
    },
  ],
})
