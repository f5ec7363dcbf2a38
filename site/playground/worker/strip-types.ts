/**
 * Compiles TypeScript to an ES module. The removal of a type can change the meaning of the code around it, as in
 * `3 - 1 as number / 2`. So the output must have the syntax tree of the source without types, and anything else is refused.
 */
import { type Program, parse } from 'acorn'
import { applyEdits, type DerivedCode, type Edit, insert, parsing, SourceError } from './edits.js'
import { eraseTypes } from './erase-types.js'
import { findDifference, isErased, nodesOf, parseTypeScript, type TypeScriptNode } from './syntax-tree.js'

function refuse(what: string, offset: number): never {
  throw new SourceError(`the playground cannot compile ${what}; the command line can`, offset)
}

/** The constructs that need generated code. */
const UNSUPPORTED: Readonly<Record<string, string>> = {
  Decorator: 'decorators',
  TSExportAssignment: 'export =',
  TSImportEqualsDeclaration: 'import =',
  TSModuleDeclaration: 'a namespace with values',
  TSParameterProperty: 'a parameter property',
}

function literalOf({ value, operator, argument }: TypeScriptNode): unknown {
  const operand = operator === '-' ? (argument as TypeScriptNode | undefined)?.value : undefined
  return typeof operand === 'number' ? -operand : value
}

/** Replaces an enum by the object that TypeScript would build. A second part of it is then a duplicate declaration. */
function enumEdit({ id, members, declare, start, end }: TypeScriptNode): Edit {
  if (declare) refuse('a declared enum', start)
  let value: unknown = -1
  const entries = (members as TypeScriptNode[]).flatMap((member) => {
    const [key, initializer] = [member.id as TypeScriptNode, member.initializer as TypeScriptNode | undefined]
    value = initializer ? literalOf(initializer) : typeof value === 'number' && value + 1
    if (typeof value !== 'number' && typeof value !== 'string')
      refuse('an enum member that is not a literal', member.start)
    const [name, text] = [JSON.stringify(key.name ?? key.value), JSON.stringify(value)]
    return typeof value === 'number' ? [`[${name}]: ${text}`, `[${text}]: ${name}`] : [`[${name}]: ${text}`]
  })
  return { start, end, text: `const ${(id as TypeScriptNode).name} = { ${entries.join(', ')} };`, origin: start }
}

/** Without semicolons, the removal of a type could join the statements around it. */
function separatorsOf({ type, body, consequent }: TypeScriptNode): Edit[] {
  const members: TypeScriptNode[] = type === 'TSInterfaceBody' ? [] : ([body, consequent].find(Array.isArray) ?? [])
  return members.map(({ end }) => insert(end, ';'))
}

function prepare(source: string): DerivedCode {
  const original: DerivedCode = { code: source, toSource: (offset) => offset }
  const nodes = nodesOf(parsing(original, parseTypeScript))
  const unsupported = nodes.find((node) => node.type in UNSUPPORTED && !isErased(node))
  if (unsupported !== undefined) refuse(UNSUPPORTED[unsupported.type]!, unsupported.start)
  const enums = nodes.filter(({ type }) => type === 'TSEnumDeclaration')
  return applyEdits(original, [...enums.map(enumEdit), ...nodes.flatMap(separatorsOf)])
}

/** Throws `SourceError`. */
export function stripTypes(source: string): DerivedCode & { readonly program: Program } {
  const typed = prepare(source)
  const tree = parsing(typed, parseTypeScript)
  const plain = { ...typed, code: eraseTypes(typed.code, tree) }
  const program = parsing(plain, (code) => parse(code, { ecmaVersion: 'latest', sourceType: 'module' }))
  const different = findDifference(tree, program, tree)
  if (different !== undefined) refuse('this faithfully (try parentheses, or one line)', typed.toSource(different.start))
  return { ...plain, program }
}
