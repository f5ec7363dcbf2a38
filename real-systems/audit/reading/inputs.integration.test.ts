/** Which inputs count for a server, and when they are understood. */
import { describe, expect, it } from 'vitest'
import { composeService, readTestSubjects, summarizeSubjects, type TestFiles } from '../../test/audit/inputs.js'

const inFolder = (files: TestFiles) => summarizeSubjects(files, { isFolder: true })
const RESTART = expect.arrayContaining(['survives-restart'])
const pod = (image: string, mountPath: string, env = '[]'): TestFiles => ({
  'db.yaml': `kind: Pod\nspec:\n  containers: [{ image: "${image}", env: ${env}, volumeMounts: [{ name: a, mountPath: ${mountPath} }] }]`,
})
const resource = (group: string, kind: string, spec: string, metadata = '{ name: a }'): TestFiles => ({
  'db.yaml': `apiVersion: ${group}/v1\nkind: ${kind}\nmetadata: ${metadata}\nspec: ${spec}`,
})

it.each(['redis', 'postgres', 'mysql', 'mongo', 'cassandra', 'kafka'])(
  'an overlay that only joins %s to a network is no server',
  (name) => {
    expect(inFolder({ 'compose.yaml': `services:\n  app: { image: shop }\n  ${name}: { networks: [inner] }` })).toEqual(
      [],
    )
  },
)

describe('data volumes', () => {
  it.each<[TestFiles, boolean]>([
    [pod('bitnami/redis:7.2', '/data'), false],
    [pod('bitnami/redis:7.2', '/bitnami'), true],
    [pod('redis:7.2', '/data/'), true],
    [pod('postgres:16', '/var/lib/postgresql'), false],
    [pod('postgres:18', '/var/lib/postgresql'), true],
    [pod('postgres:18', '/var/lib/postgresql/data'), false],
    [pod('postgres', '/var/lib/postgresql/data'), false],
    [composeService('postgres:alpine', 'volumes: [a:/var/lib/postgresql/data]'), false],
    [composeService('postgres:latest', 'volumes: [a:/var/lib/postgresql]'), true],
    [pod('postgres:16', '/pg', '[{ name: PGDATA, value: /pg/16 }]'), true],
    [pod('postgres:16', '/pg', '[{ name: PGDATA, value: /pg16 }]'), false],
    [composeService('redis:7', 'command: --dir /state', 'volumes: [a:/data]'), false],
    [composeService('redis:7', 'command: --dir /state', 'volumes: [a:/state]'), true],
    [
      composeService('postgres:16', 'volumes: [a:/var/lib/postgresql/data]', 'tmpfs: /var/lib/postgresql/data/pg_wal'),
      false,
    ],
    [
      composeService(
        'postgres:16',
        'volumes: [a:/var/lib/postgresql/data]',
        'tmpfs: /var/lib/postgresql/data/pg_stat_tmp',
      ),
      true,
    ],
    [
      {
        'compose.yml':
          'services: { a: { image: mysql, volumes: [a:/var/lib/mysql] } }\nvolumes: { a: { driver_opts: { type: tmpfs } } }',
      },
      false,
    ],
    [resource('k8s.mariadb.com', 'MariaDB', '{ storage: { ephemeral: true } }'), false],
    [resource('databases.spotahome.com', 'RedisFailover', '{ redis: {} }'), false],
  ])('%j is persistent: %s', (files, isPersistent) => {
    expect(inFolder(files)).toMatchObject([{ hazards: isPersistent ? [] : RESTART }])
  })
})

