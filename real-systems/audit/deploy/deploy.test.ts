import { expect, it } from 'vitest'
import { composeService, readTestSubjects, summarizeSubjects, type TestFiles } from '../../test/audit/inputs.js'

const POD = `kind: StatefulSet
metadata: { name: db }
spec:
  template:
    spec:
      containers:
        - image: mysql:8.4
          volumeMounts: [{ name: conf, mountPath: /etc/mysql/conf.d }]
      volumes: [{ name: conf, configMap: { name: tuning } }]`
const RDS = `variable "flush" { default = 2 }
resource "aws_db_instance" "shop" {
  engine = "mysql"
  engine_version = "8.0.35"
  parameter_group_name = aws_db_parameter_group.shop.name
  tags = {
    a = format("%s)", "\${lower("X")}")
    b = 1
  }
}
resource "aws_db_parameter_group" "shop" {
  family = "mysql8.0"
  parameter {
    name = "innodb_flush_log_at_trx_commit"
    value = var.flush
  }
}`
const MSK = `resource "aws_msk_cluster" "events" {
  kafka_version = "3.7.x"
  number_of_broker_nodes = 4
  configuration_info { arn = aws_msk_configuration.events.arn }
}
resource "aws_msk_configuration" "events" {
  server_properties = <<-END
    log.retention.hours = 1
  END
}`
const CNPG = `apiVersion: postgresql.cnpg.io/v1
kind: Cluster
spec:
  instances: 3
  imageName: ghcr.io/cloudnative-pg/postgresql:16.2
  postgresql:
    synchronous: { method: any, number: 1 }`
const RELEASE = `kind: HelmRelease
spec:
  chart: { spec: { chart: postgresql, version: 12.1.0 } }
  values:
    architecture: replication
    replication: { synchronousCommit: remote_apply, numSynchronousReplicas: 1 }`
const SECRET_POD = POD.replace('configMap: { name', 'secret: { secretName')
const secret = (value: string): string => `kind: Secret\nmetadata: { name: tuning }\ndata:\n  a.cnf: ${value}`
const NO_SENTINEL = { undecided: ['fails-over'] }

it.each<[string, TestFiles, object]>([
  [
    'folded flags',
    composeService('postgres:15-alpine', 'command: >', '  postgres', '  -c fsync=off', '  --synchronous-commit=local'),
    { system: 'postgresql@15', fsync: 'off', synchronous_commit: 'local' },
  ],
  [
    'a script',
    composeService(
      'postgres',
      'command: |',
      '  bash -c "',
      '  rm -rf /data/*',
      "  echo 'a b'",
      '  postgres -c fsync=off',
      '  "',
    ),
    { fsync: 'off' },
  ],
  [
    'option values that look like a client program',
    composeService('mysql', 'command: --user mysql --datadir=/var/lib/mysql --sync-binlog=0'),
    { sync_binlog: 0 },
  ],
  [
    'an empty argument',
    composeService('redis:7', 'command: [redis-server, --save, "", --appendonly, "yes"]'),
    { system: 'redis@7.4', save: '', appendonly: 'yes', ...NO_SENTINEL },
  ],
  [
    'variables from .env',
    { ...composeService('mysql:$TAG', 'command: --sync-binlog=$SYNC_BINLOG'), '.env': 'TAG=8.4\nSYNC_BINLOG=0' },
    { system: 'mysql@8.4', sync_binlog: 0 },
  ],
  [
    'flags over a mounted file',
    {
      ...composeService('mysql', 'command: --sync-binlog=0', 'volumes: [./a.cnf:/etc/my.cnf]'),
      'a.cnf': '[mysqld]\nsync_binlog=1\nskip-log-bin',
    },
    { sync_binlog: 0, log_bin: 'OFF' },
  ],
  [
    'a mounted file that is never loaded',
    composeService('redis', 'volumes: [./redis.conf:/etc/redis.conf]'),
    { appendonly: 'no', ...NO_SENTINEL },
  ],
  [
    'an override file',
    { ...composeService('postgres:16'), 'compose.override.yml': 'services:\n  db:\n    command: -c fsync=off' },
    { system: 'postgresql@16', fsync: 'off' },
  ],
  [
    "Confluent's versions",
    composeService('confluentinc/cp-kafka:7.6.1', 'environment: [KAFKA_OFFSETS_TOPIC_REPLICATION_FACTOR=1]'),
    { system: 'kafka@3.6' },
  ],
  [
    'a Dockerfile',
    { Dockerfile: 'ARG V=14\nFROM postgres:$V\nCMD ["postgres", \\\n "-c", "fsync=off"]' },
    { system: 'postgresql@14', fsync: 'off' },
  ],
  [
    'a file written by RUN',
    { Dockerfile: 'FROM mysql\nRUN echo "[mysqld]\\nsync_binlog=0" > /etc/mysql/conf.d/a.cnf' },
    { sync_binlog: 0 },
  ],
  [
    'a ConfigMap in another file',
    {
      'db.yaml': POD,
      'map.yaml': 'kind: ConfigMap\nmetadata: { name: tuning }\ndata:\n  a.cnf: "[mysqld]\\nsync_binlog=0"',
    },
    { system: 'mysql@8.4', sync_binlog: 0 },
  ],
  [
    'a Secret in base64',
    { 'db.yaml': SECRET_POD, 'a.yaml': secret(btoa('[mysqld]\nsync_binlog=0')) },
    { sync_binlog: 0 },
  ],
  [
    'Strimzi',
    { 'a.yaml': 'kind: Kafka\nspec:\n  kafka:\n    version: 3.8.1\n    config: { min.insync.replicas: 2 }' },
    { system: 'kafka@3.8.1', 'min.insync.replicas': 2 },
  ],
  [
    'CloudNativePG',
    { 'a.yaml': CNPG },
    {
      system: 'postgresql@16.2',
      standbys: 2,
      synchronous_standby_names: 'ANY 1 (*)',
      'failover.candidates': 'reachable',
    },
  ],
  [
    'Patroni',
    {
      'a.yml':
        'postgresql:\n  parameters: { fsync: off }\nbootstrap:\n  dcs:\n    synchronous_mode: true\n    postgresql:\n      parameters: { fsync: on }',
    },
    { fsync: 'off', synchronous_standby_names: 'FIRST 1 (*)' },
  ],
  ['RDS', { 'main.tf': RDS }, { system: 'mysql@8.0.35', innodb_flush_log_at_trx_commit: '2' }],
  [
    'MSK',
    { 'main.tf': MSK },
    {
      system: 'kafka@3.7',
      'default.replication.factor': 2,
      'unclean.leader.election.enable': true,
      'retention.ms': 3_600_000,
    },
  ],
])('reads %s', (_, files, expected) => {
  for (const isFolder of [false, true])
    expect(summarizeSubjects(files, { isFolder })).toMatchObject([{ undecided: [], ...expected }])
})

