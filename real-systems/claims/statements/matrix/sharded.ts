/** Stores that divide their data into shards. */
import { available, unavailable } from '../claim.js'
import { readRequest, writeAndReadAt } from '../workloads.js'
import { type MatrixSystem, NO_WRITE_LOST, no, notModelled, yes } from './row.js'

const STRICT = 'strict-serializable'
const NOT_REPLICATED = 'The model has no replication, and assumes that a node loses nothing.'
const REPLICAS = ['replica1', 'replica2', 'replica3']
const NO_REPLICATION_DELAY = 'The model has no replication, so its latency is not comparable with the others.'
const unreplicated = { durable: NOT_REPLICATED, latency: NO_REPLICATION_DELAY }
const CLOCK_ERROR = { hasClockError: true } as const
const DURABLE_HDFS = 'HDFS loses no write-ahead log'
const staleLocation = [...writeAndReadAt(['server2'], { key: 'x' }), [readRequest('server1', { key: 'x' })]]
const dynamodb = (fields: object) => ({ config: { ...fields, clients: writeAndReadAt(REPLICAS) } })
const atLeader = (fields: object) => ({
  target: 'dynamodb',
  config: { ...fields, clients: writeAndReadAt(['replica1']) },
})
const elasticsearch = (fields: object) =>
  unavailable('elasticsearch', { config: { ...fields, clients: writeAndReadAt(['node1']) } })

export const shardedSystems: readonly MatrixSystem[] = [
  {
    name: 'dynamodb',
    title: 'DynamoDB',
    note: 'Latency is measured at the leader, without the hop from a request router. The global table has the default mode, eventual consistency.',
    rows: [
      {
        setting: 'eventually consistent reads',
        label: 'AP',
        consistent: no('dynamodb', 'linearizable', 'eventual-reads'),
        available: unavailable('dynamodb', dynamodb({ consistentRead: false })),
        latency: atLeader({ consistentRead: false }),
        durable: yes('dynamodb', NO_WRITE_LOST, ['failover'], { exhaust: true }),
      },
      {
        setting: 'strongly consistent reads',
        consistent: yes('dynamodb', 'linearizable', ['failover'], { exhaust: true }),
        available: unavailable('dynamodb', dynamodb({})),
        latency: atLeader({}),
        durable: yes('dynamodb', NO_WRITE_LOST, ['failover'], { exhaust: true }),
      },
      {
        setting: 'global table, between regions',
        label: 'AP',
        consistent: no('dynamodb', 'linearizable', 'global-table'),
        available: available('dynamodb', dynamodb({ table: 'global' })),
        latencyDiffers: 'it leaves out the replication within a region',
        durable: no('dynamodb', NO_WRITE_LOST, 'global-table'),
      },
      notModelled('global table, strong consistency', 'The model has no multi-Region strong consistency.'),
    ],
  },
  {
    name: 'hbase',
    title: 'HBase',
    note: 'The model assumes that the master and HDFS never fail, and that a server answers reads until it learns that its session has expired.',
    latencyDiffers: 'it leaves out the replication within HDFS',
    rows: [
      {
        setting: 'a server crashes',
        consistent: yes('hbase', 'linearizable', ['restart', { clients: staleLocation }], {
          assumes: 'only the session of a crashed server expires, even during a partition',
          brokenBy: { sessionExpires: true },
        }),
        available: unavailable('hbase', { config: { clients: writeAndReadAt(['server1']) } }),
        durable: yes('hbase', NO_WRITE_LOST, ['restart'], {
          assumes: DURABLE_HDFS,
          unaffectedBy: { 'rolls-after-split': 'no live server loses its region' },
        }),
      },
      {
        setting: "a live server's session expires",
        label: 'CP',
        consistent: no('hbase', 'linearizable', 'stale-location'),
        available: unavailable('hbase', { config: { sessionExpires: true, clients: writeAndReadAt(['server1']) } }),
        durable: yes('hbase', NO_WRITE_LOST, ['expired-session'], { assumes: DURABLE_HDFS }),
      },
    ],
  },
  {
    name: 'elasticsearch',
    title: 'Elasticsearch',
    note: 'The model assumes that the master never fails. A read is a get by id.',
    rows: [
      {
        setting: 'default',
        label: 'AP',
        consistent: no('elasticsearch', 'linearizable', 'concurrent-reads'),
        available: elasticsearch({}),
        durable: yes('elasticsearch', NO_WRITE_LOST, ['failover']),
      },
      {
        setting: 'wait_for_active_shards=all',
        consistent: no('elasticsearch', 'linearizable', 'wait-for-all'),
        available: elasticsearch({ waitForActiveShards: 2 }),
        durable: yes('elasticsearch', NO_WRITE_LOST, ['wait-for-all']),
      },
    ],
  },
  {
    name: 'spanner',
    title: 'Spanner',
    note: 'A Paxos group is one node that loses nothing, so a crash is an outage of the group.',
    rows: [
      {
        setting: 'clock error within its bound',
        label: 'CP',
        consistent: yes('spanner', STRICT, ['skewed-clocks', 'two-groups'], { ...CLOCK_ERROR, exhaust: true }),
        available: unavailable('spanner', { config: 'two-groups' }),
        ...unreplicated,
      },
      {
        setting: 'clock error beyond its bound',
        consistent: no('spanner', STRICT, 'clock-beyond-epsilon', CLOCK_ERROR),
        available: unavailable('spanner', { config: 'clock-beyond-epsilon' }),
        ...unreplicated,
      },
    ],
  },
  {
    name: 'cockroachdb',
    title: 'CockroachDB',
    note: 'A range is one node that loses nothing, so a crash is an outage of the range. Clocks differ by at most the maximum offset. For one key, consistent means that no read is stale. CAP concerns single keys, so only that row has a label.',
    rows: [
      {
        setting: 'one key',
        label: 'CP',
        consistent: yes('cockroachdb', 'no stale reads', ['single-key', 'pushed-writer'], CLOCK_ERROR),
        available: unavailable('cockroachdb', { config: 'single-key' }),
        ...unreplicated,
      },
      {
        setting: 'keys on different nodes',
        consistent: no('cockroachdb', STRICT, 'causal-reverse', CLOCK_ERROR),
        available: unavailable('cockroachdb', { config: 'causal-reverse' }),
        ...unreplicated,
      },
    ],
  },
  {
    name: 'citus',
    title: 'Citus',
    note: 'The model has no standbys, and assumes that no disk fails.',
    latencyDiffers: 'it counts the messages between a coordinator and workers that have no standbys',
    rows: [
      {
        setting: 'transactions across workers',
        consistent: no('citus', 'read-atomic', 'concurrent-reader'),
        available: unavailable('citus', { config: 'concurrent-reader' }),
        durable: yes('citus', NO_WRITE_LOST, ['recovery'], { exhaust: true }),
      },
    ],
  },
]
