/** Finds servers in the resources of Kubernetes operators, in Helm values and in Patroni's file. */
import { noteAt } from '../files/entry.js'
import { baseNameOf, splitPath } from '../files/file-set.js'
import { readCommand } from '../files/shell.js'
import {
  type ConfigNode,
  flattenTree,
  nodeToText,
  selectChildren,
  selectNode,
  selectText,
  toKeyedNode,
  walkNodes,
} from '../files/tree.js'
import { OPERATORS } from './known-operators.js'
import { type DeployedServer, describeDocument, parseImage, type ServerProfile } from './server.js'
import { volatileStorageNote } from './storage.js'
import { type DocumentUnit, missingConfigNote } from './unit.js'

/** Keys that show that a section of Helm values deploys a server, and does not just connect to one. */
const CHART_KEYS = ['image', 'persistence', 'architecture', 'replicaCount', 'primary', 'master', 'controller']
/** Paths at which Flux, Argo CD, Helmfile, Kustomize and Terraform name a chart. */
const CHART_REFERENCE = /^((spec|releases)\.(.*\.)?)?chart(Ref)?(\.name)?$|^helmCharts\.\d+\.name$/
/** Endings of the kinds that deploy servers, unlike those of backups, users and topics. */
const SERVER_KIND = /(Enterprise|Sharded|Multi|Flexible|Cluster|Instance|Server|Replica(tion|Set)|Standalone)+$/
const ENGINE_KEY = /^spec\.(.*\.)?(engine(\.type)?|database(Type|Version)|(cluster|component)Def\w*|image(Name)?)$/

/** Recognises the resource of an unknown operator by its kind or, if that is generic, by its API group or engine. */
function deploysProduct({ root, kind }: DocumentUnit, { product }: ServerProfile): boolean {
  const [group = '', stem = ''] = kind.replace(SERVER_KIND, '').toLowerCase().split('/')
  if (!SERVER_KIND.test(kind) || !/^(db|database|rds|)$/.test(stem)) return product.test(stem)
  const engines = flattenTree(root).flatMap(({ name, text }) => (ENGINE_KEY.test(name) ? baseNameOf(text) : []))
  const names = [group, ...engines].join('.').toLowerCase()
  return names.split(/[._:-]|dbfor/).some((word) => product.test(word))
}

/** Stands for a server whose settings are decided by rules that are not known. */
function createOpaqueServer(root: ConfigNode, name: string, platform: 'helm' | 'kubernetes'): DeployedServer {
  const unsupported = `the defaults of this ${platform === 'helm' ? 'chart' : 'operator'} are not known: pass the manifests that it generates, or the settings of the running server`
  return { ...describeDocument(root, name, platform), notes: [noteAt(root, { unsupported })], isOpaque: true }
}

function readResource({ root: resource, kind, name }: DocumentUnit, profile: ServerProfile): DeployedServer {
  const spec = selectNode(resource, 'spec') ?? resource
  const [operator, , sections, countPath = '', fallback] = OPERATORS.find(([, pattern]) => pattern.test(kind)) ?? []
  if (operator === undefined) return createOpaqueServer(spec, name, 'kubernetes')
  const count = selectNode(spec, countPath)
  const sizes = count?.isList
    ? count.children.map((set) => selectText(set, 'replicas') ?? 1)
    : [count?.text ?? fallback]
  const image = selectNode(spec, 'imageName', 'image', 'redis.image')
  const stated = [spec, selectNode(spec, 'kafka', 'postgresql')]
    .flatMap((node) => node?.children ?? [])
    .find(({ key }) => /^(postgres|server|flink|)version$/i.test(key))
  const version = stated ?? (image && { ...image, text: parseImage(image.text ?? '').tag })
  const config = selectNode(spec, 'myCnf', 'redis.customConfig')
  const external = selectNode(spec, 'myCnfConfigMapKeyRef', 'configSecret')
  return {
    ...describeDocument(spec, name, operator),
    resource,
    product: kind,
    tag: version && { ...version, text: version.text ?? '' },
    replicas: sizes.reduce<number>((sum, size) => sum + Number(size), 0) || undefined,
    pairs: flattenTree(spec).filter((pair) => sections!.test(pair.name)),
    env: selectChildren(spec, 'env').map(toKeyedNode),
    args: readCommand(selectNode(spec, 'redis.command', 'args')),
    texts: walkNodes(config).flatMap((node) => (node.text ? [nodeToText(node)] : [])),
    notes: [
      noteAt(spec, { assumption: "the operator's own configuration changes no setting" }),
      ...findEphemeralStorage(spec, profile),
      ...(external ? [missingConfigNote(external, `what ${external.key} refers to`)] : []),
    ],
  }
}

