/** Finds the resources that a Kustomization changes. Patches are not applied, so these resources cannot be judged. */
import { baseNameOf, type ConfigFileSet } from '../files/file-set.js'
import { catchUnreadable } from '../files/limits.js'
import { type ConfigNode, nodeToText, selectChildren, selectNode, selectText, walkNodes } from '../files/tree.js'
import { parseYaml } from '../files/yaml.js'
import { parseImage } from './server.js'
import type { DocumentUnit } from './unit.js'

/** Paths that identify a resource, or that affect neither its settings nor its storage. */
const HARMLESS =
  /^\/(apiVersion|kind|metadata\/name(space)?)$|containers\/\w*\/name$|\/(labels|annotations(?!.*cnpg)|resources|ports|nodeSelector|tolerations|affinity|\w+Probe|securityContext|serviceAccountName)(\/|$)/

const listPaths = ({ children }: ConfigNode): string[] =>
  children.length === 0 ? [''] : children.flatMap((child) => listPaths(child).map((path) => `/${child.key}${path}`))

const isHarmless = (patch: ConfigNode): boolean =>
  (patch.isList ? patch.children.map((step) => selectText(step, 'path') ?? '') : listPaths(patch)).every((path) =>
    HARMLESS.test(path),
  )

/** Returns a selector for each change, and adds the files that are patches to `sources`. An unreadable patch may change anything. */
export function listPatchTargets(unit: DocumentUnit, files: ConfigFileSet, sources: Set<string>): ConfigNode[] {
  const listItems = (...keys: string[]): ConfigNode[] => keys.flatMap((key) => selectChildren(unit.root, key))
  const patched = listItems('patches', 'spec.patches', 'patchesStrategicMerge', 'patchesJson6902').flatMap((item) => {
    const body = selectNode(item, 'patch', 'path') ?? item
    const isInline = body.key === 'patch' || body.text?.includes(':')
    const source = isInline ? nodeToText(body) : catchUnreadable(() => files.open(unit.file, body.text ?? '$')?.[0])
    if (source && !isInline) sources.add(source.file)
    const patches = (source && catchUnreadable(() => parseYaml(source))) ?? [item]
    return patches.filter((patch) => !isHarmless(patch)).map((patch) => selectNode(item, 'target') ?? patch)
  })
  const generated = listItems('configMapGenerator', 'secretGenerator').filter((item) => selectNode(item, 'behavior'))
  const replaced = walkNodes(selectNode(unit.root, 'replacements')).filter(({ key }) => key === 'select')
  return [...patched, ...generated, ...replaced]
}

/** Labels are not compared and a pattern matches every name. An unknown name may be a known one with a prefix or suffix. */
export function isPatchTarget(target: ConfigNode, { kind, name }: DocumentUnit, names: ReadonlySet<string>): boolean {
  const wanted = selectText(target, 'name', 'metadata.name') ?? '*'
  const wantedKind = selectText(target, 'kind') ?? (selectNode(target, 'behavior') ? 'ConfigMap' : '*')
  const matchesKind = /\W/.test(wantedKind) || (kind || '/ConfigMap/Secret').split('/').includes(wantedKind)
  return matchesKind && (names.has(wanted) ? wanted === name : /[^\w-]/.test(wanted) || wanted.includes(name))
}

/** Whether an item of `images` gives the image another tag or product, and so perhaps another version. */
export function replacesImage(item: ConfigNode, image: string): boolean {
  const { repository, tag } = parseImage(image)
  if (parseImage(selectText(item, 'name') ?? '').repository !== repository) return false
  const isRenamed = baseNameOf(selectText(item, 'newName') ?? repository) !== baseNameOf(repository)
  // A digest without a tag replaces the tag.
  return isRenamed || (selectText(item, 'newTag', 'digest') ?? tag) !== tag
}
