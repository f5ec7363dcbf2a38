/** Audit reports with several subjects, and advice in the syntax of each input. */
import { writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, test } from 'vitest'
import { parse, stringify } from 'yaml'
import { folder, quickly } from '../../../test/cli/run.js'
import { oneIn, splitCases } from '../../../test/harness/long-cases.js'
import type { AuditOutput } from '../../audit/command/result.js'

function auditFolder(files: Readonly<Record<string, string>>, ...args: string[]) {
  const cwd = folder()
  for (const [name, text] of Object.entries(files)) writeFileSync(join(cwd, name), text)
  return quickly(['audit', '.', ...args], { cwd })
}

const topic = (name: string, replicas: number): string =>
  `apiVersion: kafka.strimzi.io/v1beta2\nkind: KafkaTopic\nmetadata:\n  name: ${name}\nspec:\n  replicas: ${replicas}\n`
const service = (image: string, rest: string): string => `services:\n  main:\n    image: ${image}\n    ${rest}\n`
const resource = (group: string, kind: string, spec: string): string =>
  `apiVersion: ${group}/v1\nkind: ${kind}\nspec:\n  ${spec}\n`
const MIXED = {
  'topics.yaml': [topic('audit', 3), topic('clicks', 1), topic('views', 1)].join('---\n'),
  'my.cnf': '[mysqld]\nserver_id=1\n',
}
const REQUIRED = ['--require', 'writes-available,survives-restart']

test('subjects with the same finding are printed once, under their system', async () => {
  const { code, stdout } = await auditFolder(MIXED, ...REQUIRED, '--verbose')
  expect(code).toBe(1)
  expect(stdout).toMatch(/FOR +topic clicks; topic views\n +BROKEN/)
  expect(stdout).toMatch(/FOR +topic audit\n +HOLDS/)
  expect(stdout).toMatch(/^MySQL, my\.cnf: 1 of 1 promise holds/m)
  expect(stdout).toMatch(/DEFAULTS +sync_binlog=1/)
  expect(stdout).toContain('Files used: my.cnf.')
})

test('JSON has the worst verdict at the top level, and separate advice for each subject', async () => {
  const { verdict, promises, subjects, traces } = JSON.parse(
    (await auditFolder(MIXED, ...REQUIRED, '--json')).stdout,
  ) as AuditOutput
  expect([verdict, promises[3]!.verdict]).toEqual(['invalid', 'invalid'])
  expect(promises[0]).toMatchObject({ name: 'no-loss', selected: false, verdict: 'unknown' })
  const views = subjects.find(({ label }) => label === 'topic views')!.promises[3]!
  expect(views.apply![0]!.lines[0]).toContain('"topic":"views"')
  expect(traces).toHaveLength(1)
})

test('--quiet gives the reason for an undecided promise', async () => {
  const { code, stdout } = await auditFolder({ 'my.cnf': '[mysqld]\nserver_id=1\nwsrep_on=ON\n' }, '--quiet')
  expect(code).toBe(2)
  expect(stdout).toMatch(/^\? survives-failover, reads-survive: Galera/m)
})

test('a volatile disk makes a pass undecided, and leaves a violation standing', async () => {
  const run = (flags: string) =>
    auditFolder(
      { 'compose.yml': service('postgres:16', `tmpfs: /var/lib/postgresql/data\n    command: ${flags}`) },
      '--require',
      'survives-restart',
    )
  expect(await run('-c fsync=on')).toMatchObject({
    code: 2,
    stdout: expect.stringMatching(/survives-restart: the data is not/),
  })
  expect(await run('-c fsync=off')).toMatchObject({ code: 1, stdout: expect.stringMatching(/ALSO +the data is not/) })
})

test('a single server passes, and its replica promises are checked only on request', async () => {
  const files = { 'compose.yml': service('postgres:16', 'volumes: [data:/var/lib/postgresql/data]') }
  const { code, stdout } = await auditFolder(files)
  expect(code).toBe(0)
  expect(stdout.match(/has no replica/g)).toHaveLength(1)
  expect(stdout.split('\n\n')[0]!.split('\n').length).toBeLessThanOrEqual(4)
  const { promises } = JSON.parse((await auditFolder(files, '--json')).stdout) as AuditOutput
  expect(promises[1]).toMatchObject({ selected: false, verdict: 'unknown', reason: 'the server has no replica' })
  expect((await auditFolder(files, '--require', 'survives-failover')).code).toBe(1)
})

