import { describe, expect, it } from 'vitest'
import { composeService, readTestSubjects, summarizeSubjects, type TestFiles } from '../../test/audit/inputs.js'

const BROKER = { 'server.properties': 'node.id=1\ndefault.replication.factor=3\nmin.insync.replicas=2' }
const topic = (name: string, minimum: number): string =>
  `kind: KafkaTopic\nmetadata: { name: ${name} }\nspec:\n  config: { min.insync.replicas: ${minimum} }\n`

describe('failing closed', () => {
  it.each<[string, TestFiles, string]>([
    ['an unknown spelling', { 'my.cnf': '[mysqld]\nsyncBinlog=0' }, 'survives-restart'],
    ['an abbreviation', { 'my.cnf': '[mysqld]\ninnodb-flush-log-at-trx=2' }, 'survives-restart'],
    ['Redis without Sentinel', { 'redis.conf': 'appendonly yes' }, 'fails-over'],
    ['an optional group', { 'my.cnf': '[mysqld]\n[mysqld2]\nsync_binlog=0' }, 'survives-restart'],
    ['a variable that is not read', composeService('postgres', 'environment: { PG_FSYNC: "off" }'), 'survives-restart'],
    ['an unresolved variable', { '.env': 'KAFKA_MIN_INSYNC_REPLICAS=$ISR' }, 'no-loss'],
    ['a template condition', { 'redis.conf': '{% if safe %}\nappendonly yes\n{% endif %}' }, 'survives-restart'],
    ['a missing include', { 'postgresql.conf': "fsync = on\ninclude 'more.conf'" }, 'survives-restart'],
    ['an unknown client', { ...BROKER, 'app.yaml': 'output:\n  kafka: { required_acks: -1 }' }, 'no-duplicates'],
    ['too few brokers', composeService('confluentinc/cp-kafka:7.6.1'), 'commits-available'],
    ['a computed topic', { 'a.tf': 'resource "kafka_topic" "a" {\n config = merge(var.a, var.b)\n}' }, 'no-loss'],
    ['Galera', { 'my.cnf': '[galera]\nwsrep_on=ON' }, 'survives-failover'],
    ['group replication', { 'my.cnf': '[mysqld]\nloose-group_replication_group_name=a' }, 'survives-failover'],
    ['an arbiter', { 'rs.js': 'rs.addArb("c:27017")' }, 'no-loss'],
    [
      'a missing setup script',
      composeService('mongo', 'command: --replSet a', 'scale: 3', 'volumes: [./s:/scripts]'),
      'no-loss',
    ],
    ['a standalone MongoDB', { 'mongod.conf': 'net:\n  port: 1' }, 'no-loss'],
    ['Redis Cluster', { 'redis.conf': 'cluster-enabled yes' }, 'fails-over'],
    ['an unknown version', composeService('mysql:5.5'), 'survives-restart'],
    [
      'an undefined sink',
      { 'job.sql': "SET 'execution.checkpointing.interval'='1s'; INSERT INTO x SELECT 1" },
      'no-loss',
    ],
  ])('%s makes a promise undecided', (_, files, promise) => {
    expect(readTestSubjects(files)[0]!.undecided[promise]![0]).toMatch(/\(.+:\d+\)$/)
  })

  it('limits the doubt to dependent promises, and lets --assume settle it', () => {
    const files = { 'my.cnf': '[mysqld]\nsyncBinlog=0\n# rpl_semi_sync_source_enabled=ON' }
    expect(summarizeSubjects(files)).toMatchObject([{ undecided: ['survives-restart'] }])
    expect(summarizeSubjects(files, { assumed: { sync_binlog: '1' } })).toMatchObject([{ undecided: [] }])
  })

  it.each([
    ['', /empty file/],
    ['CREATE TABLE a (b int);', /SHOW ALL/],
    ['[mysqld]\nsync_binlog=0', /those of MySQL/],
  ])('refuses the named file %j', (text, cause) => {
    expect(() => readTestSubjects({ 'postgresql.conf': 'fsync=on', other: text }, { system: 'postgresql' })).toThrow(
      cause,
    )
  })

  it.each<TestFiles>([
    { 'a.yaml': 'type: hadop\ncommit.retry.num-retries: 1' },
    { 'my.cnf': '[mysqld]\nsync_binlog=' },
    { 'a.properties': 'node.id=1\nmin.insync.replicas=' },
  ])('refuses the invalid value in %j', (files) => {
    expect(() => readTestSubjects(files)).toThrow(/^expected \S+ to be /)
  })

  it('reports the other systems beside one with contradictory settings', () => {
    const files = { 'postgresql.conf': 'wal_level=minimal', 'my.cnf': '[mysqld]' }
    expect(summarizeSubjects(files)).toMatchObject([
      { undecided: expect.arrayContaining(['survives-restart']) },
      { undecided: [] },
    ])
  })

  it('skips files in a folder that only mention a setting, or cannot be parsed', () => {
    const files = {
      'my.cnf': '[mysqld]',
      'tune.sh': 'tool set sync_binlog 0',
      'compose.yml': 'services: [redis',
      'ci.yml': 'retries: 3\ntype: hive',
    }
    expect(summarizeSubjects(files, { isFolder: true })).toMatchObject([{ undecided: [] }])
  })
})

