import { expect, it } from 'vitest'
import { composeService, readTestSubjects, type TestFiles } from '../../test/audit/inputs.js'

type Case = [name: string, promise: string, contradicting: TestFiles, harmless: TestFiles, reason: RegExp]

const redis = (text: string): TestFiles => ({ 'redis.conf': `appendonly yes\n${text}` })
const redisPair = (priority: number): TestFiles => ({
  'master.conf': 'appendonly yes\nreplica-priority 0',
  'replica.conf': `replicaof master 6379\nreplica-priority ${priority}`,
})
const twoRedis = (flags: string): TestFiles => ({
  'compose.yml': `services:\n  a: { image: redis, command: --appendonly yes }\n  b: { image: redis, command: --appendonly yes ${flags} }`,
})
const ENABLED = 'rpl_semi_sync_source_enabled=ON'
const SOURCE = `plugin-load-add=semisync_source.so\n${ENABLED}`
const REPLICA = 'plugin-load-add=semisync_replica.so\nrpl_semi_sync_replica_enabled'
const mysql = (text: string): TestFiles => ({ 'my.cnf': `[mysqld]\n${text}` })
const mysqlPair = (text: string): TestFiles => ({
  'source.cnf': `[mysqld]\n${SOURCE}`,
  'replica.cnf': `[mysqld]\n${text}`,
})
const broker = (text: string): TestFiles => ({ 'server.properties': `node.id=1\n${text}` })
const consumers = (group: string): TestFiles => ({
  'a-consumer.properties': 'group.id=a\nenable.auto.commit=false',
  'b-consumer.properties': `group.id=${group}\nenable.auto.commit=true`,
})
const cassandra = (center: string): TestFiles => ({
  'schema.cql': "CREATE KEYSPACE k WITH replication = {'class': 'NetworkTopologyStrategy', 'a': 3, 'b': 1, 'c': 3};",
  'application.conf': `datastax-java-driver {\n basic.request.consistency = LOCAL_QUORUM\n basic.load-balancing-policy.local-datacenter = ${center}\n}`,
})
const flink = (text: string): TestFiles => ({ 'config.yaml': `execution.checkpointing.interval: 10s\n${text}` })
const flinkJob = (source: string): TestFiles => ({
  'job.sql': `CREATE TABLE a (x INT) WITH ('connector' = '${source}');\nCREATE TABLE b (x INT) WITH ('connector' = 'kafka');\nINSERT INTO b SELECT x FROM a;`,
})
const twoClusters = (common: string, key: string, second: string): TestFiles => ({
  'a/spark-defaults.conf': `${common}\n${key} one`,
  'b/spark-defaults.conf': `${common}\n${key} ${second}`,
})
const delta = (table: string): TestFiles =>
  twoClusters(
    'spark.sql.warehouse.dir s3a://b/w\nspark.delta.logStore.s3a.impl io.delta.storage.S3DynamoDBLogStore',
    'spark.io.delta.storage.S3DynamoDBLogStore.ddb.tableName',
    table,
  )
const iceberg = (table: string): TestFiles =>
  twoClusters(
    'spark.sql.catalog.c org.apache.iceberg.spark.SparkCatalog\nspark.sql.catalog.c.type hadoop\nspark.sql.catalog.c.warehouse s3a://b/w',
    'spark.sql.catalog.c.lock.table',
    table,
  )

