/** Remedies shared by the properties of Kafka's replication. */
import type { Remedy } from '../../kinds/remedy.js'
import type { KafkaReplicationConfig } from './settings.js'

/**
 * acks=all alone would pass the recheck of a scenario without a power loss. But by default it is satisfied by a leader that
 * is the only in-sync replica, so it does not keep a real cluster from losing records.
 */
export const listDurabilityRemedies = ({
  minInsyncReplicas,
  brokers,
}: KafkaReplicationConfig): Remedy<KafkaReplicationConfig>[] => [
  {
    acks: 'all',
    uncleanLeaderElection: false,
    brokers: Math.max(brokers, 3),
    minInsyncReplicas: Math.max(minInsyncReplicas, 2),
    eligibleLeaderReplicas: true,
  },
]
