/** Reads the services of a Compose file as containers. */
import { PRECEDENCE } from '../files/entry.js'
import { baseNameOf, type ConfigFileSet } from '../files/file-set.js'
import { catchSettingsError, catchUnreadable, INPUT_LIMITS, nestingError, SettingsError } from '../files/limits.js'
import { readCommand } from '../files/shell.js'
import { applyFallbacks, type ConfigText, substituteVariables } from '../files/text.js'
import {
  type ConfigNode,
  childNode,
  mapScalars,
  mergeTrees,
  nodeToText,
  selectChildren,
  selectNode,
  selectText,
  toKeyedNode,
} from '../files/tree.js'
import { isYamlOrJson, parseYaml } from '../files/yaml.js'
import { mountHostPath, readDockerfile } from './dockerfile.js'
import {
  type ContainerMount,
  type ContainerUnit,
  type ContainerVolume,
  missingConfigNote,
  readEnvFile,
} from './unit.js'

/** Keys whose items an override adds to those of the base. */
export const COMPOSE_APPENDED = /^(environment|env_file|volumes|tmpfs|configs)$/

/** Returns the services, if the document is a Compose file. Version 1 has them at the top level. */
export function findServices(root: ConfigNode | undefined): ConfigNode | undefined {
  const isService = (node: ConfigNode): boolean =>
    selectText(node, 'image') !== undefined ||
    selectNode(node, 'build', 'extends', 'environment', 'command') !== undefined
  if (selectChildren(root, 'services').some(isService) && selectNode(root, 'image') === undefined)
    return selectNode(root, 'services')
  return root !== undefined && /compose/.test(baseNameOf(root.file)) && root.children.every(isService)
    ? root
    : undefined
}

/** The content of a named volume is not among the files, so it gets a path that is never opened. */
const toHostPath = (from: string): string => (/[./$]/.test(from) ? from.replace(/^\$\{?PWD\}?/, '.') : `volume:${from}`)

const listItems = (node: ConfigNode | undefined): readonly ConfigNode[] =>
  node?.text === undefined ? (node?.children ?? []) : [node]

export function readCompose(document: ConfigNode, source: ConfigText, files: ConfigFileSet): ContainerUnit[] {
  const dotEnv = catchUnreadable(() => (source.text.includes('$') ? files.open(source.file, '.env')?.[0] : undefined))
  const variables = new Map((dotEnv ? readEnvFile(dotEnv) : []).map((node) => [node.key, node.text]))
  const root = mapScalars(document, (text) =>
    substituteVariables(text, (name) => {
      if (variables.has(name)) files.included.add(dotEnv!)
      return variables.get(name)
    }),
  )
  // Compose reads these files without being told to.
  const notes = [
    '.env',
    ...['yml', 'yaml'].map((extension) => source.name.replace(/\.ya?ml$/, `.override.${extension}`)),
  ]
    .filter((name) => !catchUnreadable(() => (files.open(source.file, name) ?? []).filter(isYamlOrJson).map(parseYaml)))
    .map((name) => ({ ...missingConfigNote(source, name), rank: PRECEDENCE.unread }))
  return findServices(root)!
    .children.map((service) => readService(applyExtends(service, root, files, 0), root, source, files))
    .map((unit) => ({ ...unit, notes: [...notes, ...unit.notes!] }))
}

function applyExtends(
  service: ConfigNode,
  root: ConfigNode | undefined,
  files: ConfigFileSet,
  depth: number,
): ConfigNode {
  const [name, path] = [selectText(service, 'extends', 'extends.service'), selectText(service, 'extends.file')]
  if (name === undefined) return service
  if (depth > INPUT_LIMITS.nesting) throw nestingError(service.file, service.line)
  const other = path === undefined ? root : catchUnreadable(() => files.find(service.file, path)?.flatMap(parseYaml)[0])
  const base = childNode(findServices(other), name)
  // A service whose base is not available keeps its `extends`.
  if (base === undefined) return service
  const own = { ...service, children: service.children.filter(({ key }) => key !== 'extends') }
  return mergeTrees(applyExtends(base, other, files, depth + 1), own, COMPOSE_APPENDED)
}

/** A variable without a value is inherited from the host. */
const readVariables = (nodes: readonly ConfigNode[]): ConfigNode[] =>
  nodes
    .map(toKeyedNode)
    .map((node) =>
      node.key && node.text !== undefined ? node : { ...node, key: node.key || (node.text ?? ''), text: '$HOST' },
    )