describe('separate subjects', () => {
  it.each<[string, TestFiles, string, unknown[]]>([
    ['topics', { ...BROKER, 'a.yaml': `${topic('a', 1)}---\n${topic('b', 3)}` }, 'min.insync.replicas', [1, 3]],
    [
      'one topic in two environments',
      { 'dev/a.yaml': topic('a', 1), 'prod/a.yaml': topic('a', 2) },
      'min.insync.replicas',
      [1, 2],
    ],
    ['producers', { ...BROKER, 'a.properties': 'acks=1', 'b.properties': 'acks=all' }, 'acks', ['1', 'all']],
    ['servers', { 'a/my.cnf': '[mysqld]\nsync_binlog=0', 'b/my.cnf': '[mysqld]' }, 'sync_binlog', [0, 1]],
    [
      'Spring profiles',
      {
        'application.yml':
          'spring.kafka.producer.acks: 1\n---\nspring.config.activate.on-profile: prod\nspring.kafka.producer.acks: all',
      },
      'acks',
      ['1', 'all'],
    ],
    [
      'tables',
      { 'a.cql': 'CREATE TABLE k.a (b int);\nCREATE TABLE k.b (b int);\nALTER TABLE k.a WITH gc_grace_seconds = 0;' },
      'gc_grace_seconds',
      [0, 864_000],
    ],
    [
      'driver profiles',
      { 'a.conf': 'datastax-java-driver.profiles.slow { basic.request.consistency = ALL }' },
      'consistency.read',
      ['ALL', 'LOCAL_ONE'],
    ],
    [
      'catalogs',
      { 'iceberg.conf': 'spark.sql.catalog.a.type hadoop\nspark.sql.catalog.b.type rest' },
      'type',
      ['hadoop', 'rest'],
    ],
    [
      'Delta tables',
      {
        'a.sql':
          "CREATE TABLE a (x int) USING delta TBLPROPERTIES ('delta.isolationLevel'='WriteSerializable');\nCREATE TABLE b (x int) USING delta;",
      },
      'delta.isolationLevel',
      ['WriteSerializable', 'Serializable'],
    ],
    [
      'sinks',
      {
        'a.sql':
          "CREATE TABLE a (x INT) WITH ('connector'='jdbc');\nCREATE TABLE b (x INT) WITH ('connector'='kafka');\nINSERT INTO a SELECT 1; INSERT INTO b SELECT 1",
      },
      'connector',
      ['jdbc', 'kafka'],
    ],
    ['connection strings', { '.env': 'A=mongodb://h/?w=1\nB=mongodb://h/?w=majority' }, 'w', ['1', 'majority']],
    [
      'roles',
      { 'postgresql.conf': 'fsync=on', 'a.sql': 'ALTER ROLE etl SET synchronous_commit TO off;' },
      'synchronous_commit',
      ['on', 'off'],
    ],
  ])('for %s', (_, files, setting, values) => {
    const subjects = summarizeSubjects(files)
    expect(subjects).toMatchObject(values.map((value) => ({ [setting]: value, undecided: [] })))
    expect(new Set(subjects.map(({ label }) => label)).size).toBe(values.length)
  })
})

