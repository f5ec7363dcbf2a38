import { expect, it } from 'vitest'
import { composeService, readTestSubjects, summarizeSubjects, type TestFiles } from '../../test/audit/inputs.js'

const read = (files: TestFiles) => summarizeSubjects(files, { isFolder: true })
const workload = (container: object, kind = 'StatefulSet', name = 'kafka'): string =>
  JSON.stringify({
    apiVersion: 'apps/v1',
    kind,
    metadata: { name },
    spec: { template: { spec: { containers: [container] } } },
  })
const KAFKA = { image: 'apache/kafka:4.1.0' }
const override = (body: string): TestFiles => ({ 'extra/compose.more.yml': `services:\n  mysql:\n    ${body}` })
const started = (script: string): TestFiles => ({
  ...composeService('mongo:7.0', 'entrypoint: /opt/bin/go.sh', 'volumes: ["./bin:/opt/bin"]'),
  'bin/go.sh': script,
  'bin/member.sh': 'mongod --replSet a',
})

it.each<[string, TestFiles]>([
  ['a Compose override without settings', override('environment: { MYSQL_ROOT_PASSWORD_FILE: /run/a }')],
  ['a container without an image', { 'a.yaml': workload({ env: [{ name: 'TZ', value: 'UTC' }] }) }],
  ['a strategic merge patch', { 'a.yaml': workload(KAFKA), 'kustomization.yaml': 'patchesStrategicMerge: [a.yaml]' }],
  ['a patch by path', { 'k/p/a.yaml': workload(KAFKA), 'k/kustomization.yaml': 'patches: [{ path: p/a.yaml }]' }],
  ['a job', { 'a.yaml': workload({ ...KAFKA, command: ['rebalance'] }, 'Job') }],
  ['an administration tool', composeService(KAFKA.image, 'command: bin/kafka-leader-election.sh')],
  ['a router that a mounted folder starts', started('mongos --configdb a/b')],
  ['an application named after its database', composeService('example/shop-mysql:1')],
])('%s is no server', (_, files) => {
  expect(read(files)).toEqual([])
})

it.each<[string, TestFiles]>([
  ['a job that starts one', { 'a.yaml': workload({ ...KAFKA, command: ['kafka-server-start.sh'] }, 'Job') }],
  ['a mounted script that starts one', started('mongod --replSet a & mongosh')],
  ["a project's own image", { 'a.yaml': workload({ image: 'example/shop-mysql-db:1' }, 'Deployment', 'mysql') }],
])('%s is a server', (_, files) => {
  expect(read(files)).toHaveLength(1)
})

it.each([
  'command: --sync-binlog=1',
  'command: --skip-innodb-doublewrite',
  'command: mysqld $FLAGS',
  'environment: [TZ=UTC]\n    tmpfs: /var/lib/mysql',
])('a patch with %j is reported, and cannot pass', (body) => {
  expect(read(override(body))).toMatchObject([{ undecided: expect.arrayContaining(['survives-restart']) }])
})

it.each([
  ['/data/db', ['no-loss']],
  ['/data/configdb', []],
])('a MongoDB config server with its volume at %s has the hazards %j', (path, hazards) => {
  const files = composeService('mongo:7.0', 'command: mongod --configsvr --replSet a', `volumes: ["data:${path}"]`)
  expect(read(files)).toMatchObject([{ hazards }])
})

it.each([
  ['shop', true],
  [undefined, true],
  ['staging', false],
])('a resource in the namespace %s serves one in shop: %s', (namespace, isUsed) => {
  const resource = (kind: string, name: string, own: string | undefined, rest: object): string =>
    JSON.stringify({ kind, metadata: { name, namespace: own, labels: { 'strimzi.io/cluster': 'a' } }, ...rest })
  const [cluster] = read({
    'a.yaml': resource('Kafka', 'a', 'shop', { spec: { kafka: { version: '4.1.0' } } }),
    'b.yaml': resource('KafkaNodePool', 'b', namespace, { spec: { replicas: 3, roles: ['broker', 'controller'] } }),
  })
  expect((cluster!.hazards as string[]).includes('no-loss')).toBe(!isUsed)
  const container = { image: 'mysql:8.4', volumeMounts: [{ name: 'c', mountPath: '/etc/mysql/conf.d' }] }
  const spec = { containers: [container], volumes: [{ name: 'c', configMap: { name: 'b' } }] }
  const pod = read({
    'a.yaml': resource('Pod', 'a', 'shop', { spec }),
    'b.yaml': resource('ConfigMap', 'b', namespace, { data: { 'my.cnf': '[mysqld]\nsync_binlog=1' } }),
  }).find(({ system }) => system === 'mysql@8.4')
  expect((pod!.undecided as string[]).includes('survives-restart')).toBe(!isUsed)
})

it('an application that is built for a database is no server, and a container with its data directory is one', () => {
  const env = [{ name: 'MYSQL_ROOT_PASSWORD', value: 'x' }]
  const volumeMounts = [{ name: 'a', mountPath: '/var/lib/mysql' }]
  expect(read({ 'a.yaml': workload({ image: 'example/shop-web-mysql', env }, 'Deployment', 'web') })).toEqual([])
  expect(read({ 'a.yaml': workload({ image: 'orders', env, volumeMounts }, 'Deployment', 'orders') })).toHaveLength(1)
})

it('a Dockerfile keeps its data only if it is named', () => {
  const files = { Dockerfile: 'FROM postgres:16' }
  expect(read(files)).toMatchObject([{ hazards: expect.arrayContaining(['survives-restart']) }])
  expect(summarizeSubjects(files)).toMatchObject([{ hazards: [] }])
})

it('a script in the working directory hides the settings', () => {
  const files = composeService(KAFKA.image, 'entrypoint: ./go.sh', 'working_dir: /w', 'volumes: [".:/w"]')
  expect(read(files)).toMatchObject([{ undecided: expect.arrayContaining(['no-skips']) }])
})

it('override files do not multiply a server that they leave alone', () => {
  const more = 'services:\n  web:\n    environment: [A=1]'
  expect(read({ ...composeService(KAFKA.image), 'compose.a.yml': more, 'compose.b.yml': more })).toHaveLength(1)
})

it('connection strings without a server get no verdict', () => {
  const [subject] = readTestSubjects({ '.env': 'URL=mongodb://a/b?w=1' }, { isFolder: true })
  expect(Object.keys(subject!.omissions)).toEqual(['no-loss', 'reads-own-writes', 'reads-survive'])
})