function readService(service: ConfigNode, root: ConfigNode, source: ConfigText, files: ConfigFileSet): ContainerUnit {
  const { file, line, key: name } = service
  const build = selectNode(service, 'build')
  const context = build?.text ?? selectText(build, 'context') ?? '.'
  const dockerfile =
    build &&
    catchUnreadable(() => files.open(file, `${context}/${selectText(build, 'dockerfile') ?? 'Dockerfile'}`)?.[0])
  const buildArgs = new Map(readVariables(selectChildren(build, 'args')).map(({ key, text }) => [key, text!]))
  const built =
    dockerfile && readDockerfile(dockerfile, files, { args: buildArgs, target: selectText(build, 'target') })
  const notes = [
    ...(build && !built ? [missingConfigNote(service, 'the Dockerfile of the service')] : []),
    ...(selectNode(service, 'extends') ? [missingConfigNote(service, 'the service that it extends')] : []),
  ]
  const envFiles = listItems(selectNode(service, 'env_file')).map((node) => {
    const text = catchSettingsError(() => files.find(node.file, node.text ?? selectText(node, 'path') ?? '')?.[0])
    if (text instanceof SettingsError) notes.push(missingConfigNote(node, 'the env_file'))
    return { node, text: text instanceof SettingsError ? undefined : text }
  })
  for (const text of [dockerfile, ...envFiles.map((each) => each.text)]) if (text) files.included.add(text)
  const image = selectNode(service, 'image')
  const entrypoint = selectNode(service, 'entrypoint')
  const args = readCommand(entrypoint, selectNode(service, 'command'))
  const volumes = selectChildren(service, 'volumes').map((node) => readVolume(node, root))
  const tmpfs = listItems(selectNode(service, 'tmpfs')).map(({ text = '' }) => text.split(':')[0]!)
  const environment = readVariables(selectChildren(service, 'environment', 'env'))
  return {
    type: 'container',
    platform: 'compose',
    name,
    source,
    file,
    line,
    image: built?.image ?? (image?.text === undefined ? undefined : { ...image, text: image.text }),
    env: [...(built?.env ?? []), ...envFiles.flatMap(({ text }) => (text ? readEnvFile(text) : [])), ...environment],
    args: args.length === 0 ? (built?.args ?? []) : [...((!entrypoint && built?.entrypoint) || []), ...args],
    mounts: [
      ...(built?.mounts ?? []),
      ...volumes.flatMap(({ node, from, path }) =>
        from === '' ? [] : mountHostPath(node, toHostPath(from), path, files),
      ),
      ...selectChildren(service, 'configs').map((node) => readConfig(node, root, files)),
    ],
    missingEnv: envFiles.filter(({ text }) => text === undefined).map(({ node }) => node),
    volumes: [...volumes, ...tmpfs.map((path) => ({ path, kind: 'volatile' as const }))],
    workingDir: selectText(service, 'working_dir') ?? built?.workingDir,
    dockerfile,
    notes,
    purpose: selectNode(service, 'image', 'build', 'extends') ? undefined : 'patch',
    replicas: Number(selectText(service, 'deploy.replicas', 'scale') ?? 1),
  }
}

/** `from` is the name of a volume or a path on the host. It is empty for an anonymous volume. */
function readVolume(node: ConfigNode, root: ConfigNode): ContainerVolume & { node: ConfigNode; from: string } {
  const long = [selectText(node, 'source') ?? '', selectText(node, 'target') ?? '']
  const parts = node.text === undefined ? long : applyFallbacks(node.text).split(/(?<!^\w(?=:.*:\/)):/)
  const [from = '', path = ''] = parts.length > 1 ? parts : ['', ...parts]
  const options = selectChildren(childNode(selectNode(root, 'volumes'), from), 'driver_opts').map(({ text }) => text)
  const isInMemory = [from, selectText(node, 'type'), ...options].some((text = '') => /^(tmpfs$|\/dev\/shm)/.test(text))
  const isForData = /(data|^\/var\/lib|^\/bitnami)[^.]*$/.test(path) || /^[\w-]*data[\w-]*$/.test(from)
  const kind = isInMemory ? 'volatile' : from === '' ? 'anonymous' : 'persistent'
  const isReadOnly = /\bro\b/.test(parts[2] ?? '') || selectText(node, 'read_only') === 'true'
  return { node, from, path, isForData, kind: isReadOnly ? 'read-only' : kind }
}

function readConfig(node: ConfigNode, root: ConfigNode, files: ConfigFileSet): ContainerMount {
  const name = node.text ?? selectText(node, 'source') ?? ''
  const target = selectText(node, 'target') ?? `/${name}`
  const config = childNode(selectNode(root, 'configs'), name)
  const content = selectNode(config, 'content')
  return content === undefined
    ? mountHostPath(node, selectText(config, 'file') ?? name, target, files)
    : { file: node.file, line: node.line, target, open: () => [[baseNameOf(target), nodeToText(content)]] }
}
