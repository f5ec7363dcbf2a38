import { expect, it } from 'vitest'
import { composeService, summarizeSubjects, type TestFiles } from '../../test/audit/inputs.js'

const resource = (apiVersion: string, kind: string, spec: object = { replicas: 3 }): TestFiles => ({
  'k8s/store.yaml': JSON.stringify({ apiVersion, kind, metadata: { name: 'store' }, spec }),
})
const besideSoundServer = (files: TestFiles) =>
  summarizeSubjects({ ...composeService('postgres:17'), ...files }, { isFolder: true }).filter(
    ({ system }) => system !== 'postgresql@17',
  )
const chart = (dependency: string): TestFiles => ({ 'shop/Chart.yaml': `name: shop\ndependencies: [${dependency}]` })

it.each<[string, TestFiles]>([
  ['redis', resource('example.org/v1', 'Valkey')],
  ['redis', resource('example.org/v1', 'RedisEnterpriseCluster')],
  ['postgresql', resource('example.org/v1', 'PostgreSQLInstance')],
  ['postgresql', resource('dbforpostgresql.example.org/v1', 'FlexibleServer')],
  ['postgresql', resource('stackgres.io/v1', 'SGShardedCluster')],
  ['mysql', resource('example.org/v1', 'DatabaseCluster', { engine: { type: 'pxc' } })],
  ['mysql', resource('example.org/v1', 'Cluster', { componentSpecs: [{ componentDef: 'mysql-8.0' }] })],
  ['kafka', resource('example.org/v1', 'KafkaCluster')],
  ['cassandra', resource('k8ssandra.io/v1', 'K8ssandraCluster')],
  ['mongodb', resource('argoproj.io/v1', 'ApplicationSet', { template: { spec: { source: { chart: 'mongodb' } } } })],
  ['kafka', resource('argoproj.io/v1', 'Application', { sources: [{ chart: 'shop' }, { chart: 'kafka' }] })],
  ['redis', chart('{ name: redis }')],
  ['mysql', { 'kustomization.yaml': 'helmCharts: [{ name: mariadb }]' }],
  ['mysql', { 'helmfile.yaml': 'releases: [{ name: a, chart: charts/mysql }]' }],
  ['redis', { 'main.tf': 'resource "helm_release" "a" {\n  chart = "redis"\n}' }],
  ['redis', { 'old/compose.yml': 'services:\n  a:\n    image: redis:7\n   command: [a' }],
  ['mysql', { 'templates/db.yaml': 'kind: Pod\n{{- if .Values.a }}\n  - image: "docker.io/mysql:8"\n{{- end }}' }],
  [
    'mysql',
    {
      'templates/db.yaml':
        '{{- if .Values.a }}\n  - image: {{ .Values.repo }}/shop-mysql-db:{{ .Values.tag }}\n{{- end }}',
    },
  ],
  ['redis', { 'templates/db.yaml': '{{- if .Values.a }}\n  - image: "{{ .Values.redis.image.name }}:7"\n{{- end }}' }],
])('an unknown %s server is undecided: %j', (system, files) => {
  expect(besideSoundServer(files)).toMatchObject([
    { system: expect.stringContaining(system), undecided: expect.arrayContaining([expect.any(String)]) },
  ])
})

it.each<TestFiles>([
  resource('example.org/v1', 'RedisBackup', { image: 'redis' }),
  resource('kafka.strimzi.io/v1', 'KafkaUser'),
  resource('example.org/v1', 'KafkaConnectCluster'),
  resource('postgresql.cnpg.io/v1', 'Database'),
  resource('cluster.x-k8s.io/v1', 'Cluster'),
  chart('{ name: redis, condition: redis.enabled }'),
  chart('{ name: prometheus-redis-exporter }'),
  { 'templates/job.yaml': 'kind: Job\n{{- if .Values.a }}\n  - image: mysql\n{{- end }}' },
])('finds no server in %j', (files) => {
  expect(besideSoundServer(files)).toEqual([])
})

const hazardsOf = (files: TestFiles) => summarizeSubjects(files, { isFolder: true }).flatMap(({ hazards }) => hazards)
const pod = (container: object): TestFiles => resource('v1', 'Pod', { containers: [container] })
const DATA = { name: 'data', mountPath: '/data' }
const INIT = 'volumes: ["./init:/docker-entrypoint-initdb.d"]'

it.each<TestFiles>([
  composeService('redis', 'volumes: ["data:/data:ro"]'),
  composeService('redis', 'volumes: ["data:/data"]', 'working_dir: /srv'),
  { ...composeService('redis', 'volumes: ["data:/data"]', 'build: .'), Dockerfile: 'FROM redis\nWORKDIR /srv' },
  pod({ image: 'redis', volumeMounts: [{ ...DATA, readOnly: true }] }),
  pod({ image: 'redis', volumeMounts: [DATA], workingDir: '/srv' }),
  composeService('mysql', 'tmpfs: /fast', 'command: -h /fast'),
  composeService('mysql', 'tmpfs: /fast', 'command: --log-bin=/fast/bin'),
  composeService('postgres', 'tmpfs: /fast', 'environment: { POSTGRES_INITDB_ARGS: -X /fast }'),
  { ...composeService('postgres', 'tmpfs: /fast', INIT), 'init/a.sql': "CREATE TABLESPACE a LOCATION '/fast';" },
  { ...composeService('mysql', INIT), 'init/a.sql': 'ALTER INSTANCE DISABLE INNODB REDO_LOG;' },
])('data that a restart loses rules out a pass: %j', (files) => {
  expect(hazardsOf(files)).toContain('survives-restart')
})

it.each<TestFiles>([
  pod({ image: 'redis', volumeMounts: [DATA, { name: 'keys', mountPath: '/data/keys', readOnly: true }] }),
  composeService('postgres', 'command: -h 0.0.0.0'),
  composeService('mysql', 'volumes: ["data:/var/lib/mysql"]', 'command: --log-bin=/var/log/mysql/bin'),
  {
    ...composeService('mysql', INIT),
    'init/a.sql': 'ALTER INSTANCE DISABLE INNODB REDO_LOG;\nALTER INSTANCE ENABLE INNODB REDO_LOG;',
  },
])('finds no hazard in %j', (files) => {
  expect(hazardsOf(files)).toEqual([])
})
