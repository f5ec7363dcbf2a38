/** Reads the containers of Kubernetes workloads, and resolves their references to ConfigMaps. */
import { baseNameOf, type ConfigFileSet, filterNearest } from '../files/file-set.js'
import { readCommand } from '../files/shell.js'
import type { ConfigText } from '../files/text.js'
import {
  type ConfigNode,
  childNode,
  nodeToText,
  selectChildren,
  selectNode,
  selectText,
  toKeyedNode,
} from '../files/tree.js'
import type { ContainerMount, ContainerUnit, DocumentUnit } from './unit.js'

export interface KubernetesConfigMap {
  readonly file: string
  /** The single-line values, which are used as variables. */
  readonly variables: DocumentUnit
  /** The values that are whole files. */
  readonly texts: readonly ConfigText[]
  /** False if a file could not be decoded, and so is missing from `texts`. */
  readonly isComplete: boolean
}

const UNDECODABLE = '$(encoded)'
const TRANSIENT_VOLUMES = ['emptyDir', 'ephemeral', 'configMap', 'secret', 'projected', 'downwardAPI']

/** A value that is not base64, such as a template or an encrypted one, becomes a placeholder. */
function decodeBase64(node: ConfigNode): ConfigNode {
  try {
    return { ...node, text: atob(node.text ?? '').replaceAll('\r', '') }
  } catch {
    return { ...node, text: UNDECODABLE }
  }
}

export function readConfigMap(unit: DocumentUnit): KubernetesConfigMap {
  const [encoded, plain] = unit.kind === '/Secret' ? ['data', 'stringData'] : ['binaryData', 'data']
  const data = [...selectChildren(unit.root, encoded).map(decodeBase64), ...selectChildren(unit.root, plain)]
  const isFile = ({ key, text = '' }: ConfigNode): boolean =>
    text.trim().includes('\n') || /\.(conf|cnf|properties|ya?ml|json|[cs]ql)$/.test(key)
  const root = { ...unit.root, children: data.filter((node) => !isFile(node)) }
  // A copy of the source, so that `envFrom` can include the variables without including the whole file.
  return {
    file: unit.file,
    variables: { ...unit, kind: '', root, source: { ...unit.source } },
    texts: data.filter((node) => isFile(node) && node.text !== UNDECODABLE).map(nodeToText),
    isComplete: !data.some((node) => isFile(node) && node.text === UNDECODABLE),
  }
}

/** A resource without a namespace may be applied to any. */
export const mayShareNamespace = (...resources: Pick<DocumentUnit, 'namespace'>[]): boolean =>
  new Set(resources.flatMap(({ namespace }) => namespace ?? [])).size < 2

