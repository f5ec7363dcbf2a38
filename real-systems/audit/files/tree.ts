/** A format-independent tree with line numbers, built from YAML, JSON and HCL. */
import type { SettingLocation, SettingSyntax } from '../subject.js'
import type { ConfigEntry } from './entry.js'
import { type ConfigText, locatePieces } from './text.js'

export interface ConfigNode extends SettingLocation {
  /** Empty for the root and for list items. */
  readonly key: string
  readonly syntax: SettingSyntax
  readonly children: readonly ConfigNode[]
  readonly isList?: boolean
  /** Value of a scalar. Absent for collections and null. */
  readonly text?: string
  /** Source of a scalar, and the line on which it starts. */
  readonly raw?: { readonly text: string; readonly line: number }
}

type OptionalNode = ConfigNode | undefined

export const childNode = (node: OptionalNode, key: string): OptionalNode =>
  node?.children.findLast((child) => child.key === key)

/** Returns the node at the first of the dotted paths that exists. */
export const selectNode = (node: OptionalNode, ...paths: string[]): OptionalNode =>
  paths.map((path) => path.split('.').reduce(childNode, node)).find((found) => found !== undefined)

export const selectText = (node: OptionalNode, ...paths: string[]): string | undefined =>
  paths.map((path) => selectNode(node, path)?.text).find(Boolean)

export const selectChildren = (node: OptionalNode, ...paths: string[]): readonly ConfigNode[] =>
  selectNode(node, ...paths)?.children ?? []

export function walkNodes(node: OptionalNode, into: ConfigNode[] = []): ConfigNode[] {
  if (node === undefined) return into
  into.push(node)
  for (const child of node.children) walkNodes(child, into)
  return into
}

export const nodeToEntry = ({ key, text = '', file, line, syntax }: ConfigNode, name = key): ConfigEntry => ({
  name,
  written: key,
  text,
  file,
  line,
  syntax,
})

export function nodeToText({ key, text = '', raw, file, line }: ConfigNode): ConfigText {
  return { name: key, text, file, line, lines: locatePieces(raw?.text ?? '', raw?.line ?? line, text.split('\n')) }
}

/** Converts `NAME=value` list items and `{name, value}` objects to keyed scalars. Other nodes are returned unchanged. */
export function toKeyedNode(node: ConfigNode): ConfigNode {
  const name = selectNode(node, 'name', 'key', 'option', 'ParameterName')
  const value = selectNode(node, 'value', 'ParameterValue')
  if (name?.text !== undefined && value !== undefined)
    return {
      ...value,
      key: name.text,
      file: name.file,
      line: name.line,
      syntax: node.syntax === 'yaml' ? 'name-value' : node.syntax,
    }
  const [, key, text] = (node.key === '' && /^(\w[\w.-]*)=(.*)$/s.exec(node.text ?? '')) || []
  return key === undefined ? node : { ...node, key, text: text!, syntax: 'env' }
}

/** Lists the scalars below a node under dotted names. Objects in a list are numbered, to keep them apart. */
export function flattenTree(node: OptionalNode, prefix = ''): ConfigEntry[] {
  return (node?.children ?? []).map(toKeyedNode).flatMap((child, i) => {
    const name = `${prefix}${child.key || i}`
    return child.text === undefined ? flattenTree(child, `${name}.`) : [nodeToEntry(child, name)]
  })
}

/** Merges mappings recursively, as Helm and Compose do. Lists are replaced unless their key matches `appended`. */
export function mergeTrees(base: OptionalNode, override: ConfigNode, appended?: RegExp): ConfigNode {
  if (base === undefined) return override
  if (appended?.test(override.key) && override.text === undefined)
    return { ...override, children: [...base.children, ...override.children] }
  if (override.isList || override.text !== undefined) return override
  const kept = base.children.filter(({ key }) => childNode(override, key) === undefined)
  return {
    ...override,
    children: [...kept, ...override.children.map((child) => mergeTrees(childNode(base, child.key), child, appended))],
  }
}

export const mapScalars = (node: ConfigNode, change: (text: string) => string): ConfigNode =>
  node.text === undefined
    ? { ...node, children: node.children.map((child) => mapScalars(child, change)) }
    : { ...node, text: change(node.text) }