describe('precedence, names and defaults', () => {
  it.each<[string, TestFiles, object]>([
    [
      'an include applies in place',
      { 'redis.conf': 'include base.conf\nappendonly no', 'base.conf': 'appendonly yes' },
      { appendonly: 'no', undecided: ['fails-over'] },
    ],
    [
      'an include applies in any section',
      { 'my.cnf': '[client]\n!includedir /etc/conf.d/', 'conf.d/a.cnf': '[mysqld]\nsync_binlog=0' },
      { sync_binlog: 0 },
    ],
    [
      'a group of another version is ignored',
      { 'my.cnf': '[mysqld]\nsync_binlog=0\n[mysqld-5.7]\nsync_binlog=1' },
      { sync_binlog: 0 },
    ],
    [
      'a replica does not override its source',
      { 'source.cnf': '[mysqld]\nsync_binlog=0', 'replica.cnf': '[mysqld]\nsync_binlog=1' },
      { sync_binlog: 0 },
    ],
    [
      'persisted variables win',
      {
        'mysqld-auto.cnf': '{"Version":1,"mysql_server":{"sync_binlog":{"Value":"9"}}}',
        'my.cnf': '[mysqld]\nsync_binlog=1',
      },
      { sync_binlog: 9 },
    ],
    [
      'variables may be printed row by row',
      { 'a.txt': 'Variable_name: sync_binlog\n        Value: 0' },
      { sync_binlog: 0 },
    ],
    [
      'ALTER SYSTEM wins until it is reset',
      {
        'a.sql': 'ALTER SYSTEM SET fsync=off;\nALTER SYSTEM SET hot_standby TO off;\nALTER SYSTEM RESET hot_standby;',
        'postgresql.conf': 'fsync=on',
      },
      { fsync: 'off', hot_standby: 'on' },
    ],
    [
      'URI options apply',
      { '.env': 'URL=postgres://h/db?options=-c%20synchronous_commit%3Doff' },
      { synchronous_commit: 'off' },
    ],
    [
      "offsets inherit the broker's minimum",
      { ...BROKER, 'a.yaml': topic('a', 1) },
      { 'offsets.topic.min.insync.replicas': 2 },
    ],
    ['a value is not a mention', { 'postgresql.conf': 'wal_level = hot_standby' }, { wal_level: 'replica' }],
    [
      'a setup container is not a broker',
      composeService(
        'apache/kafka',
        'entrypoint: [sh, -c]',
        'command: |',
        '  "',
        '  kafka-topics --create --topic a --replication-factor 2',
        '  "',
      ),
      { label: 'topic a', 'default.replication.factor': 2 },
    ],
    [
      'a replica assignment gives the replication factor',
      { ...BROKER, 'a.sh': 'kafka-topics.sh --create --topic a --replica-assignment 1:2,2:3' },
      { 'default.replication.factor': 2 },
    ],
    ['ZooKeeper implies Kafka 3', { 'a.properties': 'broker.id=1\nzookeeper.connect=z' }, { system: 'kafka@3.9' }],
    [
      'librdkafka',
      { 'a.conf': 'request.required.acks=-1\nauto.offset.reset=beginning' },
      { 'enable.idempotence': false, 'auto.offset.reset': 'earliest', 'consumer.processing': 'background' },
    ],
    [
      'Connect',
      { 'a.properties': 'offset.storage.topic=a\noffset.storage.replication.factor=1\nacks=0' },
      { acks: 'all', 'enable.idempotence': false, 'auto.offset.reset': 'earliest' },
    ],
    [
      'topics that a connector creates',
      {
        'a.properties':
          'connector.class=a.Source\ntopic.creation.default.replication.factor=2\ntopic.creation.default.retention.ms=9',
      },
      { 'default.replication.factor': 2, 'retention.ms': 9 },
    ],
    [
      'Streams',
      { ...BROKER, 'a.properties': 'application.id=a\nbootstrap.servers=b\nreplication.factor=-1' },
      { 'default.replication.factor': 3, 'enable.auto.commit': false },
    ],
    [
      'Spring Cloud Stream',
      { 'application.properties': 'spring.cloud.stream.kafka.binder.requiredAcks=0' },
      { acks: '0' },
    ],
    [
      "a listener's group id under the application's own key",
      { 'application.yml': 'spring.kafka.bootstrap-servers: a\norders:\n  groupId: a\nrefunds:\n  groupId: b' },
      { 'group.id': '(set by the listener)', 'enable.auto.commit': false },
    ],
    [
      'sentinel.conf in a here-document',
      composeService(
        'redis',
        'scale: 3',
        'entrypoint: [sh, -c]',
        'command:',
        '  - |',
        '    cat > /s.conf <<END',
        '    sentinel monitor a h 6379 3',
        '    END',
        '    exec redis-sentinel /s.conf',
      ),
      { quorum: 3, sentinels: 3 },
    ],
    [
      'a log store applies to its scheme',
      { 'a.conf': 'spark.sql.warehouse.dir s3a://b\nspark.delta.logStore.s3.impl a.B' },
      { 'spark.delta.logStore.s3a.impl': 'io.delta.storage.S3SingleDriverLogStore' },
    ],
    [
      'a catalog named warehouse is not that setting',
      { 'iceberg.conf': 'spark.sql.catalog.a.type rest\nspark.sql.catalog.warehouse com.example.Catalog' },
      { type: 'rest' },
    ],
    [
      'table-override wins',
      {
        'iceberg.conf':
          'spark.sql.catalog.a.table-override.commit.retry.num-retries 0\nspark.sql.catalog.a.table-default.commit.retry.num-retries 9',
      },
      { 'commit.retry.num-retries': 0 },
    ],
    [
      'LocalStrategy has one replica',
      { 'a.cql': "CREATE KEYSPACE a WITH replication = {'class': 'LocalStrategy'};" },
      { replication: '1' },
    ],
  ])('%s', (_, files, expected) => {
    expect(summarizeSubjects(files)).toMatchObject([{ undecided: [], ...expected }])
  })
})
