/** All claims, in the order of their topics. */
import { type Claim, TOPICS } from './claim.js'
import { capClaims } from './topics/cap.js'
import { clockClaims } from './topics/clocks.js'
import { consensusClaims } from './topics/consensus.js'
import { consistencyClaims } from './topics/consistency.js'
import { deliveryClaims } from './topics/delivery.js'
import { eventTimeClaims } from './topics/event-time.js'
import { failureClaims } from './topics/failures.js'
import { joinClaims } from './topics/joins.js'
import { partitioningClaims } from './topics/partitioning.js'
import { quorumClaims } from './topics/quorums.js'
import { replicationClaims } from './topics/replication.js'
import { reshardingClaims } from './topics/resharding.js'
import { sparkRecoveryClaims } from './topics/spark-recovery.js'
import { stalenessClaims } from './topics/staleness.js'
import { transactionClaims } from './topics/transactions.js'

const allClaims = [
  capClaims,
  consistencyClaims,
  replicationClaims,
  stalenessClaims,
  quorumClaims,
  partitioningClaims,
  reshardingClaims,
  joinClaims,
  sparkRecoveryClaims,
  deliveryClaims,
  failureClaims,
  consensusClaims,
  eventTimeClaims,
  clockClaims,
  transactionClaims,
].flat()

export const claims: readonly Claim[] = Object.keys(TOPICS).flatMap((topic) =>
  allClaims.filter((claim) => claim.topic === topic),
)