test('--exclude leaves out a server, and an audit that checks nothing is not a pass', async () => {
  const files = { 'compose.yml': `${service('postgres:16', '')}  cache:\n    image: redis:7\n` }
  expect((await auditFolder(files, '--quiet')).code).toBe(1)
  expect((await auditFolder(files, '--exclude', 'compose.yml#cache')).code).toBe(0)
  expect(await auditFolder(files, '--exclude', '*.yml')).toMatchObject({ code: 2, stdout: 'No server was found.\n' })
  const { stdout } = await auditFolder(files, '--exclude', '*.yml', '--json')
  expect(JSON.parse(stdout)).toMatchObject({ verdict: 'unknown', subjects: [], skipped: [{ reason: 'excluded' }] })
})

test.each([
  [resource('acid.zalan.do', 'postgresql', 'numberOfInstances: 3'), 'survives-failover'],
  [
    resource('postgres-operator.crunchydata.com', 'PostgresCluster', 'instances: [{ replicas: 3 }]'),
    'survives-failover',
  ],
  [resource('postgresql.cnpg.io', 'Cluster', 'instances: 3'), 'survives-failover'],
  [resource('k8s.mariadb.com', 'MariaDB', 'replication: { enabled: true }'), 'reads-survive'],
])('the promise holds once the advice is merged into %j', { tags: ['long'] }, async (text, promise) => {
  const { stdout } = await auditFolder({ 'db.yaml': text }, '--require', promise, '--json')
  const step = (JSON.parse(stdout) as AuditOutput).promises
    .flatMap(({ apply = [] }) => apply)
    .find((each) => each.resource)!
  const merged = { ...parse(text), spec: { ...parse(text).spec, ...parse(step.lines.join('\n')).spec } }
  expect((await auditFolder({ 'db.yaml': stringify(merged) }, '--require', promise, '--quiet')).code).toBe(0)
})

test('MariaDB is not told to install a plugin that it has built in', async () => {
  const { stdout } = await auditFolder({ 'my.cnf': '[mariadb]\nlog-bin\n' }, '--require', 'survives-failover')
  expect(stdout).toContain('SET GLOBAL rpl_semi_sync_slave_enabled = ON;')
  expect(stdout).not.toMatch(/INSTALL PLUGIN|plugin-load|performance_schema/)
})

