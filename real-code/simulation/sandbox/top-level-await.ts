/**
 * The bundler supports top-level `await` only in an ES module. This turns such a bundle into CommonJS code that sets
 * `module.loading` to a promise of its end. No line moves, so the source map stays valid.
 */
import {
  type ArrowFunctionExpression,
  type BlockStatement,
  type CallExpression,
  type ExportNamedDeclaration,
  type ExpressionStatement,
  type Identifier,
  type ImportDeclaration,
  type Literal,
  type Program,
  parse,
} from 'acorn'
import type { BuildFailure } from 'esbuild'
import { cachedPerBuild } from '../../../runner/compiler/index.js'

export const needsModuleFormat = (error: unknown): boolean =>
  (error as Partial<BuildFailure>).errors?.some(({ text }) => text.startsWith('Top-level await')) === true

const keyOf = (name: Identifier | Literal): string =>
  JSON.stringify(name.type === 'Identifier' ? name.name : name.value)

/** A bundle imports only Node's modules and missing packages. A namespace inherits, because some members must not be read. */
function requiring({ source, specifiers }: ImportDeclaration): string {
  const module = `require(${source.raw})`
  const bindings = specifiers.map((specifier) => {
    const key = specifier.type === 'ImportSpecifier' ? keyOf(specifier.imported) : '"default"'
    const value = key === '"default"' ? module : `${module}[${key}]`
    const isNamespace = specifier.type === 'ImportNamespaceSpecifier'
    return `var ${specifier.local.name} = ${isNamespace ? `{ __proto__: ${module}, default: ${module} }` : value};`
  })
  return bindings.join('') || `${module};`
}

const exporting = ({ specifiers }: ExportNamedDeclaration): string =>
  specifiers
    .map(({ local, exported }) => `module.exports[${keyOf(exported)}] = ${(local as Identifier).name};`)
    .join('')

function withoutModuleSyntax(code: string): string {
  const pieces: string[] = []
  let copied = 0
  for (const node of parse(code, { ecmaVersion: 'latest', sourceType: 'module' }).body) {
    if (node.type !== 'ImportDeclaration' && node.type !== 'ExportNamedDeclaration') continue
    const lineBreaks = code.slice(node.start, node.end).replace(/[^\n]/g, '')
    pieces.push(
      code.slice(copied, node.start),
      node.type === 'ImportDeclaration' ? requiring(node) : exporting(node),
      lineBreaks,
    )
    copied = node.end
  }
  // Later passes look for `require`, for which the bundler has a wrapper in this format.
  return (pieces.join('') + code.slice(copied)).replace(/(?<![\w$.])(?<!function )__require(?=[(.])/g, '  require')
}

/** The first line of `code` must have no mappings. */
export const toAsyncScript = (code: string): string =>
  `module.loading = (async () => {${cachedPerBuild(['async script', code], () => withoutModuleSyntax(code))}\n})()`

/** The top-level statements of the modules in a bundle of either kind. Any other bundle starts with its banner. */
export function moduleBodyOf({ body }: Program): Program['body'] {
  const { expression } = body[0] as ExpressionStatement
  if (expression.type !== 'AssignmentExpression') return body
  const { callee } = expression.right as CallExpression
  const loader = (callee.type === 'ParenthesizedExpression' ? callee.expression : callee) as ArrowFunctionExpression
  return (loader.body as BlockStatement).body
}
