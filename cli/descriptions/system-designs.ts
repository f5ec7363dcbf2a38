/**
 * The configurations and planted bugs that represent a real system. An entry needs a source in that system's own documents or
 * code, and must have an anomaly. `check <system>` runs the first entry of the system, so that one describes a current release.
 *
 * A configuration has the system's defaults wherever its title says nothing else, also in fields that matter only after a fix.
 * Otherwise the recheck of that fix would rely on a setting that the advice does not name.
 */
import type { CitedSystem } from '../../runner/loading/index.js'

export interface SystemDesign {
  /** Its name in `CITED_SYSTEMS`. */
  readonly system: string
  /** The system with its settings. Completes "as in". */
  readonly title: string
  readonly model: string
  readonly config: string
  /** Present if the system behaves like this planted bug. */
  readonly bug?: string
  /** The title of the property that shows the anomaly which the source describes. Default: that of the first anomaly. */
  readonly property?: string
  /** What the model's fix takes in the system, if the report cannot say it in the system's own settings. It ends the line `Fix`. */
  readonly fixNote?: string
  readonly source: string
}

const WRITE_LOST = 'no acknowledged write is lost'
const FLINK_SOURCE = 'Apache Flink documentation, "Kafka Sink", "Fault Tolerance"'
const MYSQL_SOURCE = 'MySQL Reference Manual, "Configuring Semisynchronous Replication"'

export const SYSTEM_DESIGNS: readonly SystemDesign[] = [
  {
    system: 'cassandra',
    title: 'Cassandra, if tombstones are purged before a repair',
    model: 'cassandra-store',
    config: 'deletion-outage',
    source: 'Apache Cassandra documentation, "Tombstones"',
  },
  {
    system: 'couchdb',
    // The lost write of this configuration is not claimed: its shortest run is a tie of clocks, and CouchDB compares revisions.
    title: 'CouchDB with replication between two databases',
    model: 'multi-leader',
    config: 'last-write-wins',
    property: 'linearizable',
    source: 'Apache CouchDB documentation, "Replication and conflict model"',
  },
  {
    system: 'debezium',
    title: "Debezium's JDBC sink with insert.mode=upsert and delete.enabled=true",
    model: 'upsert-sink',
    // Each batch is a transaction, so a late statement of a crashed writer is never committed.
    config: 'fenced',
    fixNote: 'Debezium has no such setting: the table must compare versions, also of deleted rows.',
    source: 'Debezium documentation, "Debezium connector for JDBC": "Idempotent writes" and "Delete mode"',
  },
  {
    system: 'delta',
    title: 'Delta Lake on S3, if several clusters write through S3SingleDriverLogStore',
    model: 'optimistic-commit',
    config: 'single-driver-store',
    source: 'delta-io/delta, S3SingleDriverLogStore',
  },
  {
    system: 'flink',
    title: "Flink's KafkaSink with DeliveryGuarantee.EXACTLY_ONCE",
    model: 'stream-checkpoints',
    config: 'long-outage',
    source: FLINK_SOURCE,
  },
  {
    system: 'flink',
    title: "Flink's KafkaSink with DeliveryGuarantee.NONE, the default, in a job with checkpoints",
    model: 'stream-checkpoints',
    config: 'no-guarantee',
    property: 'every order reaches the table',
    source: FLINK_SOURCE,
  },
  {
    system: 'hudi',
    title: 'a copy-on-write table of Hudi that merges by an ordering field',
    model: 'upsert-sink',
    // Readers ignore the unfinished commit of a crashed writer, and the next writer rolls it back.
    config: 'fenced-versions',
    fixNote: 'In Hudi, use a soft delete: an upsert that nulls all but the key and the ordering field.',
    source: 'apache/hudi, DefaultHoodieRecordPayload and HoodieMergeHandle',
  },
  {
    system: 'iceberg',
    title: 'a MERGE in Iceberg with the isolation level snapshot',
    model: 'iceberg-catalog',
    config: 'snapshot',
    source: 'apache/iceberg, IsolationLevel.java',
  },
  {
    system: 'kafka',
    title: 'Kafka with acks=1',
    model: 'kafka-replication',
    config: 'acks-1',
    property: 'no acknowledged record is lost',
    source: "Apache Kafka documentation of the producer's acks",
  },
  {
    system: 'kubernetes',
    title: "the leader election of Kubernetes' client-go",
    model: 'scheduler-lock',
    config: 'kubernetes-paused',
    fixNote: "client-go has no such setting: make each of the leader's writes conditional, as on a resourceVersion.",
    source: 'kubernetes/client-go, leaderelection.go',
  },
  {
    system: 'mongodb',
    title: 'MongoDB with the write concern w: 1',
    model: 'replica-set',
    config: 'w1',
    property: 'no acknowledged write is rolled back',
    source: 'MongoDB manual, "Rollbacks During Replica Set Failover"',
  },
  {
    system: 'mysql',
    title: 'MySQL with asynchronous replication, the default',
    model: 'semi-synchronous',
    config: 'asynchronous',
    property: WRITE_LOST,
    fixNote: 'MySQL also needs the plugins, and rpl_semi_sync_replica_enabled=ON on the replica.',
    source: MYSQL_SOURCE,
  },
  {
    system: 'mysql',
    title: 'MySQL with semisynchronous replication and its timeout',
    model: 'semi-synchronous',
    config: 'timed-out',
    property: WRITE_LOST,
    source: MYSQL_SOURCE,
  },
  {
    system: 'narayana',
    title: 'Narayana, if its log reports an error after writing a record',
    model: 'xa-commit',
    config: 'scans',
    bug: 'aborts-after-log-error',
    source: 'jbosstm/narayana, prepare() and End() in BasicAction.java',
  },
  {
    system: 'postgresql',
    title: 'PostgreSQL with asynchronous replication, the default',
    model: 'streaming-replication',
    config: 'asynchronous',
    property: WRITE_LOST,
    source: 'PostgreSQL manual, "Synchronous Replication"',
  },
  {
    system: 'redis',
    title: 'Redis with asynchronous replication, the default',
    model: 'sentinel-failover',
    config: 'asynchronous',
    property: WRITE_LOST,
    source: 'redis.io, "Basic Replication"',
  },
  {
    system: 'riak',
    title: 'Riak with pr=0 and pw=0, the defaults',
    model: 'dynamo-store',
    config: 'register-sloppy-partition',
    fixNote: 'In Riak, the fix is pr=quorum and pw=quorum.',
    source: 'Riak KV documentation, "Replication Properties"',
  },
  {
    system: 'spark',
    title: 'Spark with a foreachBatch that ignores the batch id',
    model: 'micro-batches',
    config: 'foreach-append',
    fixNote: 'In Spark, the fix is to write to a Delta table with a txnAppId, and the batch id as txnVersion.',
    source: 'Apache Spark, "Structured Streaming Programming Guide"',
  },
]

export const designsOfSystem = ({ name }: CitedSystem): SystemDesign[] =>
  SYSTEM_DESIGNS.filter(({ system }) => system === name)