describe('options from variables', () => {
  it.each<[string, string, object]>([
    ['postgres', 'postgres $MORE', { undecided: RESTART }],
    ['postgres', 'postgres -c $SETTING', { undecided: RESTART }],
    ['mysql', '--skip-name-resolve $DB_ARGS', { undecided: RESTART }],
    ['mysql', '--skip-name-resolve $TUNING', { undecided: RESTART }],
    ['mysql', '--defaults-file=$FILE', { undecided: RESTART }],
    ['redis', '--port 1 $MORE', { undecided: RESTART }],
    ['postgres', 'postgres -p $PORT', { undecided: [] }],
    ['redis', '$START', { undecided: RESTART }],
    ['redis', 'redis-server --requirepass $SECRET', { undecided: ['fails-over'] }],
    ['postgres', 'postgres $\u007bMORE:--c fsync=off}', { fsync: 'off', undecided: [] }],
    ['postgres', 'sh -c "echo $$GREETING; exec postgres"', { undecided: [] }],
  ])('%s with %s', (image, command, expected) => {
    expect(inFolder(composeService(image, `command: ${command}`))).toMatchObject([expected])
  })

  it("splits the container's own variable into options", () => {
    const files = composeService(
      'mysql',
      'command: sh -c "mysqld $$MORE"',
      'environment: [MORE=--log-bin --sync-binlog=0]',
    )
    expect(inFolder(files)).toMatchObject([{ sync_binlog: 0, undecided: [] }])
  })
})

it.each<[string, TestFiles]>([
  ['a named volume', composeService('mysql', 'volumes: [options:/etc/mysql/conf.d]')],
  [
    'an init script',
    {
      ...composeService('postgres', 'volumes: [./a.sh:/docker-entrypoint-initdb.d/a.sh]'),
      'a.sh': 'sed -i s/#fsync=on/fsync=off/ postgresql.conf',
    },
  ],
  [
    'an entrypoint',
    {
      ...composeService('a', 'build: .', 'command: postgres'),
      Dockerfile: 'FROM postgres\nCOPY a.sh /bin/\nENTRYPOINT ["a.sh"]',
      'a.sh': 'exec postgres -F',
    },
  ],
  [
    'an init container',
    {
      'a.yaml': `kind: Pod
spec:
  initContainers: [{ image: a, volumeMounts: [{ name: a, mountPath: /a }] }]
  containers: [{ image: mysql, volumeMounts: [{ name: a, mountPath: /etc/mysql/conf.d }] }]
  volumes: [{ name: a, emptyDir: {} }]`,
    },
  ],
])('configuration from %s is not understood', (_, files) => {
  expect(inFolder(files)).toMatchObject([{ undecided: RESTART }])
})

describe('option files', () => {
  const mounted = (image: string, texts: TestFiles): TestFiles => ({
    ...composeService(image, `volumes: [${Object.keys(texts).map((target, i) => `./${i}.cnf:${target}`)}]`),
    ...Object.fromEntries(Object.values(texts).map((text, i) => [`${i}.cnf`, text])),
  })
  const [A, B] = ['/etc/mysql/conf.d/a.cnf', '/etc/mysql/conf.d/b.cnf']

  it.each<[string, TestFiles, object]>([
    ['mariadb:11.4', { [A]: '[mariadb-11.4]\nsync_binlog=7\n[mysqld-5.7]\nsync_binlog=8' }, { sync_binlog: 7 }],
    ['mariadb', { [A]: '[mariadb-11.4]\nsync_binlog=7' }, { undecided: RESTART }],
    ['mysql:8.4', { [A]: '[mysqld]\nsync_binlog=7\n[mariadb]\nsync_binlog=1' }, { sync_binlog: 7 }],
    ['mysql', { [B]: '[mysqld]\nsync_binlog=7', [A]: '[mysqld]\nsync_binlog=1' }, { sync_binlog: 7 }],
    ['mysql', { [A]: '[mysqld]\nsync_binlog=1', '/etc/my.cnf': '[mysqld]\nsync_binlog=7' }, { undecided: RESTART }],
    ['mariadb', { '/srv/a.cnf': '[mysqld]\nsync_binlog=1' }, { undecided: RESTART }],
    ['mariadb', { [A]: '[mysqld]\ninnodb_flush_log_at_trx_commit=3' }, { innodb_flush_log_at_trx_commit: '1' }],
  ])('%s reads %j', (image, texts, expected) => {
    expect(inFolder(mounted(image, texts))).toMatchObject([{ undecided: [], ...expected }])
  })

  it('names MariaDB and its own version', () => {
    expect(readTestSubjects(composeService('mariadb:11.4'))[0]!.title).toBe('MariaDB 11.4')
  })
})

