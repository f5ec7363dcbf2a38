/** Reads the built stage of a Dockerfile as a container. */
import { type Arg, DockerfileParser, type Env } from 'dockerfile-ast'
import { baseNameOf, type ConfigFileSet } from '../files/file-set.js'
import { readCommand, type ShellWord, splitCommand } from '../files/shell.js'
import { applyFallbacks, type ConfigText, locatePieces, substituteVariables } from '../files/text.js'
import type { ConfigNode } from '../files/tree.js'
import type { SettingLocation } from '../subject.js'
import type { ContainerMount, ContainerUnit } from './unit.js'

export const isDockerfile = ({ name, text }: ConfigText): boolean =>
  /(docker|container)file/i.test(name) && /^[ \t]*FROM\s/im.test(text)

/** Creates a mount of a host file or folder. `path` is relative to the file of `location`. */
export function mountHostPath(
  { file, line }: SettingLocation,
  path: string,
  target: string,
  files: ConfigFileSet,
): ContainerMount {
  const name = baseNameOf(path)
  const full = target.endsWith('/') && /\.\w{2,}$/.test(name) ? target + name : target
  return {
    file,
    line,
    target: full,
    open: () =>
      files
        .find(file, path, /(docker|container)file/i.test(file))
        ?.map((text) => [text.name === name && /\.\w{2,}$/.test(full) ? baseNameOf(full) : text.name, text]),
  }
}

interface Stage {
  image: ShellWord | undefined
  env: ConfigNode[]
  mounts: ContainerMount[]
  WORKDIR?: ConfigNode
  ENTRYPOINT?: ConfigNode
  CMD?: ConfigNode
}

interface BuildOptions {
  /** Values that replace the defaults of `ARG`. */
  readonly args?: ReadonlyMap<string, string>
  /** The stage to build. Default: the last. */
  readonly target?: string | undefined
}

export function readDockerfile(
  source: ConfigText,
  files: ConfigFileSet,
  { args, target }: BuildOptions = {},
): ContainerUnit {
  const { file } = source
  const variables = new Map<string, string>()
  const stages = new Map<string, Stage>()
  const expand = (text: string): string => substituteVariables(text, (name) => variables.get(name))
  let stage: Stage = { image: undefined, env: [], mounts: [] }
  for (const instruction of DockerfileParser.parse(source.text).getInstructions()) {
    const [keyword, line] = [instruction.getKeyword(), instruction.getRange().start.line + 1]
    const text = instruction.getArgumentsContent() ?? ''
    const node: ConfigNode = {
      key: '',
      file,
      line,
      syntax: 'env',
      children: [],
      text,
      raw: { text: instruction.getTextContent(), line },
    }
    const words = expand(text)
      .split(/[\s"[\],]+/)
      .filter((word) => word !== '' && !word.startsWith('--'))
    if (keyword === 'FROM') {
      const [image = '', , alias = ''] = words
      stage = { ...(stages.get(image) ?? { image: { file, line, text: image }, env: [], mounts: [] }) }
      stages.set(alias, stage)
    } else if (keyword === 'ARG' || keyword === 'ENV') {
      for (const property of (instruction as Arg | Env).getProperties()) {
        const key = property.getName()
        const value = (keyword === 'ARG' ? args?.get(key) : undefined) ?? expand(property.getValue() ?? '')
        if (value !== '') variables.set(key, value)
        if (keyword === 'ENV')
          stage.env = [...stage.env, { ...node, key, text: value, line: property.getNameRange().start.line + 1 }]
      }
    } else if (keyword === 'COPY' || keyword === 'ADD')
      stage.mounts = [
        ...stage.mounts,
        ...words.slice(0, -1).map((path) => mountHostPath(node, path, words.at(-1)!, files)),
      ]
    else if (keyword === 'RUN') stage.mounts = [...stage.mounts, ...readAppendedText(node)]
    else if (keyword === 'CMD' || keyword === 'ENTRYPOINT' || keyword === 'WORKDIR')
      stage[keyword] = parseExecForm(node)
  }
  if (target !== undefined) stage = stages.get(applyFallbacks(target)) ?? stage
  const { image, env, mounts } = stage
  return {
    type: 'container',
    platform: 'dockerfile',
    name: file,
    source,
    file,
    line: image?.line ?? 1,
    image,
    env,
    mounts,
    args: readCommand(stage.ENTRYPOINT, stage.CMD),
    entrypoint: readCommand(stage.ENTRYPOINT),
    missingEnv: [],
    volumes: [],
    workingDir: stage.WORKDIR?.text,
    dockerfile: source,
    replicas: 1,
  }
}

function parseExecForm(node: ConfigNode): ConfigNode {
  if (!node.text!.startsWith('[')) return node
  const words = [...node.text!.matchAll(/"((?:[^"\\]|\\.)*)"/g)].map(([, word]) => word!.replaceAll('\\"', '"'))
  const lines = locatePieces(node.raw!.text, node.line, words)
  return { ...node, isList: true, children: words.map((text, i) => ({ ...node, text, line: lines[i]! })) }
}

/** Treats `RUN echo "text" >> path` as a file at that path. */
function readAppendedText(node: ConfigNode): ContainerMount[] {
  if (!/\b(echo|printf)\b/.test(node.text!)) return []
  const words = splitCommand(node).filter(({ text }) => text !== '-e')
  return words.flatMap((word, i): ContainerMount[] => {
    const target = words[i + 2]?.text ?? ''
    if (!/^(echo|printf)$/.test(words[i - 1]?.text ?? '') || words[i + 1]?.text !== ';' || !target.includes('/'))
      return []
    const text = word.text.replaceAll('\\n', '\n')
    const source = {
      ...word,
      name: baseNameOf(target),
      text,
      lines: locatePieces(node.raw!.text, node.line, text.split('\n')),
    }
    return [{ file: word.file, line: word.line, target, open: () => [[source.name, source]] }]
  })
}