/** A file, its text, a promise that it breaks, and a line of the advice. */
const ADVICE = [
  [
    'compose.yml',
    service('postgres:16', 'command: postgres -c wal_level=replica'),
    'survives-failover',
    "-c 'synchronous_standby_names=*'",
  ],
  [
    'compose.yml',
    service('redis:7.2', 'command: redis-server --appendonly no'),
    'survives-restart',
    '--appendfsync always',
  ],
  [
    'compose.yml',
    service('mysql:5.7', 'command: --log-bin=bin --sync-binlog=1'),
    'survives-failover',
    '--loose-rpl_semi_sync_master_enabled=ON',
  ],
  [
    'compose.yml',
    service('bitnami/kafka:3.9', 'environment:\n      KAFKA_CFG_MIN_INSYNC_REPLICAS: 1'),
    'writes-available',
    'KAFKA_CFG_DEFAULT_REPLICATION_FACTOR: "3"',
  ],
  ['server.properties', 'node.id=1\nlog.retention.hours=1\n', 'no-skips', 'log.retention.ms=604800000'],
  ['topic.yaml', `${topic('orders', 3)}  config:\n    retention.ms: 1000\n`, 'no-skips', 'retention.ms: "604800000"'],
  [
    'application.properties',
    'spring.kafka.consumer.group-id=billing\n',
    'new-partitions',
    'spring.kafka.consumer.properties.auto.offset.reset=earliest',
  ],
  ['tuning.sql', 'ALTER SYSTEM SET fsync = off;\n', 'survives-restart', "ALTER SYSTEM SET fsync = 'on';"],
  [
    'patroni.yml',
    'scope: shop\nbootstrap:\n  dcs:\n    postgresql:\n      parameters:\n        wal_level: replica\n',
    'survives-failover',
    'patronictl edit-config --set synchronous_mode=true --set synchronous_mode_strict=true',
  ],
  [
    'cluster.yaml',
    'apiVersion: postgresql.cnpg.io/v1\nkind: Cluster\nmetadata:\n  name: shop\nspec:\n  instances: 3\n',
    'survives-failover',
    'failoverQuorum: true',
  ],
  ['db.yaml', resource('acid.zalan.do', 'postgresql', 'numberOfInstances: 3'), 'survives-failover', 'patroni:'],
  [
    'db.yaml',
    resource('postgres-operator.crunchydata.com', 'PostgresCluster', 'instances: [{ replicas: 3 }]'),
    'survives-failover',
    'dynamicConfiguration:',
  ],
  [
    'db.yaml',
    resource('k8s.mariadb.com', 'MariaDB', 'replication: { enabled: true }'),
    'survives-restart',
    'syncBinlog: 1',
  ],
  [
    'db.yaml',
    resource('k8s.mariadb.com', 'MariaDB', 'myCnf: "[mariadb]\\ninnodb_flush_log_at_trx_commit=2"'),
    'survives-restart',
    'myCnf: |',
  ],
  [
    'db.yaml',
    resource('databases.spotahome.com', 'RedisFailover', 'redis: {}'),
    'stops-when-isolated',
    '- "min-replicas-to-write 1"',
  ],
  [
    'job.yaml',
    resource('flink.apache.org', 'FlinkDeployment', 'flinkVersion: v1_20'),
    'exact-state',
    'flinkConfiguration:',
  ],
  [
    'rds.tf',
    'resource "aws_db_parameter_group" "a" {\n  family = "mysql8.0"\n  parameter {\n    name = "innodb_flush_log_at_trx_commit"\n    value = "2"\n  }\n}\n',
    'survives-restart',
    'value = "1"',
  ],
  [
    'schema.cql',
    "CREATE KEYSPACE shop WITH replication = {'class': 'SimpleStrategy', 'replication_factor': 3};\nCREATE TABLE shop.carts (id int PRIMARY KEY);\n",
    'stays-deleted',
    "ALTER TABLE shop.carts WITH compaction = {<current options>, 'only_purge_repaired_tombstones': 'true'};",
  ],
  [
    'spark-defaults.conf',
    'spark.sql.extensions io.delta.sql.DeltaSparkSessionExtension\nspark.sql.warehouse.dir s3://lake\n',
    'no-loss',
    'spark.delta.logStore.s3.impl io.delta.storage.S3DynamoDBLogStore',
  ],
  [
    'spark-defaults.conf',
    'spark.sql.catalog.a org.apache.iceberg.spark.SparkCatalog\nspark.sql.catalog.a.type hadoop\nspark.sql.catalog.a.warehouse s3://lake\n',
    'no-loss',
    'spark.sql.catalog.a.lock-impl org.apache.iceberg.aws.dynamodb.DynamoDbLockManager',
  ],
] as const

splitCases(ADVICE, oneIn(5), (cases) => {
  test.each(cases)('advice %# fits %s', async (file, text, promise, line) => {
    const { stdout, stderr } = await auditFolder({ [file]: text }, '--require', promise)
    expect(
      stdout.split('\n').map((each) => each.trim()),
      stdout + stderr,
    ).toContain(line)
  })
})

test('a broker does not pass a promise that its controller breaks', async () => {
  const files = {
    'broker.properties': 'node.id=1\nprocess.roles=broker\ndefault.replication.factor=3',
    'controller.properties': 'node.id=2\nprocess.roles=controller',
  }
  const { stdout } = await auditFolder(files, '--require', 'writes-available', '--quiet')
  expect(stdout).toContain('it does not pass for the controller controller.properties')
  expect(stdout).toContain('In all: 0 of 2 promises hold')
})