describe('files in a folder', () => {
  it.each<[TestFiles, string, unknown[]]>([
    [{ 'my.cnf': '[mysqld]\nsync_binlog=0', 'a.sql': 'SET PERSIST sync_binlog=1;' }, 'sync_binlog', [0, 1]],
    [{ 'postgresql.conf': 'fsync=on', 'a.sql': 'ALTER SYSTEM SET fsync=off;' }, 'fsync', ['on', 'off']],
    [
      { 'postgresql.conf': 'synchronous_commit=off', '.env': 'A=postgres://h/d?options=-c%20synchronous_commit%3Don' },
      'synchronous_commit',
      ['off', 'on'],
    ],
    [
      {
        'a.cql': 'CREATE TABLE k.a (b int) WITH gc_grace_seconds=0;',
        'b.cql': 'ALTER TABLE k.a WITH gc_grace_seconds=9;',
      },
      'gc_grace_seconds',
      [0, 9],
    ],
  ])('never hide the stated value: %j', (files, name, values) => {
    expect(inFolder(files).map((subject) => subject[name])).toEqual(values)
  })

  it.each<TestFiles>([
    { 'vars.yml': 'pg_synchronous_commit: local\nkafka_min_insync_replicas: 1' },
    { 'mssql.sql': 'ALTER AVAILABILITY GROUP a MODIFY REPLICA WITH (AVAILABILITY_MODE = SYNCHRONOUS_COMMIT);' },
    { 'site.conf.j2': 'proxy.pass = a\n{% if b %}\nlisten 1;\n{% endif %}' },
    { 'install.sh': 'cat > my.cnf <<END\n[mysqld]\nsync_binlog=0\nEND' },
    { 'values.yaml': 'redis: { enabled: true, host: cache }' },
    { 'a.sql': 'CREATE UNLOGGED TABLE a (b int);\nALTER TABLE a SET LOGGED;' },
  ])('neither change nor add a server: %j', (files) => {
    expect(inFolder({ ...composeService('postgres'), ...files })).toMatchObject([{ undecided: [], hazards: [] }])
  })

  it("ignores another service's variables, except those of a client", () => {
    const other = (variable: string) =>
      inFolder({
        'compose.yml': `services:\n  db: { image: postgres }\n  app: { image: a, environment: ["${variable}"] }`,
      })
    expect(other('LOG_FSYNC=off')).toMatchObject([{ undecided: [] }])
    expect(other('PGOPTIONS=-c synchronous_commit=off')).toMatchObject([{}, { synchronous_commit: 'off' }])
  })

  it('finds a table that is created or replaced', () => {
    const files = { 'my.cnf': '[mysqld]', 'a.sql': 'CREATE OR REPLACE TABLE a (b int) ENGINE=MEMORY;' }
    expect(inFolder(files)).toMatchObject([{ hazards: [] }, { hazards: RESTART }])
  })
})

describe('promises that are checked only on request', () => {
  const services = (...names: string[]): TestFiles => ({
    'compose.yml': `services:\n${names.map((name) => `  ${name}: { image: postgres }\n`).join('')}`,
  })

  it.each<[TestFiles, string, boolean]>([
    [services('orders', 'users'), 'survives-failover', true],
    [services('pg1', 'pg2'), 'survives-failover', false],
    [services('primary', 'standby'), 'survives-failover', false],
    [composeService('postgres', 'command: -c synchronous_standby_names=*'), 'survives-failover', false],
    [{ 'postgresql.conf': 'fsync=on' }, 'survives-failover', false],
    [composeService('redis'), 'survives-disk-loss', true],
    [composeService('redis'), 'survives-restart', false],
    [resource('acid.zalan.do', 'postgresql', '{ numberOfInstances: 1 }'), 'survives-failover', true],
    [resource('flink.apache.org', 'FlinkDeployment', '{ job: { jarURI: a.jar } }'), 'no-loss', true],
    [{ 'producer.properties': 'acks=all' }, 'no-loss', true],
    [{ 'producer.properties': 'acks=all' }, 'no-duplicates', false],
  ])('%j omits %s: %s', (files, promise, isOmitted) => {
    expect(promise in readTestSubjects(files, { isFolder: true })[0]!.omissions).toBe(isOmitted)
  })
})