export const findEphemeralStorage = (spec: ConfigNode | undefined, profile: ServerProfile): DeployedServer['notes'] =>
  walkNodes(selectNode(spec, 'storage', 'kafka.storage'))
    .filter(({ key, text }) => text === 'ephemeral' || (key === 'ephemeral' && text === 'true'))
    .map((node) => volatileStorageNote(node, profile.durablePromises))

function findCharts({ root, file, name }: DocumentUnit, profile: ServerProfile, isForced: boolean): DeployedServer[] {
  const namesProduct = (text = ''): boolean => profile.product.test(baseNameOf(parseImage(text).repository))
  const charts = flattenTree(root).flatMap((pair) => (CHART_REFERENCE.test(pair.name) ? pair.text : []))
  // A dependency with a condition is found in the values that enable it.
  for (const node of /^(Chart|requirements)\./.test(name) ? selectChildren(root, 'dependencies') : [])
    if (!selectNode(node, 'condition')) charts.push(selectText(node, 'name') ?? '')
  if (charts.some(namesProduct)) return [createOpaqueServer(root, name, 'helm')]
  const values = selectNode(root, 'spec.values', 'spec.source.helm.valuesObject') ?? root
  const sections = (values?.children ?? []).filter((node) => {
    const isEnabled = selectText(node, 'enabled')
    const isSubchart = isEnabled === 'true' && /values/.test(name) && !selectNode(node, 'host', 'url', 'uri', 'brokers')
    return profile.product.test(node.key) && isEnabled !== 'false' && (isSubchart || selectNode(node, ...CHART_KEYS))
  })
  if (sections.length > 0) return sections.map((node) => createOpaqueServer(node, node.key, 'helm'))
  const image = selectText(root, 'image.repository', 'image.name', 'image')
  // Values are often named after their chart, as in `postgresql/values.yaml` and `orders-postgresql.yaml`.
  const words = splitPath(file.replace(/([._/-]values.*)?\.ya?ml$/, '')).at(-1)!
  const isNamed = [words, words.split(/[-_]/).at(-1)].some(namesProduct) || selectNode(root, ...profile.chartKeys)
  const isChart = image
    ? namesProduct(image)
    : (isNamed || isForced) && (/values/.test(name) || selectNode(root, ...CHART_KEYS))
  return isChart ? [createOpaqueServer(root, name, 'helm')] : []
}

/** With `isForced`, the user has named the system, so a document need not identify it. */
export function findDocumentServers(unit: DocumentUnit, profile: ServerProfile, isForced: boolean): DeployedServer[] {
  const { root, kind, name } = unit
  if (profile.kinds.test(kind) || deploysProduct(unit, profile)) return [readResource(unit, profile)]
  const isPatroni =
    !/values/.test(name) && selectNode(root, 'bootstrap.dcs', 'restapi.listen', 'loop_wait', 'postgresql.parameters')
  if (isPatroni && profile.server.test('patroni')) {
    const assumption = 'the dynamic configuration (patronictl show-config) still equals this file'
    return [
      { ...describeDocument(root, name, 'patroni'), pairs: flattenTree(root), notes: [noteAt(root, { assumption })] },
    ]
  }
  return selectNode(root, 'spring') || !/^$|(^|\/)(Helm(_?Release|Chart)|Application(Set)?|Kustomization)$/i.test(kind)
    ? []
    : findCharts(unit, profile, isForced)
}
