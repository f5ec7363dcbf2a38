/** Claims about what systems give up during a network partition. */
import {
  available,
  type Claim,
  example,
  explains,
  holds,
  limits,
  paraphrase,
  reached,
  refutes,
  repairs,
  requires,
  slower,
  supports,
  unavailable,
  violated,
  violatedInPartition,
} from '../claim.js'
import { COLUMN_FAULTS } from '../matrix/row.js'
import { CASSANDRA_ONE, DEPOSED_LEADER, SINGLE_POSTGRESQL, writeAndReadAt } from '../workloads.js'

const NO_LOSS = 'no acknowledged record is lost'

const atReplicas = writeAndReadAt(['replica1', 'replica2', 'replica3'])

export const capClaims: readonly Claim[] = [
  {
    id: 'n-2',
    topic: 'cap',
    says: 'During a network partition, a system cannot be both consistent and available.',
    origin: paraphrase('cap'),
    systems: ['Cassandra', 'quorum stores'],
    happens: 'A replica that is cut off can answer from its own copy, which may be stale, or wait for the others.',
    advice: 'Decide for each operation whether a stale answer or no answer does less harm.',
    evidence: [
      supports(
        'Every side of a partition answers',
        violated('cassandra-store', 'linearizable', { config: 'one-split' }),
      ),
      supports(
        'A linearizable store, and a replica that is cut off',
        unavailable('quorum-store', {
          config: { reads: 'write-back', clients: [[{ f: 'write', key: 'x', value: 1 }]] },
        }),
      ),
    ],
    open: 'One design of each kind is checked. That no design can have both is a theorem, which a search of models cannot prove.',
  },
  {
    id: 'n-1',
    topic: 'cap',
    says: 'In a consistent system, every node returns the latest write, and the nodes agree at every moment.',
    origin: paraphrase('cap'),
    systems: ['quorum stores'],
    includes: ['quorum-store', 'quorum-store.versions', 'quorum-store.reads'],
    happens:
      'Clients do get the latest write from any node. The copies themselves differ during every write, because it reaches one replica before the next.',
    advice: 'Judge a store by what its clients see, not by comparing its replicas.',
    evidence: [
      example(
        supports(
          'Clients write at one node and read at another',
          holds('quorum-store', 'linearizable', { config: 'abd' }),
        ),
      ),
      limits(
        'The stored copies are compared during a write',
        reached('quorum-store', 'replicas disagree', { config: 'abd' }),
      ),
    ],
  },
  {
    id: 'cap-1',
    topic: 'cap',
    says: 'HBase and ZooKeeper are CP: in a partition they refuse requests rather than return stale data.',
    origin: paraphrase('cap'),
    systems: ['HBase', 'ZooKeeper'],
    evidence: [
      supports(
        'An HBase server is cut off, and gets a write',
        unavailable('hbase', { config: { clients: writeAndReadAt(['server1']) } }),
      ),
      supports('An HBase server crashes, and its region moves', holds('hbase', 'linearizable', { config: 'restart' })),
      supports(
        'A ZooKeeper server is cut off, and gets a write',
        unavailable('zookeeper', { config: { clients: writeAndReadAt(['server2']) } }),
      ),
      refutes(
        'A ZooKeeper follower is cut off, has not timed out yet, and answers a read',
        violatedInPartition('zookeeper', 'linearizable', { config: 'follower-reads', cutOff: ['server2'] }),
      ),
      explains(
        'A ZooKeeper follower answers a read, without a partition',
        violated('zookeeper', 'linearizable', { config: 'follower-reads' }),
      ),
      limits(
        'An HBase server has not noticed that its session expired',
        violated('hbase', 'linearizable', { config: 'stale-location' }),
      ),
      explains(
        'ZooKeeper reads after `sync`, during a failover',
        violated('zookeeper', 'linearizable', { config: 'sync-failover' }),
      ),
      repairs(
        'ZooKeeper reads after a write',
        holds('zookeeper', 'linearizable', { config: { ...DEPOSED_LEADER, reads: 'after-write' }, exhaust: true }),
      ),
    ],
    isPopular: true,
    happens:
      'Both refuse writes on the wrong side of a partition, but answer reads locally until they time out. A ZooKeeper follower can lack a committed write even without a partition. An HBase server that has lost its region answers from memory until it notices.',
    advice:
      'In ZooKeeper, precede a read that must be current with a write: `sync` does not ask a quorum. In HBase, do not rely on a read alone while a region moves.',
    open: 'The HBase model assumes that a server answers reads until it learns that its session has expired.',
  },
  {
    id: 'cap-2',
    topic: 'cap',
    says: 'Cassandra is AP: every side of a partition keeps answering, and replicas reconcile afterwards.',
    origin: paraphrase('cap'),
    systems: ['Cassandra'],
    includes: ['cassandra-store'],
    happens:
      'That describes consistency level ONE, where any replica answers alone and a read can miss an acknowledged write. At QUORUM, the minority side answers nothing.',
    advice:
      'Use ONE where stale reads are acceptable, and run repairs regularly. At QUORUM, expect errors during a partition.',
    evidence: [
      example(supports('Level ONE, during a partition', available('cassandra-store', { config: CASSANDRA_ONE }))),
      supports(
        'Reads at level ONE during a partition',
        violated('cassandra-store', 'linearizable', { config: 'one-split' }),
      ),
      supports(
        'After the partition heals',
        holds('cassandra-store', 'all replicas hold the same', { config: 'one-healed' }),
      ),
      limits('Level QUORUM, during a partition', unavailable('cassandra-store', { config: 'quorum' })),
    ],
  },
  {
    id: 'n-3',
    topic: 'cap',
    says: 'DynamoDB is AP: every side of a partition accepts writes.',
    origin: paraphrase('cap'),
    systems: ['DynamoDB'],
    evidence: [
      limits(
        'A replica of a regional table is cut off',
        unavailable('dynamodb', { config: { consistentRead: false, clients: atReplicas } }),
      ),
      supports(
        'The regions of a global table are separated, in its default mode',
        available('dynamodb', { config: { table: 'global', clients: atReplicas } }),
      ),
      explains(
        'Two regions write the same item',
        violated('dynamodb', 'no acknowledged write is lost', { config: 'global-table' }),
      ),
    ],
    isPopular: true,
    happens:
      'Within a region, each partition has one leader, and a write needs a quorum of its replicas. Only the regions of a global table accept writes independently, and they settle conflicts by dropping one of the writes.',
    advice: 'Expect writes to fail on a minority side. In a global table, write each item in only one region.',
    open: 'A global table with multi-Region strong consistency replicates each write before it answers. That mode is not modelled.',
  },
  {
    id: 'cap-3',
    topic: 'cap',
    says: 'A single PostgreSQL node has no CAP trade-off; adding read replicas creates one.',
    origin: paraphrase('cap'),
    systems: ['PostgreSQL'],
    includes: ['streaming-replication', 'streaming-replication.synchronousCommit'],
    happens:
      'One copy is linearizable. Once a second copy answers reads, it can answer before it has heard of a write.',
    advice: 'Treat a new read replica as a change of semantics, and choose which queries may use it.',
    evidence: [
      example(supports('One server', holds('streaming-replication', 'linearizable', { config: SINGLE_POSTGRESQL }))),
      supports('Reads are spread over standbys', violated('standby-reads', 'linearizable', { config: 'round-robin' })),
      explains(
        'Citus spreads a transaction over two workers',
        violated('citus', 'read-atomic', { config: 'concurrent-reader' }),
      ),
    ],
  },
  {
    id: 'cap-4',
    topic: 'cap',
    says: 'With `acks=all` and `min.insync.replicas=2`, Kafka refuses writes rather than lose them.',
    origin: paraphrase('cap'),
    systems: ['Kafka'],
    includes: ['kafka-replication', 'kafka-replication.acks'],
    isPopular: true,
    happens:
      'Kafka acknowledges records that are not yet on disk. If the last in-sync replica loses power and comes back without them, it is still elected leader. Eligible leader replicas (KIP-966) close this gap if only one broker loses power.',
    advice:
      'Enable eligible leader replicas, the default for new clusters from Kafka 4.1, and keep unclean elections off. `faultline audit kafka` checks your own settings.',
    evidence: [
      example(
        supports(
          'Too few replicas are in sync',
          reached('kafka-replication', 'a write is refused rather than lost', { config: 'durable' }),
        ),
      ),
      supports('With eligible leader replicas', holds('kafka-replication', NO_LOSS, { config: 'durable' })),
      requires(
        'eligible leader replicas',
        'Without eligible leader replicas',
        violated('kafka-replication', NO_LOSS, { config: { eligibleLeaderReplicas: false } }),
      ),
      requires(
        '`unclean.leader.election.enable=false`',
        'With unclean leader elections',
        violated('kafka-replication', NO_LOSS, { config: 'unclean-election' }),
      ),
      requires(
        'at most one broker that loses power',
        'With eligible leader replicas, and several brokers lose power',
        violated('kafka-replication', NO_LOSS, { config: 'durable', faults: COLUMN_FAULTS.powerFailure }),
      ),
      explains('With `acks=1`', violated('kafka-replication', NO_LOSS, { config: 'acks-1' })),
      explains('With `min.insync.replicas=1`', violated('kafka-replication', NO_LOSS, { config: 'min-isr-1' })),
    ],
  },
  {
    id: 'cap-5',
    topic: 'cap',
    says: 'Elasticsearch is AP: a replica that lags returns stale data, and `wait_for_active_shards` lets you change that.',
    origin: paraphrase('cap'),
    systems: ['Elasticsearch'],
    evidence: [
      example(
        supports(
          'A replica has not received the latest write',
          violated('elasticsearch', 'linearizable', { config: 'concurrent-reads' }),
        ),
      ),
      refutes(
        'Reads with `wait_for_active_shards=all`',
        violated('elasticsearch', 'linearizable', { config: 'wait-for-all' }),
      ),
      refutes(
        'The primary is cut off',
        unavailable('elasticsearch', { config: { clients: writeAndReadAt(['node1']) } }),
      ),
      explains(
        'A replica is removed during the write',
        violated('elasticsearch', 'an acknowledged write is on wait_for_active_shards copies', {
          config: 'wait-for-all',
        }),
      ),
    ],
    happens:
      'Reads can be stale, but the setting does not affect them: it only counts the active copies before a write starts. Nor is Elasticsearch AP, because a primary that is cut off from its replica and the master acknowledges nothing.',
    advice:
      'Treat `wait_for_active_shards` as a check before the write, and inspect `_shards` in the response. Do not rely on reading the latest write.',
    documented: {
      assumes: '`wait_for_active_shards` is checked only before a write starts',
      source: 'Elasticsearch Reference, Index API, Active shards',
      url: 'https://www.elastic.co/guide/en/elasticsearch/reference/current/docs-index_.html#index-wait-for-active-shards',
    },
  },
  {
    id: 'cap-6',
    topic: 'cap',
    says: 'A Snowflake or BigQuery query never sees part of a write.',
    origin: paraphrase('cap'),
    systems: ['Snowflake', 'BigQuery'],
    includes: ['snowflake', 'bigquery', 'snowflake.statements'],
    evidence: [
      supports('One Snowflake query', holds('snowflake', 'read-atomic', { config: 'session-consistency' })),
      supports('One BigQuery transaction', holds('bigquery', 'read-atomic', { config: 'report' })),
      explains('Two Snowflake statements', violated('snowflake', 'read-atomic', { config: 'two-statements' })),
      explains(
        'Snowflake by default, after a commit of another session',
        violated('snowflake', 'no stale reads', { config: 'session-consistency' }),
      ),
    ],
    happens:
      'A query reads one snapshot, so it sees all of a transaction or none of it. In Snowflake, that snapshot may lack recent commits of other sessions, and two statements can see different snapshots.',
    advice: 'Read figures that must agree in one statement.',
    documented: {
      assumes: 'commits are atomic, and a query reads one snapshot',
      source: 'BigQuery documentation, Multi-statement transactions; Snowflake documentation, Transactions',
      url: 'https://docs.snowflake.com/en/sql-reference/transactions',
    },
  },
  {
    id: 'cap-7',
    topic: 'cap',
    says: 'Delta Lake and Iceberg tables are serializable: conflicting writers are rejected.',
    origin: paraphrase('cap'),
    systems: ['Delta Lake', 'Iceberg'],
    includes: ['optimistic-commit', 'iceberg-catalog', 'optimistic-commit.listing'],
    happens:
      "This rests on an atomic commit: without one, two writers commit the same version and one commit disappears. The weaker levels, Databricks' `WriteSerializable` and Iceberg's `snapshot`, also allow results that no serial order explains. So does Iceberg's `serializable`, which validates the reads of UPDATE, DELETE and MERGE, but not those of an INSERT.",
    advice: "Commit through conditional writes or a catalog, and check the table's isolation level.",
    evidence: [
      supports(
        'Delta commits with put-if-absent',
        holds('optimistic-commit', 'strict-serializable', { config: 'updates' }),
      ),
      supports(
        'Iceberg at the level `serializable`, with MERGE',
        holds('iceberg-catalog', 'strict-serializable', { config: 'serializable' }),
      ),
      requires(
        'an atomic commit',
        'Several clusters commit to a store without put-if-absent',
        violated('optimistic-commit', 'an acknowledged commit stays in the log', { config: 'single-driver-store' }),
      ),
      requires(
        'the strongest isolation level',
        'The level is `WriteSerializable`',
        violated('optimistic-commit', 'serializable', { config: 'write-serializable' }),
      ),
      requires(
        'in Iceberg, statements whose reads are validated',
        'Iceberg at the level `serializable`, with INSERT ... SELECT',
        violated('iceberg-catalog', 'serializable', { config: 'insert-select' }),
      ),
      requires(
        'the strongest isolation level',
        'Iceberg at the level `snapshot`',
        violated('iceberg-catalog', 'serializable', { config: 'snapshot' }),
      ),
    ],
  },
  {
    id: 'cap-8',
    topic: 'cap',
    says: 'Even without a partition, consistency costs latency (PACELC).',
    origin: paraphrase('cap'),
    systems: ['Cassandra', 'Kafka', 'PostgreSQL'],
    happens:
      'A node can answer from its own copy at once. To promise more, it must first hear from other nodes, which takes at least a round trip.',
    advice: 'Choose the level for each operation, and keep the replicas that it waits for close by.',
    evidence: [
      example(
        supports(
          'Cassandra at QUORUM instead of ONE',
          slower('cassandra-store', 'read', { weak: { readLevel: 1, writeLevel: 1 }, strong: 'quorum' }),
        ),
      ),
      supports(
        'Kafka with `acks=all` instead of `acks=1`',
        slower('kafka-replication', 'append', { weak: 'acks-1', strong: 'durable' }),
      ),
      supports(
        'PostgreSQL with a synchronous standby',
        slower('streaming-replication', 'write', { weak: 'asynchronous', strong: 'synchronous' }),
      ),
    ],
  },
]