describe('controllers', () => {
  const BROKER =
    'node.id=1\nprocess.roles=broker\ndefault.replication.factor=3\nmin.insync.replicas=2\nlog.retention.ms=9'
  const files = { 'broker.properties': BROKER, 'controller.properties': 'node.id=2\nprocess.roles=controller' }

  it.each([
    ['kafka@4.2', 1],
    ['kafka@3.9', 2],
  ])('decide the replicas of new topics in %s', (system, minimum) => {
    expect(summarizeSubjects(files, { system })).toMatchObject([
      { 'default.replication.factor': 3, hazards: [] },
      { 'default.replication.factor': 1, 'min.insync.replicas': minimum, 'retention.ms': 9 },
    ])
  })

  it('must be among the files', () => {
    expect(summarizeSubjects({ 'broker.properties': BROKER })[0]!.hazards).toContain('no-loss')
  })

  it.each([
    [2, ['writes-available', 'commits-available']],
    [3, []],
  ])('are counted in a node pool of %i', (count, hazards) => {
    const labels = '{ name: b, labels: { strimzi.io/cluster: a } }'
    const pool = resource(
      'kafka.strimzi.io',
      'KafkaNodePool',
      `{ replicas: ${count}, roles: [broker, controller] }`,
      labels,
    )
    expect(
      inFolder({ ...resource('kafka.strimzi.io', 'Kafka', '{ kafka: {} }'), 'pool.yaml': pool['db.yaml']! }),
    ).toMatchObject([{ hazards }])
  })
})

describe('operators', () => {
  const QUORUM = '{ instances: 3, postgresql: { synchronous: { method: any, number: 1, failoverQuorum: true } } }'
  const crunchy = (spec: string) => resource('postgres-operator.crunchydata.com', 'PostgresCluster', spec)

  it.each<[TestFiles, object]>([
    [resource('postgresql.cnpg.io', 'Cluster', QUORUM), { 'failover.candidates': 'all' }],
    [
      resource('postgresql.cnpg.io', 'Cluster', QUORUM, '{ annotations: { alpha.cnpg.io/failoverQuorum: "false" } }'),
      { 'failover.candidates': 'reachable' },
    ],
    [
      resource('acid.zalan.do', 'postgresql', '{ patroni: { synchronous_mode: true }, postgresql: { version: "15" } }'),
      { system: 'postgresql@15', synchronous_standby_names: 'FIRST 1 (*)', 'failover.candidates': 'all' },
    ],
    [
      { 'a.yml': 'bootstrap: { dcs: { postgresql: { parameters: { synchronous_standby_names: "*" } } } }' },
      { 'failover.candidates': 'reachable', standbys: 2 },
    ],
    [
      crunchy(
        '{ config: { parameters: { fsync: "off" } }, patroni: { dynamicConfiguration: { postgresql: { parameters: { fsync: "on" } } } } }',
      ),
      { fsync: 'off' },
    ],
    [crunchy('{ patroni: { synchronous_mode: true } }'), { synchronous_standby_names: '' }],
    [
      resource('k8s.mariadb.com', 'MariaDB', '{ replication: { enabled: true, semiSyncAckTimeout: 1m30s } }'),
      { log_bin: 'ON', sync_binlog: 0, rpl_semi_sync_source_enabled: 'ON', rpl_semi_sync_source_timeout: 90_000 },
    ],
    [
      resource('flink.apache.org', 'FlinkDeployment', '{ job: { upgradeMode: last-state } }'),
      { 'execution.checkpointing.interval': '5min' },
    ],
    [resource('pxc.percona.com', 'PerconaXtraDBCluster', '{}'), { undecided: RESTART }],
    [resource('k8s.mariadb.com', 'MariaDB', '{ multiCluster: { enabled: true } }'), { log_bin: 'ON' }],
    [resource('kubedb.com', 'Postgres', '{}'), { undecided: RESTART }],
  ])('%j', (files, expected) => {
    expect(inFolder(files)).toMatchObject([expected])
  })
})
