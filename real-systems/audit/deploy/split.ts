/** Detects the format of each input file and splits it into units. */
import { type ConfigFileSet, folderOf } from '../files/file-set.js'
import { parseHcl } from '../files/hcl.js'
import { catchSettingsError, SettingsError } from '../files/limits.js'
import type { ConfigText } from '../files/text.js'
import { type ConfigNode, mergeTrees, selectChildren, selectNode, selectText, walkNodes } from '../files/tree.js'
import { isYamlOrJson, parseYaml } from '../files/yaml.js'
import { COMPOSE_APPENDED, findServices, readCompose } from './compose.js'
import { isDockerfile, readDockerfile } from './dockerfile.js'
import { findPodSpec, type KubernetesConfigMap, readConfigMap, readPod } from './kubernetes.js'
import { isPatchTarget, listPatchTargets, replacesImage } from './kustomize.js'
import { readTerraform } from './terraform.js'
import type { ConfigUnit, DocumentUnit } from './unit.js'

/** Records the error of each unparsable file in `errors`, and continues. */
export function splitIntoUnits(files: ConfigFileSet, errors: Map<string, SettingsError>): ConfigUnit[] {
  const terraform: ConfigNode[] = []
  const configMaps: KubernetesConfigMap[] = []

  function guard(file: string, action: () => ConfigUnit[]): ConfigUnit[] {
    const result = catchSettingsError(action)
    if (!(result instanceof SettingsError)) return result
    errors.set(file, result)
    return []
  }

  function splitText(source: ConfigText): ConfigUnit[] {
    if (source.lines === undefined && /\.(tf|tfvars|tofu)$/.test(source.name)) {
      terraform.push(parseHcl(source))
      return []
    }
    if (isDockerfile(source)) return [readDockerfile(source, files)]
    const plain: ConfigUnit = { type: 'text', name: source.name, source, file: source.file, line: source.line }
    if (!isYamlOrJson(source)) return [plain]
    const roots = catchSettingsError(() => parseYaml(source))
    if (!(roots instanceof SettingsError))
      return roots.flatMap((root) => splitDocument(applyBaseFile(root, source, files), source))
    // An unrelated block in a ConfigMap must not fail the manifest.
    if (source.lines !== undefined) return []
    // The MongoDB shell prints objects that are not JSON.
    if (/\bmembers"? ?: \[/.test(source.text)) return [plain]
    throw roots
  }

  function splitDocument(root: ConfigNode, source: ConfigText): ConfigUnit[] {
    const kind = selectText(root, 'kind')
    const base = { type: 'document', root, source, file: source.file, line: root.line } as const
    if (kind === undefined || selectNode(root, 'apiVersion', 'spec', 'metadata', 'data') === undefined)
      return findServices(root) ? readCompose(root, source, files) : [{ ...base, kind: '', name: source.name }]
    const items = selectChildren(root, 'items', 'objects')
    if (items.length > 0) return items.flatMap((item) => splitDocument(item, source))
    const group = /^(.*)\//.exec(selectText(root, 'apiVersion') ?? '')?.[1] ?? ''
    const unit: DocumentUnit = {
      ...base,
      platform: 'kubernetes',
      kind: `${group}/${kind}`,
      namespace: selectText(root, 'metadata.namespace'),
      name: selectText(root, 'metadata.name') ?? source.name,
    }
    if (kind !== 'ConfigMap' && kind !== 'Secret') return [unit]
    const map = readConfigMap(unit)
    configMaps.push(map)
    return [map.variables, ...map.texts.flatMap(splitText)].map((each) => ({ ...each, platform: 'kubernetes' }))
  }

  const units = files.inputs.flatMap((source) => guard(source.file, () => splitText(source)))
  const documents = units.filter((unit) => unit.type === 'document')
  const [patches, names] = [new Set<string>(), new Set(documents.map(({ name }) => name))]
  const kustomizations = documents.filter(({ kind, name }) => /kustomiz/i.test(kind + name))
  const targets = kustomizations.flatMap((unit) => listPatchTargets(unit, files, patches))
  const findPatch = (unit: DocumentUnit) => targets.find((target) => isPatchTarget(target, unit, names))
  const images = kustomizations.flatMap(({ root }) => selectChildren(root, 'images', 'spec.images'))
  const mapPatches = new Map(configMaps.map(({ variables }) => [variables.name, findPatch(variables)]))
  return [
    ...units.flatMap((unit): ConfigUnit[] => {
      if (unit.type !== 'document') return [unit]
      if (!findPodSpec(unit)) return [{ ...unit, patchedAt: unit.kind ? findPatch(unit) : undefined }]
      const patchedAt = findPatch(unit) ?? walkNodes(unit.root).flatMap(({ text }) => mapPatches.get(text!) ?? [])[0]
      const containers = guard(unit.file, () => readPod(unit, configMaps, files, patches.has(unit.file)))
      return containers.map((container) => {
        const image = container.type === 'container' ? (container.image?.text ?? '') : ''
        return { ...container, patchedAt: patchedAt ?? images.find((item) => replacesImage(item, image)) }
      })
    }),
    ...[...Map.groupBy(terraform, ({ file }) => folderOf(file)).values()].flatMap((roots) =>
      guard(roots[0]!.file, () => readTerraform(roots, files)),
    ),
  ]
}

/** Merges `compose.prod.yml` over `compose.yml` if both are inputs. */
function applyBaseFile(root: ConfigNode, source: ConfigText, files: ConfigFileSet): ConfigNode {
  const [, stem, variant] = /^(.*compose.*(?=\.override)|(?:docker-)?compose)[._-](.+)\.ya?ml$/.exec(source.name) ?? []
  const base =
    stem &&
    files.inputs.find(
      ({ name, file }) => name.replace(/\.ya?ml$/, '') === stem && folderOf(file) === folderOf(source.file),
    )
  if (!base) return root
  const isComplete = findServices(root)?.children.every((service) => selectNode(service, 'image', 'build', 'extends'))
  if (isComplete && variant !== 'override') return root
  if (variant === 'override' || !files.isDiscovered(source.file)) files.included.add(base)
  return mergeTrees(parseYaml(base)[0], root, COMPOSE_APPENDED)
}