export function findPodSpec({ root, kind }: DocumentUnit): ConfigNode | undefined {
  if (!/^$|^(apps[\w.]*|batch|extensions|argoproj\.io)?\//.test(kind)) return undefined
  const spec = selectNode(root, 'spec.jobTemplate.spec.template.spec', 'spec.template.spec', 'spec')
  return selectNode(spec, 'containers') && spec
}

export function readPod(
  unit: DocumentUnit,
  configMaps: readonly KubernetesConfigMap[],
  files: ConfigFileSet,
  isPatch: boolean,
): ContainerUnit[] {
  const spec = findPodSpec(unit)
  const reachable = configMaps.filter((map) => map.isComplete && mayShareNamespace(map.variables, unit))
  const findMap = (name: string | undefined): KubernetesConfigMap | undefined => {
    const found = filterNearest(
      unit.file,
      reachable.filter((map) => map.variables.name === name),
    )
    return found.length === 1 ? found[0] : undefined
  }
  const findVolume = (mount: ConfigNode): ConfigNode | undefined =>
    selectChildren(spec, 'volumes').find((volume) => selectText(volume, 'name') === selectText(mount, 'name'))

  function readVariable(item: ConfigNode): ConfigNode {
    if (selectNode(item, 'valueFrom') === undefined) return toKeyedNode(item)
    const reference = selectNode(item, 'valueFrom.configMapKeyRef')
    const variables = findMap(selectText(reference, 'name'))?.variables
    const value = childNode(variables?.root, selectText(reference, 'key') ?? '')
    if (value !== undefined) files.included.add(variables!.source)
    return { ...(value ?? { ...item, children: [], text: '$(valueFrom)' }), key: selectText(item, 'name') ?? '' }
  }

  function readMount(mount: ConfigNode): ContainerMount[] {
    const volume = findVolume(mount)
    const name = selectText(volume, 'configMap.name', 'secret.secretName')
    // An emptyDir has content only if an init container writes it, and that is not known.
    if (selectNode(volume, 'emptyDir') && !initMounts.some((each) => findVolume(each) === volume)) return []
    const [target = '', subPath] = [selectText(mount, 'mountPath'), selectText(mount, 'subPath')]
    const items = selectChildren(volume, 'configMap.items')
    const open: ContainerMount['open'] = () =>
      findMap(name)?.texts.flatMap((text) => {
        const path =
          items.length === 0
            ? text.name
            : selectText(
                items.find((item) => selectText(item, 'key') === text.name),
                'path',
              )
        return path === undefined || (subPath ?? path) !== path
          ? []
          : [[subPath ? baseNameOf(target) : path, text] as const]
      })
    return [{ file: mount.file, line: mount.line, target, open }]
  }

  const initMounts = selectChildren(spec, 'initContainers').flatMap((container) =>
    selectChildren(container, 'volumeMounts'),
  )
  const mapNames = selectChildren(spec, 'volumes').map((volume) => selectText(volume, 'configMap.name'))
  return selectChildren(spec, 'containers').map((container, i): ContainerUnit => {
    const image = selectNode(container, 'image')
    const mounts = selectChildren(container, 'volumeMounts')
    const sources = selectChildren(container, 'envFrom').map((node) => ({
      node,
      map: findMap(selectText(node, 'configMapRef.name', 'secretRef.name')),
    }))
    for (const { map } of sources) if (map) files.included.add(map.variables.source)
    const imported = sources.flatMap(({ node, map }) =>
      (map?.variables.root.children ?? []).map((each) => ({
        ...each,
        key: (selectText(node, 'prefix') ?? '') + each.key,
      })),
    )
    return {
      type: 'container',
      platform: 'kubernetes',
      source: unit.source,
      file: unit.file,
      line: container.line,
      name: i === 0 ? unit.name : `${unit.name}/${selectText(container, 'name')}`,
      image: image?.text === undefined ? undefined : { ...image, text: image.text },
      env: [...imported, ...selectChildren(container, 'env').map(readVariable)],
      args: readCommand(selectNode(container, 'command'), selectNode(container, 'args')),
      mounts: mounts.flatMap(readMount),
      podFiles: configMaps.flatMap(({ variables, texts }) => (mapNames.includes(variables.name) ? texts : [])),
      missingEnv: sources.filter(({ map }) => map === undefined).map(({ node }) => node),
      volumes: mounts.map((mount) => {
        const volume = findVolume(mount)
        const isVolatile =
          selectNode(volume, ...TRANSIENT_VOLUMES) || selectText(volume, 'hostPath.path')?.startsWith('/dev/shm')
        const kind = selectText(mount, 'readOnly') === 'true' ? 'read-only' : isVolatile ? 'volatile' : 'persistent'
        return { path: selectText(mount, 'mountPath') ?? '', kind }
      }),
      workingDir: selectText(container, 'workingDir'),
      purpose: unit.kind.endsWith('Job') ? 'job' : isPatch || !image ? 'patch' : undefined,
      replicas: unit.kind.endsWith('/DaemonSet') ? undefined : Number(selectText(unit.root, 'spec.replicas') ?? 1),
    }
  })
}
