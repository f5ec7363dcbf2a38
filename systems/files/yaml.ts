/** YAML and JSON files: `storage.journal.enabled` for a name inside others. */
import { stripComments } from 'jsonc-parser'
import {
  type Document,
  isAlias,
  isMap,
  isScalar,
  isSeq,
  LineCounter,
  type Node,
  parseAllDocuments,
  type YAMLMap,
} from 'yaml'
import { SettingsError } from '../setup.js'
import type { SettingLine } from '../system.js'

/** A value, and the keys that lead to it. */
export interface YamlLeaf {
  readonly path: readonly string[]
  readonly text: string
  readonly line: number
}

export const isYamlOrJson = (text: string, file: string): boolean =>
  /\.(ya?ml|jsonc?)$/i.test(file) || /^\s*(\{|\[\s*\{)/.test(text) || /^(services:\s*$|apiVersion: )/m.test(text)

/** A list is one value. */
export const yamlIn = (text: string, file: string): readonly SettingLine[] =>
  documentsIn(text, file, 'values')
    .flat()
    .map(({ path, ...rest }) => ({ name: path.join('.'), ...rest }))

/**
 * The leaves of each document. With `lists: 'settings'`, the items `NAME=value` (compose files) and `{name, value}`
 * (Kubernetes, REST APIs) are read as if their list were a mapping.
 */
export function documentsIn(text: string, file: string, lists: 'values' | 'settings'): YamlLeaf[][] {
  const lineCounter = new LineCounter()
  const lineOf = (offset: number) => lineCounter.linePos(offset).line
  const isJson = /^\s*(\/[/*]|\{|\[)/.test(text)
  return parseAllDocuments(isJson ? stripComments(text, ' ') : text, {
    lineCounter,
    uniqueKeys: false,
    prettyErrors: false,
  }).map((document) => {
    const [error] = document.errors
    if (error !== undefined)
      throw new SettingsError(`expected YAML, got a flaw: ${error.message} (${file}:${lineOf(error.pos[0])})`)
    return new Walk(document, file, lists, lineOf)
      .leaves(document.contents, [], 1)
      .filter(({ path }) => path.length > 0)
  })
}

/** Aliases that refer to themselves, or multiply, would never end. */
const ALIASES_MAX = 500

class Walk {
  private aliases = 0

  constructor(
    private readonly document: Document,
    private readonly file: string,
    private readonly lists: 'values' | 'settings',
    private readonly lineOf: (offset: number) => number,
  ) {}

  leaves(written: unknown, path: readonly string[], line: number): YamlLeaf[] {
    const node = this.resolved(written)
    if (isMap(node)) return this.ofMapping(node, path)
    if (isSeq(node) && this.lists === 'settings') return node.items.flatMap((item) => this.ofItem(item, path))
    return [{ path, text: textOf(node), line }]
  }

  /** What `<<` merges comes first, for the mapping's own keys win over it; so does the first of several merged ones. */
  private ofMapping({ items }: YAMLMap, path: readonly string[]): YamlLeaf[] {
    const merged = items
      .filter(({ key }) => textOf(key) === '<<')
      .flatMap(({ value }) => (isSeq(value) ? value.items.toReversed() : [value]))
    const own = items.filter(({ key }) => textOf(key) !== '<<')
    const keys = new Set(own.map(({ key }) => textOf(key)))
    return [
      ...merged
        .flatMap((node) => this.leaves(node, path, this.line(node)))
        .filter((leaf) => !keys.has(leaf.path[path.length]!)),
      ...own.flatMap(({ key, value }) => this.leaves(value, [...path, textOf(key)], this.line(key))),
    ]
  }

  private ofItem(written: unknown, path: readonly string[]): YamlLeaf[] {
    const [item, line] = [this.resolved(written), this.line(written)]
    if (isMap(item)) {
      const name = item.get('name') ?? item.get('key')
      if (name === undefined) return this.ofMapping(item, path)
      if (item.has('valueFrom')) return [{ path: [...path, String(name)], text: 'valueFrom: …', line }]
      return item.has('value')
        ? this.leaves(item.get('value', true), [...path, String(name)], line)
        : this.ofMapping(item, path)
    }
    const [, name, text] = /^([\w.]+)=(.*)$/s.exec(textOf(item)) ?? []
    const isBlock = isScalar(item) && item.type === 'BLOCK_LITERAL'
    return name === undefined ? [] : [{ path: [...path, name], text: text!, line: isBlock ? line + 1 : line }]
  }

  private resolved(node: unknown): unknown {
    if (!isAlias(node)) return node
    const place = `(${this.file}:${this.line(node)})`
    if (++this.aliases > ALIASES_MAX)
      throw new SettingsError(`expected at most ${ALIASES_MAX} aliases, got more ${place}`)
    const target = node.resolve(this.document)
    if (target === undefined) throw new SettingsError(`expected an anchor &${node.source}, got only its alias ${place}`)
    return target
  }

  private line(node: unknown): number {
    return this.lineOf((node as Node | null)?.range?.[0] ?? 0)
  }
}

const textOf = (node: unknown): string =>
  isScalar(node) ? (node.source ?? String(node.value ?? '')) : String(node ?? '')
