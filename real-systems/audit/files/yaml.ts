/** Parses YAML and JSON into configuration trees, resolving aliases and merge keys. */
import { stripComments } from 'jsonc-parser'
import {
  type Alias,
  Composer,
  type CST,
  type Document,
  isAlias,
  isMap,
  isScalar,
  isSeq,
  Lexer,
  type Node,
  Parser,
  visit,
} from 'yaml'
import type { ConfigEntry } from './entry.js'
import { INPUT_LIMITS, nestingError, SettingsError } from './limits.js'
import { type ConfigText, createLineIndex, lineInFile, stripCommentLines } from './text.js'
import { type ConfigNode, flattenTree } from './tree.js'

const isJson = (text: string): boolean => /^\s*(\/\*|\{(?![{%#])|\[\s*([{"]|\[(?![a-z])))/.test(stripCommentLines(text))

export function isYamlOrJson({ name, text }: ConfigText): boolean {
  // Flink parses its legacy file line by line, and accepts lines that are invalid YAML.
  if (/flink-conf\.yaml$/.test(name) && !/^apiVersion:/m.test(text)) return false
  if (/\.(ya?ml|jsonc?)(\.\w+)?$/i.test(name)) return true
  if (/\.(properties|[cs]ql|sh|py|js|env|toml|scala|java)$/i.test(name) || text.includes('-> Replication class'))
    return false
  return isJson(text) || /^(apiVersion: |[\w.-]+:[ \t]*\n+ +[\w.-]+:)/m.test(stripCommentLines(text))
}

export function parseYaml(source: ConfigText): ConfigNode[] {
  const { file } = source
  const syntax = isJson(source.text) ? 'json' : 'yaml'
  // Maven replaces @name@ before Spring parses the file. YAML reserves the character.
  const text = syntax === 'json' ? stripComments(source.text, ' ') : source.text.replace(/(: +)(@[\w.-]+@)/g, '$1"$2"')
  const index = createLineIndex(text)
  const lineAt = (offset: number): number => lineInFile(source, index(offset))
  const lineOf = (node: unknown): number => lineAt((node as Node | null)?.range?.[0] ?? 0)
  const targets = new Map<Alias, Node | undefined>()
  let count = 0

  // The depth is checked while parsing, because the composer is recursive.
  function* tokenize(): Generator<CST.Token> {
    const parser = new Parser()
    for (const lexeme of new Lexer().lex(text)) {
      yield* parser.next(lexeme)
      if (parser.stack.length > INPUT_LIMITS.nesting + 2) throw nestingError(file, lineAt(parser.offset))
    }
    yield* parser.end()
  }

  function convert(written: unknown, key: string, line: number, depth: number): ConfigNode {
    if (depth > INPUT_LIMITS.nesting) throw nestingError(file, line)
    if (++count > INPUT_LIMITS.nodes)
      throw new SettingsError(
        `expected at most ${INPUT_LIMITS.nodes} values after expanding aliases, got more (${file}:${line})`,
      )
    const node = isAlias(written) ? targets.get(written) : written
    if (node === undefined)
      throw new SettingsError(
        `expected an anchor for the alias, got none: quote a value that starts with * (${file}:${line})`,
      )
    const base: ConfigNode = { key, file, line, syntax, children: [] }
    if (isSeq(node))
      return { ...base, isList: true, children: node.items.map((item) => convert(item, '', lineOf(item), depth + 1)) }
    if (isMap(node)) {
      if (text.startsWith('{{', node.range?.[0])) return { ...base, text: '{{…}}' }
      const all = node.items.map((pair) =>
        convert(pair.value, isScalar(pair.key) ? String(pair.key.source) : '?', lineOf(pair.key), depth + 1),
      )
      return { ...base, children: applyMergeKeys(all) }
    }
    if (!isScalar(node) || node.value === null) return base
    // Local tags, such as !Ref and !vault, compute the value elsewhere.
    if (/^!(?!override)./.test(node.tag ?? '')) return { ...base, text: '{{…}}' }
    return {
      ...base,
      text: node.source ?? String(node.value),
      raw: { text: text.slice(node.range![0], node.range![1]), line: lineOf(node) },
    }
  }

  return [...new Composer({ uniqueKeys: false }).compose(tokenize())].map((document) => {
    const [error] = document.errors
    if (error !== undefined) {
      // The parser's own message may quote a secret.
      const cause = /\{\{|\{%/.test(text)
        ? 'a template: pass the rendered file, such as the output of helm template'
        : `a syntax error: ${error.code.toLowerCase().replaceAll('_', ' ')}`
      throw new SettingsError(`expected ${syntax.toUpperCase()}, got ${cause} (${file}:${lineAt(error.pos[0])})`)
    }
    if (text.includes('&')) resolveAliases(document, targets)
    return convert(document.contents, '', lineOf(document.contents), 0)
  })
}

export const flattenYaml = (source: ConfigText): ConfigEntry[] => parseYaml(source).flatMap((tree) => flattenTree(tree))

/** Resolves all aliases in one pass; `Alias.resolve` would traverse the document for each. */
function resolveAliases(document: Document, targets: Map<Alias, Node | undefined>): void {
  const anchors = new Map<string, Node>()
  visit(document, {
    Node(_, node) {
      if (isAlias(node)) targets.set(node, anchors.get(node.source))
      else if (node.anchor) anchors.set(node.anchor, node)
    },
  })
}

/** A mapping's own keys win over merged ones, and an earlier merged mapping wins over a later one. */
function applyMergeKeys(children: ConfigNode[]): ConfigNode[] {
  const own = children.filter(({ key }) => key !== '<<')
  if (own.length === children.length) return own
  const seen = new Set(own.map(({ key }) => key))
  const merged = children
    .filter(({ key }) => key === '<<')
    .flatMap((node) => (node.isList ? node.children : [node]))
    .flatMap((node) => node.children)
  return [...merged.filter(({ key }) => !seen.has(key) && seen.add(key)), ...own]
}
