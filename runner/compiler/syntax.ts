/** Reads the imports and exports of compiled JavaScript, and the syntax that decides its module format. */
import type { AnyNode, Identifier, Literal, Program } from 'acorn'
import { forEachChild } from './child-nodes.js'
import { cachedPerBuild } from './disk-cache.js'
import { requireDependency } from './esbuild.js'
import { findRedundantNames } from './redundant-names.js'

export interface TextRange {
  readonly start: number
  readonly end: number
}

/** A name that is imported or re-exported. The range is that of its specifier. */
export interface ImportedName extends TextRange {
  readonly from: string
  readonly name: string
  /** The name under which the file exports it again, with the range of that specifier. */
  readonly reexports: readonly (TextRange & { readonly name: string })[]
}

export interface ModuleSyntax {
  /** Whether it has an import or export statement. */
  readonly hasModuleSyntax: boolean
  /** Whether it uses `import.meta` or top-level `await`. */
  readonly isModuleOnly: boolean
  /** Whether it assigns to `module.exports` or a property of `exports`. */
  readonly assignsExports: boolean
  /** The specifiers of its import and export statements. */
  readonly requests: readonly string[]
  readonly imports: readonly ImportedName[]
  /** The exported names that it declares itself, or the keys of an object that it assigns to `module.exports`. */
  readonly ownExports: readonly string[]
  /** The specifiers of `export * from`. */
  readonly starExports: readonly string[]
  /** The specifiers of the modules that it imports or exports as a whole, with `*`. */
  readonly namespaces: readonly string[]
  /** Expressions that may assign to an exported variable. */
  readonly exportAssignments: readonly TextRange[]
  /** Code in functions that only gives another function the name that it has anyway. */
  readonly redundantNames: readonly TextRange[]
}

function parseCode(code: string): Program {
  const { parse } = requireDependency('acorn') as typeof import('acorn')
  try {
    return parse(code, { ecmaVersion: 'latest', sourceType: 'module', checkPrivateFields: false })
  } catch {
    const lenient = { allowReturnOutsideFunction: true, allowImportExportEverywhere: true }
    return parse(code, { ecmaVersion: 'latest', ...lenient })
  }
}

function* descendants(node: AnyNode, entersFunctions = true): Generator<AnyNode> {
  for (const pending = [node]; pending.length > 0;) {
    const next = pending.pop()!
    yield next
    if (!entersFunctions && next.type.includes('Function')) continue
    forEachChild(next, (child) => pending.push(child))
  }
}

const nameOf = (node: Identifier | Literal): string => (node.type === 'Identifier' ? node.name : String(node.value))

/** Returns the variables that a declaration declares, or that the target of an assignment writes. */
export function boundNames(node: AnyNode | null | undefined): string[] {
  switch (node?.type) {
    case 'Identifier':
      return [node.name]
    case 'VariableDeclaration':
      return node.declarations.flatMap(({ id }) => boundNames(id))
    case 'FunctionDeclaration':
    case 'ClassDeclaration':
      return boundNames(node.id)
    case 'ObjectPattern':
      return node.properties.flatMap((property) => boundNames(property.type === 'Property' ? property.value : property))
    case 'ArrayPattern':
      return node.elements.flatMap(boundNames)
    case 'ParenthesizedExpression':
      return boundNames(node.expression)
    case 'RestElement':
      return boundNames(node.argument)
    case 'AssignmentPattern':
      return boundNames(node.left)
    default:
      return []
  }
}

/** Cached per build, because loading the parser takes longer than loading a small model. */
export const readSyntax = (code: string): ModuleSyntax => cachedPerBuild(code, () => parseSyntax(code))

function parseSyntax(code: string): ModuleSyntax {
  const program = parseCode(code)
  const nodes = [...descendants(program)]
  const topLevel = new Set(descendants(program, false))
  const { exportedVariables, ownExports, ...statements } = readStatements(program)
  const assignedExports = nodes.flatMap((node) => commonJsExports(node, code) ?? [])
  const isAwait = (node: AnyNode) => node.type === 'AwaitExpression' || (node.type === 'ForOfStatement' && node.await)
  return {
    ...statements,
    hasModuleSyntax: program.body.some(({ type }) => /^(Import|Export)/.test(type)),
    isModuleOnly:
      nodes.some((node) => node.type === 'MetaProperty' && node.meta.name === 'import') || [...topLevel].some(isAwait),
    assignsExports: assignedExports.length > 0 && !program.body.some(({ type }) => type.startsWith('Export')),
    ownExports: program.body.some(({ type }) => type.startsWith('Export')) ? ownExports : assignedExports,
    exportAssignments: nodes
      .filter((node) => assignedNames(node).some((name) => exportedVariables.has(name)))
      .map(({ start, end }) => ({ start, end })),
    redundantNames: findRedundantNames(
      code,
      nodes.filter((node) => !topLevel.has(node)),
    ),
  }
}

