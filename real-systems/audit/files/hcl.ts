/** Parses Terraform's HCL into a configuration tree. An expression that is not a literal becomes the text `${expression}`. */
import { hcl } from 'codemirror-lang-hcl'
import { INPUT_LIMITS, nestingError, SettingsError } from './limits.js'
import { type ConfigText, createLineIndex } from './text.js'
import type { ConfigNode } from './tree.js'

type SyntaxNode = ReturnType<ReturnType<typeof hcl>['language']['parser']['parse']>['topNode']

const WRAPPERS = ['Expression', 'LiteralValue', 'CollectionValue', 'TemplateExpr']
const unquote = (text: string): string =>
  text.replace(/^"(.*)"$/s, '$1').replace(/\\(["n\\])/g, (_, char) => (char === 'n' ? '\n' : char))

const TOKEN =
  /"(?:\\.|\$\{[^}]*\}|\$(?!\{)|[^"$\\\n])*"|(?:#|\/\/).*|\/\*[\s\S]*?(?:\*\/|$)|<<-?(\w+)\n(?:[\s\S]*?\n)??[ \t]*\1(?=\s|$)|[[\]{}()]/g

/**
 * Overwrites parentheses and the contents of strings with letters, and checks the nesting. The grammar rejects function
 * calls inside objects, and calls are not evaluated anyway. Offsets are preserved, so values come from the original text.
 */
function maskCalls(text: string, file: string): string {
  const characters = text.replaceAll('::', 'xx').split('')
  let [depth, parentheses, start] = [0, 0, 0]
  for (const { 0: token, index } of text.matchAll(TOKEN)) {
    depth = Math.max(0, depth + Number('[{('.includes(token)) - Number(']})'.includes(token)))
    if (depth > INPUT_LIMITS.nesting) throw nestingError(file, createLineIndex(text)(index))
    if (token === '(' && parentheses++ === 0) start = index
    else if (token === ')' && --parentheses === 0) characters.fill('x', start, index + 1)
    else if (token.startsWith('"')) characters.fill('x', index + 1, index + token.length - 1)
  }
  return characters.join('')
}

/** The key of a block is its type and labels joined by spaces, such as `resource aws_db_instance main`. */
export function parseHcl({ text, file }: ConfigText): ConfigNode {
  const lineAt = createLineIndex(text)
  const tree = hcl().language.parser.parse(maskCalls(text, file))
  tree.iterate({
    enter({ type, from }) {
      if (type.isError)
        throw new SettingsError(
          `expected Terraform, got a syntax error: run terraform validate (${file}:${lineAt(from)})`,
        )
    },
  })
  const sourceOf = (node: SyntaxNode): string => text.slice(node.from, node.to).trim()
  const create = (node: SyntaxNode, key: string): ConfigNode => ({
    key,
    file,
    line: lineAt(node.from),
    syntax: 'terraform',
    children: [],
  })
  const convertPair = (pair: SyntaxNode): ConfigNode =>
    convertValue(pair.getChild('Expression')!, unquote(sourceOf(pair.firstChild!)))

  function convertValue(expression: SyntaxNode, key: string): ConfigNode {
    let node = expression
    while (WRAPPERS.includes(node.name) && node.firstChild !== null && node.firstChild.nextSibling === null)
      node = node.firstChild
    const [base, source] = [create(node, key), sourceOf(node)]
    if (node.name === 'Object') return { ...base, children: node.getChildren('ObjectElem').map(convertPair) }
    if (node.name === 'Tuple')
      return { ...base, isList: true, children: node.getChildren('Expression').map((item) => convertValue(item, '')) }
    if (source === 'null') return base
    const scalar = (value: string): ConfigNode => ({ ...base, text: value, raw: { text: source, line: base.line } })
    if (node.name === 'HeredocTemplate') return scalar(`${source.split('\n').slice(1, -1).join('\n')}\n`)
    if (node.name === 'StringLit' || node.name === 'QuotedTemplate') return scalar(unquote(source))
    return scalar(/^(-?[\d.]+|true|false)$/.test(source) ? source : `\${${source}}`)
  }

  function convertBlock(block: SyntaxNode): ConfigNode {
    const labels = [...block.getChildren('BlockType'), ...block.getChildren('BlockLabel')].map((label) =>
      unquote(sourceOf(label)),
    )
    const body = block.getChild('Body')
    return {
      ...create(block, labels.join(' ')),
      children:
        body === null
          ? []
          : [...body.getChildren('Attribute').map(convertPair), ...body.getChildren('Block').map(convertBlock)],
    }
  }
  return convertBlock(tree.topNode)
}
