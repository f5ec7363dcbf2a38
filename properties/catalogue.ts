/** Every protocol that comes with Faultline, in the order in which `faultline list` and `faultline check` go through them. */

import type { Suite } from './kinds/suite-types.js'
import { adlsGeoSuite } from './suites/adls-geo/suite.js'
import { bigQuerySuite } from './suites/bigquery/suite.js'
import { cassandraStoreSuite } from './suites/cassandra-store/suite.js'
import { changeFeedSuite } from './suites/change-feed/suite.js'
import { citusSuite } from './suites/citus/suite.js'
import { cockroachDbSuite } from './suites/cockroachdb/suite.js'
import { commitVisibilitySuite } from './suites/commit-visibility/suite.js'
import { consumerGroupSuite } from './suites/consumer-group/suite.js'
import { crdtDeltaSuite } from './suites/crdt-delta/suite.js'
import { crdtOperationsSuite } from './suites/crdt-operations/suite.js'
import { crdtStateSuite } from './suites/crdt-state/suite.js'
import { dailyRevenueSuite } from './suites/daily-revenue/suite.js'
import { dnsCacheSuite } from './suites/dns-cache/suite.js'
import { dynamoStoreSuite } from './suites/dynamo-store/suite.js'
import { dynamoDbSuite } from './suites/dynamodb/suite.js'
import { elasticsearchSuite } from './suites/elasticsearch/suite.js'
import { etcdSuite } from './suites/etcd/suite.js'
import { etcdLockSuite } from './suites/etcd-lock/suite.js'
import { eventOrderSuite } from './suites/event-order/suite.js'
import { grayFailureSuite } from './suites/gray-failure/suite.js'
import { hbaseSuite } from './suites/hbase/suite.js'
import { icebergCatalogSuite } from './suites/iceberg-catalog/suite.js'
import { idempotentSinkSuite } from './suites/idempotent-sink/suite.js'
import { kafkaReplicationSuite } from './suites/kafka-replication/suite.js'
import { kafkaRetentionSuite } from './suites/kafka-retention/suite.js'
import { kafkaTransactionsSuite } from './suites/kafka-transactions/suite.js'
import { kraftSuite } from './suites/kraft/suite.js'
import { microBatchesSuite } from './suites/micro-batches/suite.js'
import { multiLeaderSuite } from './suites/multi-leader/suite.js'
import { multiPaxosSuite } from './suites/multi-paxos/suite.js'
import { optimisticCommitSuite } from './suites/optimistic-commit/suite.js'
import { orchestratedSagaSuite } from './suites/orchestrated-saga/suite.js'
import { orderSagaSuite } from './suites/order-saga/suite.js'
import { outputCommitterSuite } from './suites/output-committer/suite.js'
import { polledSourceSuite } from './suites/polled-source/suite.js'
import { quorumStoreSuite } from './suites/quorum-store/suite.js'
import { raftSuite } from './suites/raft/suite.js'
import { raftByzantineSuite } from './suites/raft-byzantine/suite.js'
import { raftCombinedSuite } from './suites/raft-combined/suite.js'
import { raftLeaseSuite } from './suites/raft-lease/suite.js'
import { raftMembershipSuite } from './suites/raft-membership/suite.js'
import { raftSnapshotsSuite } from './suites/raft-snapshots/suite.js'
import { reliableBroadcastSuite } from './suites/reliable-broadcast/suite.js'
import { replicaSetSuite } from './suites/replica-set/suite.js'
import { replicationLagSuite } from './suites/replication-lag/suite.js'
import { reshardingSuite } from './suites/resharding/suite.js'
import { schedulerLockSuite } from './suites/scheduler-lock/suite.js'
import { semiSynchronousSuite } from './suites/semi-synchronous/suite.js'
import { sentinelFailoverSuite } from './suites/sentinel-failover/suite.js'
import { shuffleRecoverySuite } from './suites/shuffle-recovery/suite.js'
import { snapshotIsolationSuite } from './suites/snapshot-isolation/suite.js'
import { snowflakeSuite } from './suites/snowflake/suite.js'
import { spannerSuite } from './suites/spanner/suite.js'
import { standbyConflictsSuite } from './suites/standby-conflicts/suite.js'
import { standbyReadsSuite } from './suites/standby-reads/suite.js'
import { streamCheckpointsSuite } from './suites/stream-checkpoints/suite.js'
import { streamingReplicationSuite } from './suites/streaming-replication/suite.js'
import { twoPhaseCommitSuite } from './suites/two-phase-commit/suite.js'
import { upsertSinkSuite } from './suites/upsert-sink/suite.js'
import { walletSuite } from './suites/wallet/suite.js'
import { walletBalanceSuite } from './suites/wallet-balance/suite.js'
import { watermarksSuite } from './suites/watermarks/suite.js'
import { xaCommitSuite } from './suites/xa-commit/suite.js'
import { zookeeperSuite } from './suites/zookeeper/suite.js'
import { zookeeperLockSuite } from './suites/zookeeper-lock/suite.js'

export const catalogue: readonly Suite[] = [
  twoPhaseCommitSuite,
  xaCommitSuite,
  quorumStoreSuite,
  dynamoStoreSuite,
  cassandraStoreSuite,
  multiLeaderSuite,
  changeFeedSuite,
  crdtStateSuite,
  crdtOperationsSuite,
  crdtDeltaSuite,
  streamingReplicationSuite,
  standbyReadsSuite,
  commitVisibilitySuite,
  standbyConflictsSuite,
  replicationLagSuite,
  sentinelFailoverSuite,
  semiSynchronousSuite,
  replicaSetSuite,
  kafkaReplicationSuite,
  raftSuite,
  raftLeaseSuite,
  raftMembershipSuite,
  raftSnapshotsSuite,
  raftCombinedSuite,
  etcdSuite,
  kraftSuite,
  zookeeperSuite,
  multiPaxosSuite,
  zookeeperLockSuite,
  etcdLockSuite,
  schedulerLockSuite,
  raftByzantineSuite,
  reliableBroadcastSuite,
  grayFailureSuite,
  snapshotIsolationSuite,
  optimisticCommitSuite,
  spannerSuite,
  cockroachDbSuite,
  hbaseSuite,
  elasticsearchSuite,
  dynamoDbSuite,
  citusSuite,
  icebergCatalogSuite,
  snowflakeSuite,
  bigQuerySuite,
  adlsGeoSuite,
  orderSagaSuite,
  orchestratedSagaSuite,
  walletSuite,
  walletBalanceSuite,
  idempotentSinkSuite,
  upsertSinkSuite,
  consumerGroupSuite,
  kafkaRetentionSuite,
  kafkaTransactionsSuite,
  streamCheckpointsSuite,
  outputCommitterSuite,
  dailyRevenueSuite,
  microBatchesSuite,
  shuffleRecoverySuite,
  polledSourceSuite,
  watermarksSuite,
  eventOrderSuite,
  reshardingSuite,
  dnsCacheSuite,
]