function assignedNames(node: AnyNode): string[] {
  if (node.type === 'AssignmentExpression') return boundNames(node.left)
  return node.type === 'UpdateExpression' ? boundNames(node.argument) : []
}

/** Returns the names that an assignment exports in the manner of CommonJS, where `default` is the whole object. */
function commonJsExports(node: AnyNode, code: string): string[] | undefined {
  if (node.type !== 'AssignmentExpression') return undefined
  const target = /^(?:module\.exports|(?:module\.)?exports\.([\w$]+))$/.exec(code.slice(node.left.start, node.left.end))
  if (target === null) return undefined
  if (target[1] !== undefined) return ['default', target[1]]
  const properties = node.right.type === 'ObjectExpression' ? node.right.properties : []
  const keys = properties.flatMap((each) =>
    each.type === 'Property' && !each.computed ? [each.key as Identifier] : [],
  )
  return ['default', ...keys.map(nameOf)]
}

function readStatements({ body }: Program) {
  const [requests, starExports, ownExports]: [string[], string[], string[]] = [[], [], []]
  type Import = ImportedName & { readonly reexports: ImportedName['reexports'][number][] }
  const imports: Import[] = []
  const importsByLocal = new Map<string, Import>()
  const exportedVariables = new Set<string>()
  for (const statement of body) {
    const from = 'source' in statement && statement.source ? String(statement.source.value) : undefined
    if (from !== undefined) requests.push(from)
    if (statement.type !== 'ImportDeclaration') continue
    for (const specifier of statement.specifiers) {
      if (specifier.type === 'ImportNamespaceSpecifier') continue
      const name = specifier.type === 'ImportSpecifier' ? nameOf(specifier.imported) : 'default'
      imports.push({ from: from!, name, start: specifier.start, end: specifier.end, reexports: [] })
      importsByLocal.set(specifier.local.name, imports.at(-1)!)
    }
  }
  for (const statement of body) {
    if (statement.type === 'ExportDefaultDeclaration') ownExports.push('default')
    if (statement.type === 'ExportAllDeclaration') {
      if (statement.exported) ownExports.push(nameOf(statement.exported))
      else starExports.push(String(statement.source.value))
    }
    if (statement.type !== 'ExportNamedDeclaration') continue
    for (const name of boundNames(statement.declaration)) {
      ownExports.push(name)
      exportedVariables.add(name)
    }
    for (const { local, exported, start, end } of statement.specifiers) {
      const reexport = { name: nameOf(exported), start, end }
      const { source } = statement
      if (source) imports.push({ from: String(source.value), name: nameOf(local), start, end, reexports: [reexport] })
      else if (importsByLocal.has(nameOf(local))) importsByLocal.get(nameOf(local))!.reexports.push(reexport)
      else {
        ownExports.push(reexport.name)
        exportedVariables.add(nameOf(local))
      }
    }
  }
  const namespaces = body.flatMap((statement) =>
    statement.type === 'ExportAllDeclaration' ||
    (statement.type === 'ImportDeclaration' &&
      statement.specifiers.some(({ type }) => type === 'ImportNamespaceSpecifier'))
      ? String(statement.source.value)
      : [],
  )
  return { requests, namespaces, starExports, ownExports, imports, exportedVariables }
}

/** Whether a subclass declares a field that it never assigns, which resets what the base class assigned. */
export const redeclaresField = (code: string): boolean =>
  [...descendants(parseCode(code))].some((node) => {
    if ((node.type !== 'ClassDeclaration' && node.type !== 'ClassExpression') || !node.superClass) return false
    const text = ({ start, end }: TextRange) => code.slice(start, end)
    return node.body.body.some(
      (member) =>
        member.type === 'PropertyDefinition' && !member.value && !text(node).includes(`this.${text(member.key)} = `),
    )
  })
