import { expect, it } from 'vitest'
import { summarizeSubjects, type TestFiles } from '../../test/audit/inputs.js'

const read = (files: TestFiles) => summarizeSubjects(files, { isFolder: true })
const json = JSON.stringify
const workload = (spec: object, name = 'db') => ({
  apiVersion: 'apps/v1',
  kind: 'StatefulSet',
  metadata: { name },
  spec: { template: { spec } },
})
const volumeMounts = [
  { name: 'data', mountPath: '/var/lib/mysql' },
  { name: 'conf', mountPath: '/etc/mysql/conf.d' },
]
const volumes = [{ name: 'conf', configMap: { name: 'conf' } }]
const configMap = (data: object) => json({ apiVersion: 'v1', kind: 'ConfigMap', metadata: { name: 'conf' }, data })
const BASE = {
  'base/db.yaml': json(workload({ containers: [{ name: 'db', image: 'mysql:8.4', volumeMounts }], volumes })),
  'base/conf.yaml': configMap({ 'my.cnf': '[mysqld]\nsync_binlog=1' }),
}
const operation = (path: string) => json([{ op: 'add', path: `/spec/template/spec/${path}`, value: 'x' }])
const ARGS = operation('containers/0/args/-')
const MERGE = json(workload({ volumes: [{ name: 'data', emptyDir: {} }] }))

it.each<[string, object, boolean]>([
  ['no patch', {}, false],
  ['an inline JSON patch', { patches: [{ target: { name: 'db' }, patch: ARGS }] }, true],
  ['a JSON patch in a file', { patchesJson6902: [{ target: { name: 'db' }, path: 'args.json' }] }, true],
  ['a missing patch', { patches: [{ target: { name: 'db' }, path: 'gone.yaml' }] }, true],
  ['an inline merge patch', { patchesStrategicMerge: [MERGE] }, true],
  ['a patch by label', { patches: [{ target: { labelSelector: 'a=b' }, patch: ARGS }] }, true],
  ['a patch by prefixed name', { patches: [{ target: { name: 'prod-db' }, patch: ARGS }] }, true],
  ['a patched ConfigMap', { patches: [{ patch: configMap({ 'my.cnf': '' }) }] }, true],
  ['a replaced ConfigMap', { configMapGenerator: [{ name: 'conf', behavior: 'replace' }] }, true],
  ['a replacement', { replacements: [{ targets: [{ select: { name: 'db' } }] }] }, true],
  ['another tag', { images: [{ name: 'mysql', newTag: '5.7' }] }, true],
  ['a digest', { images: [{ name: 'mysql', digest: 'sha256:00' }] }, true],
  ['a mirror of the image', { images: [{ name: 'mysql', newName: 'mirror.example/mysql', newTag: '8.4' }] }, false],
  ['a tag of another image', { images: [{ name: 'web', newTag: '2' }] }, false],
  ['a patch of another name', { patches: [{ target: { name: 'web' }, patch: ARGS }] }, false],
  ['a patch of another kind', { patches: [{ target: { kind: 'Service' }, patch: ARGS }] }, false],
  [
    'a patch of resources',
    { patches: [{ target: { name: 'db' }, patch: operation('containers/0/resources') }] },
    false,
  ],
])('with %s the server is undecided: %j %s', (_, kustomization, isUndecided) => {
  const subjects = read({ ...BASE, 'prod/kustomization.yaml': json(kustomization), 'prod/args.json': ARGS })
  expect(subjects.map(({ undecided }) => (undecided as string[]).includes('survives-restart'))).toEqual([isUndecided])
})

it('a ConfigMap that an init container copies is no second broker', () => {
  const shared = { name: 'shared', mountPath: '/etc/kafka' }
  const pod = workload({
    initContainers: [{ volumeMounts: [shared, { name: 'conf', mountPath: '/in' }] }],
    containers: [{ image: 'apache/kafka:4.1.0', volumeMounts: [shared] }],
    volumes: [...volumes, { name: 'shared', emptyDir: {} }],
  })
  const files = { 'a.yaml': json(pod), 'b.yaml': configMap({ 'server.properties': 'broker.id=1\nlog.dirs=/data' }) }
  expect(read(files)).toMatchObject([{ undecided: expect.arrayContaining(['no-loss']) }])
})
