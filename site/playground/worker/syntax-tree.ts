/** The syntax tree of TypeScript, and its comparison with that of the JavaScript that it was compiled to. */
import { tsPlugin } from '@sveltejs/acorn-typescript'
import { Parser } from 'acorn'

export interface TypeScriptNode {
  readonly type: string
  readonly start: number
  readonly end: number
  readonly [field: string]: unknown
}

const TypeScriptParser = Parser.extend(tsPlugin())

export const parseTypeScript = (code: string): TypeScriptNode =>
  TypeScriptParser.parse(code, {
    ecmaVersion: 'latest',
    sourceType: 'module',
    locations: true,
  }) as unknown as TypeScriptNode

const isNode = (value: unknown): value is TypeScriptNode =>
  typeof value === 'object' && value !== null && 'type' in value

export const childrenOf = (node: TypeScriptNode): TypeScriptNode[] => Object.values(node).flat().filter(isNode)

export const nodesOf = (node: TypeScriptNode): TypeScriptNode[] => [node, ...childrenOf(node).flatMap(nodesOf)]

/** Whether a statement imports or exports names, and declares nothing. */
export const isModuleList = ({ type, declaration }: TypeScriptNode): boolean =>
  /^(Import|Export\w+)Declaration$/.test(type) && !declaration

/** The nodes that stand for the expression within them. */
export const WRAPPER = /^(TS(As|Satisfies|NonNull|Instantiation)Expression|TSTypeAssertion|ChainExpression)$/
const TYPE_ONLY = /^(TS(Interface|TypeAlias)Declaration|TSDeclare(Function|Method)|TSIndexSignature|EmptyStatement)$/

/** Whether an element of a list has no effect of its own at run time. */
export function isErased(node: unknown): boolean {
  if (!isNode(node)) return false
  const { type, declare, declaration, body } = node
  if (declare || TYPE_ONLY.test(type) || (node.abstract && type !== 'ClassDeclaration')) return true
  if (type === 'TSModuleDeclaration') return isErased(body)
  if (type === 'TSModuleBlock') return (body as unknown[]).every(isErased)
  if (type === 'MethodDefinition') return isErased(node.value)
  // Lists of imports and exports lose the names that are types.
  if (isModuleList(node)) return true
  if (declaration) return isErased(declaration)
  return type === 'Identifier' && node.name === 'this'
}

const IGNORED_FIELDS = new Set(['start', 'end', 'directive', 'attributes'])

/** Returns the first node of `typed` whose meaning `plain` does not have, or undefined if they differ only in types. */
export function findDifference(typed: unknown, plain: unknown, parent: TypeScriptNode): TypeScriptNode | undefined {
  if (isNode(typed) && WRAPPER.test(typed.type)) return findDifference(typed.expression, plain, parent)
  if (isNode(plain) && WRAPPER.test(plain.type)) return findDifference(typed, plain.expression, parent)
  if (Array.isArray(typed) && Array.isArray(plain)) {
    const [left, right] = [typed, plain].map((list) => list.filter((each) => !isErased(each))) as [unknown[], unknown[]]
    return firstOf(left.length > right.length ? left : right, (_, i) => findDifference(left[i], right[i], parent))
  }
  if (!isNode(typed) || !isNode(plain))
    return (typed || false) === (plain || false) ? undefined : isNode(typed) ? typed : parent
  if (typed.type !== plain.type) return typed
  if (plain.type === 'Literal') return typed.raw === plain.raw ? undefined : typed
  if (plain.type === 'TemplateElement') return undefined
  const fields = Object.keys(plain).filter((field) => !IGNORED_FIELDS.has(field))
  return firstOf(fields, (field) => findDifference(typed[field], plain[field], typed))
}

function firstOf<T>(
  items: readonly T[],
  find: (item: T, i: number) => TypeScriptNode | undefined,
): TypeScriptNode | undefined {
  for (const [i, item] of items.entries()) {
    const found = find(item, i)
    if (found !== undefined) return found
  }
  return undefined
}
