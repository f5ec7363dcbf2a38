/** Reads the resources and module calls of one Terraform folder, resolving variables, locals and references to configurations. */
import type { ConfigFileSet } from '../files/file-set.js'
import { INPUT_LIMITS, nestingError } from '../files/limits.js'
import { type ConfigNode, childNode, selectNode, selectText } from '../files/tree.js'
import type { DocumentUnit } from './unit.js'

/** Resources that hold the settings of another resource, which refers to them. */
const CONFIGURATION = /^\$\{(aws_\w*(?:parameter_group|msk_configuration))\.([\w-]+)(?:\[\w+\])?\.(?:name|id|arn)\}$/

export function readTerraform(roots: readonly ConfigNode[], files: ConfigFileSet): DocumentUnit[] {
  const blocks = roots.filter(({ file }) => !file.endsWith('.tfvars')).flatMap(({ children }) => children)
  const symbols = collectSymbols(roots, blocks, files)
  const inlined = new Set<ConfigNode>()
  let count = 0

  function resolve(node: ConfigNode, depth: number): ConfigNode {
    if (depth > INPUT_LIMITS.nesting || ++count > INPUT_LIMITS.nodes) throw nestingError(node.file, node.line)
    if (node.text === undefined) return { ...node, children: node.children.map((child) => resolve(child, depth + 1)) }
    const [, type, name] = CONFIGURATION.exec(node.text) ?? []
    const configuration = type && blocks.find(({ key }) => key === `resource ${type} ${name}`)
    if (configuration) {
      inlined.add(configuration)
      return { ...resolve(configuration, depth + 1), key: node.key }
    }
    const lookUp = (reference = ''): ConfigNode | undefined => {
      const [scope, symbol, ...path] = reference.split('.')
      const value = path.reduce(childNode, symbols.get(`${scope}.${symbol}`))
      return value && resolve(value, depth + 1)
    }
    const whole = lookUp(/^\$\{([\w.-]+)\}$/.exec(node.text)?.[1])
    if (whole !== undefined)
      return { ...whole, key: node.key, ...(!whole.text?.includes('\n') && { file: node.file, line: node.line }) }
    return { ...node, text: node.text.replace(/\$\{([\w.-]+)\}/g, (all, reference) => lookUp(reference)?.text ?? all) }
  }

  return blocks
    .filter(({ key }) => /^(resource|module) /.test(key))
    .map((block) => ({ block, root: resolve(block, 0) }))
    .filter(({ block, root }) => !inlined.has(block) && !/^(false|0)$/.test(selectText(root, 'create', 'count') ?? ''))
    .map(({ root }): DocumentUnit => {
      const labels = root.key.split(' ')
      return {
        type: 'document',
        platform: 'terraform',
        kind: labels[0] === 'module' ? 'module' : labels[1]!,
        name: labels.at(-1)!,
        root,
        file: root.file,
        line: root.line,
        source: files.get(root.file)!,
      }
    })
}

function collectSymbols(
  roots: readonly ConfigNode[],
  blocks: readonly ConfigNode[],
  files: ConfigFileSet,
): Map<string, ConfigNode | undefined> {
  const symbols = new Map<string, ConfigNode | undefined>()
  for (const block of blocks) {
    if (block.key === 'locals') for (const local of block.children) symbols.set(`local.${local.key}`, local)
    if (block.key.startsWith('variable '))
      symbols.set(block.key.replace('variable ', 'var.'), selectNode(block, 'default'))
  }
  const variableFiles = roots.filter(({ file }) => file.endsWith('.tfvars'))
  const isApplied = ({ file }: ConfigNode): boolean =>
    /(terraform|\.auto)\.tfvars$/.test(file) || !files.isDiscovered(file)
  for (const node of variableFiles.filter(isApplied).flatMap(({ children }) => children))
    symbols.set(`var.${node.key}`, node)
  // Other variable files apply only with -var-file, so the variables that they set are unknown.
  for (const node of variableFiles.filter((root) => !isApplied(root)).flatMap(({ children }) => children))
    symbols.delete(`var.${node.key}`)
  return symbols
}