const EVICTS = 'maxmemory-policy allkeys-lru'
const [RESTART, FAILOVER] = ['survives-restart', 'survives-failover']
const CASES: Case[] = [
  ['eviction', RESTART, redis(`maxmemory 1gb\n${EVICTS}`), redis(`maxmemory 0\n${EVICTS}`), /evict/],
  [
    'eviction on the second of two services',
    RESTART,
    twoRedis(`--maxmemory 1gb --${EVICTS}`),
    twoRedis('--maxmemory 1gb'),
    /evict/,
  ],
  ['no promotable replica', 'fails-over', redisPair(0), redisPair(100), /promotion/],
  ['loose options without a plugin', FAILOVER, mysql(`loose-${ENABLED}`), mysql(ENABLED), /ignores its loose/],
  [
    'a container without the plugin',
    FAILOVER,
    composeService('mysql:8.4', `command: --${ENABLED}`),
    composeService('mysql:8.4', `command: --${ENABLED} --plugin-load-add=semisync_source.so`),
    /refuses to start/,
  ],
  [
    'a loose flag, except on MariaDB',
    FAILOVER,
    composeService('mysql:8.0', 'command: --loose-rpl-semi-sync-master-enabled=1'),
    composeService('mariadb', 'command: --loose-rpl-semi-sync-master-enabled=1'),
    /ignores its loose/,
  ],
  [
    'a plugin with the other name',
    FAILOVER,
    mysql(`plugin-load=semisync_master.so\n${ENABLED}`),
    mysql(`${SOURCE}\nloose-rpl_semi_sync_master_enabled=ON`),
    /semisync_source/,
  ],
  [
    'a replaced plugin list',
    FAILOVER,
    mysql(`plugin-load-add=semisync_source.so\nplugin-load=audit.so\nloose-${ENABLED}`),
    { ...mysql(`loose-${ENABLED}`), 'init.sql': "INSTALL PLUGIN rpl_semi_sync_source SONAME 'semisync_source.so';" },
    /semisync_source/,
  ],
  [
    'a replica that is switched off',
    FAILOVER,
    mysqlPair(`${REPLICA}=OFF`),
    mysqlPair(`${REPLICA}=ON`),
    /acknowledges nothing/,
  ],
  [
    'a replica without the plugin',
    FAILOVER,
    mysqlPair('loose-rpl_semi_sync_replica_enabled=ON'),
    mysqlPair(REPLICA),
    /semisync_replica/,
  ],
  [
    'eatmydata',
    RESTART,
    composeService('mysql', 'environment: { LD_PRELOAD: libeatmydata.so }'),
    composeService('mysql', 'environment: { LD_PRELOAD: libjemalloc.so }'),
    /flushes/,
  ],
  [
    'a redo log in memory',
    RESTART,
    mysql('innodb_log_group_home_dir=/dev/shm'),
    mysql('innodb_log_group_home_dir=/logs'),
    /persistent/,
  ],
  [
    'an upgraded cluster',
    'no-loss',
    broker('inter.broker.protocol.version=3.6'),
    broker('inter.broker.protocol.version=3.6\neligible.leader.replicas.version=1'),
    /created before/,
  ],
  [
    'a single combined controller',
    'writes-available',
    broker('process.roles=broker,controller\ncontroller.quorum.voters=1@a:1'),
    broker('process.roles=broker,controller\ncontroller.quorum.voters=1@a:1,2@b:1,3@c:1'),
    /only controller/,
  ],
  ['a mixed group', 'at-least-once', consumers('a'), consumers('b'), /differ in enable.auto.commit/],
  ['another data center', 'survives-one', cassandra('b'), cassandra('c'), /client's has 1/],
  [
    'no restarts',
    'no-loss',
    flink('restart-strategy.type: none'),
    flink('restart-strategy.type: fixed-delay'),
    /never restarts/,
  ],
  ['a socket source', 'exact-state', flinkJob('socket'), flinkJob('kafka'), /cannot repeat/],
  ['two DynamoDB tables', 'no-loss', delta('two'), delta('one'), /tableName/],
  ['two lock tables', 'no-loss', iceberg('two'), iceberg('one'), /lock\.table/],
]

it.each(CASES)('%s rules out a pass of %s', (_, promise, contradicting, harmless, reason) => {
  const doubts = (files: TestFiles): string =>
    readTestSubjects(files)
      .flatMap(({ hazards, undecided }) => [...(hazards[promise] ?? []), ...(undecided[promise] ?? [])])
      .filter((text) => !text.includes('Sentinel'))
      .join('; ')
  expect(doubts(contradicting)).toMatch(reason)
  expect(doubts(harmless)).toBe('')
})