it.each([
  ['psql -h db -c "SELECT 1"', ['server db']],
  ['psql -h db -c "SELECT 1"\nexec postgres', ['server db', 'server setup']],
])('counts a container with the script %j as a server only if it may start one', (script, labels) => {
  const setup = '  setup:\n    image: postgres\n    command: bash /a.sh\n    volumes: [./a.sh:/a.sh]'
  const files = { 'compose.yml': `${composeService('postgres')['compose.yml']}\n${setup}`, 'a.sh': script }
  expect(readTestSubjects(files, { isFolder: true }).map(({ label }) => label)).toEqual(labels)
})

it('keeps the line, spelling and syntax of each setting', () => {
  const [subject] = readTestSubjects(
    composeService('mysql:8.4', 'command: >', '  --skip-name-resolve', '  --sync-binlog=0'),
  )
  expect(subject!.versionSource).toEqual({ file: 'compose.yml', line: 3 })
  expect(subject!.setup.spellings).toEqual({
    sync_binlog: { file: 'compose.yml', line: 6, written: 'sync-binlog', syntax: 'flag', platform: 'compose' },
  })
})

it.each<[string, TestFiles]>([
  ['ConfigMap', { 'db.yaml': POD }],
  ['mounted file', composeService('mysql', 'volumes: [./a.cnf:/etc/my.cnf]')],
  ['Dockerfile', composeService('mysql', 'build: .')],
  ['parameter group', { 'main.tf': RDS.replace('aws_db_parameter_group.shop.name', '"shared"') }],
  ['Terraform variable', { 'main.tf': RDS.replace('default = 2', '') }],
  ['existingConfigmap', { 'mysql-values.yaml': 'primary: { existingConfigmap: mine }' }],
  ['plain text of a Secret', { 'db.yaml': SECRET_POD, 'a.yaml': secret('"ENC[AES256,x]"') }],
])('leaves durability undecided without the %s', (_, files) => {
  expect(summarizeSubjects(files)[0]!.undecided).toContain('survives-restart')
})

it.each<[string, TestFiles]>([
  ['typical keys', { 'values.yaml': 'architecture: replication\nsentinel: { enabled: true, quorum: 3 }' }],
  ['its file name', { 'orders-postgresql.yaml': 'primary: { persistence: { size: 1Gi } }' }],
  [
    'an enabled subchart',
    { 'values.yaml': 'redis: { enabled: false }\nmysql:\n  primary: { extraFlags: --sync-binlog=0 }' },
  ],
  ['a HelmRelease', { 'db.yaml': RELEASE }],
])('finds a chart by %s, and leaves it undecided', (_, files) => {
  for (const isFolder of [false, true]) {
    const subjects = readTestSubjects(files, { isFolder })
    expect(subjects.map(({ undecided }) => undecided['survives-restart'])).toEqual([
      [expect.stringContaining('this chart')],
    ])
  }
})
