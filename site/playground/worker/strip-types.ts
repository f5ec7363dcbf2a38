/**
 * Compiles TypeScript to an ES module with Sucrase. Sucrase assumes a valid program, and silently changes the meaning of a few
 * constructs, so a full parser first finds mistakes and those constructs.
 */
import { decode } from '@jridgewell/sourcemap-codec'
import { tsPlugin } from '@sveltejs/acorn-typescript'
import { Parser } from 'acorn'
import { transform } from 'sucrase'
import { applyEdits, type DerivedCode, type Edit, insert, lineStartsOf, parsing, SourceError } from './edits.js'

interface TypeScriptNode {
  readonly type: string
  readonly start: number
  readonly end: number
  readonly declare?: boolean
  readonly id?: { readonly name?: string }
  readonly declaration?: TypeScriptNode | null
  readonly body?: TypeScriptNode | readonly TypeScriptNode[]
  readonly consequent?: TypeScriptNode | readonly TypeScriptNode[]
}

const TypeScriptParser = Parser.extend(tsPlugin())

function nodesOf(value: unknown): TypeScriptNode[] {
  if (typeof value !== 'object' || value === null) return []
  const below = Object.entries(value).flatMap(([key, child]) => (key === 'loc' ? [] : nodesOf(child)))
  return 'type' in value ? [value as TypeScriptNode, ...below] : below
}

/** The statements or class members that a node lists. */
const membersOf = ({ body, consequent }: TypeScriptNode): readonly TypeScriptNode[] =>
  [body, consequent].find(Array.isArray) ?? []

function hasValues(node: TypeScriptNode): boolean {
  if (node.declare || /^TS(Interface|TypeAlias)Declaration$/.test(node.type)) return false
  if (node.type === 'TSModuleDeclaration') return hasValues(node.body as TypeScriptNode)
  if (node.type === 'TSModuleBlock') return membersOf(node).some(hasValues)
  return node.declaration ? hasValues(node.declaration) : true
}

function expectSupported(node: TypeScriptNode): void {
  const refuse = (what: string, { start }: TypeScriptNode): never => {
    throw new SourceError(`the playground cannot compile ${what}; the command line can`, start)
  }
  if (node.type === 'Decorator') refuse('decorators', node)
  if (node.type === 'TSModuleDeclaration' && hasValues(node)) refuse('a namespace with values', node)
  const enums = membersOf(node)
    .map((member) => member.declaration ?? member)
    .filter(({ type }) => type === 'TSEnumDeclaration')
  const repeated = enums.find(({ id }, i) => enums.findIndex((other) => other.id!.name === id!.name) < i)
  if (repeated !== undefined) refuse('an enum that is declared in parts', repeated)
}

/** Without semicolons, the removal of a type could join the statements around it. */
const separatorsOf = (node: TypeScriptNode): Edit[] => membersOf(node).map(({ end }) => insert(end, ';'))

/** Throws `SourceError`. */
export function stripTypes(source: string): DerivedCode {
  const original: DerivedCode = { code: source, toSource: (offset) => offset }
  const options = { ecmaVersion: 'latest', sourceType: 'module', locations: true } as const
  const nodes = nodesOf(parsing(original, (code) => TypeScriptParser.parse(code, options)))
  for (const node of nodes) expectSupported(node)
  const lists = nodes.filter(({ type }) => type !== 'TSInterfaceBody')
  const separated = applyEdits(original, lists.flatMap(separatorsOf))
  const { code, sourceMap } = parsing(separated, (text) =>
    transform(text, {
      transforms: ['typescript'],
      disableESTransforms: true,
      filePath: 'model.ts',
      sourceMapOptions: { compiledFilename: 'model.js' },
    }),
  )
  const [lines, before, after] = [decode(sourceMap!.mappings), lineStartsOf(separated.code), lineStartsOf(code)]
  const toSource = (offset: number): number => {
    const line = after.findLastIndex((start) => start <= offset)
    const [, , sourceLine = line, column = 0] = lines[line]?.findLast(([start]) => after[line]! + start <= offset) ?? []
    return separated.toSource((before[sourceLine] ?? separated.code.length) + column)
  }
  return { code, toSource }
}
