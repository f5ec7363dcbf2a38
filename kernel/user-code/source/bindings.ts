/** Resolves the names in a syntax tree to their declarations. */
import { closest, isFunction, nodesWithin, type SyntaxNode } from './tree.js'

const IN_PATTERN = /^(ObjectPattern\.|ArrayPattern\.|Property\.value|RestElement\.|AssignmentPattern\.left)/
const DECLARED = /^((VariableDeclarator|(Function|Class|TSEnum)Declaration)\.id|Import\w*Specifier\.local)$/
const BLOCK = /^(BlockStatement|For\w*Statement|SwitchStatement|StaticBlock|TSModuleBlock)$/
const WRITTEN = /^(AssignmentExpression\.left|UpdateExpression\.argument|For(In|Of)Statement\.left)$/

const patternAround = (node: SyntaxNode): SyntaxNode => closest(node, ({ role }) => !IN_PATTERN.test(role))

/** Returns the node in which a name is visible, if `name` declares it. */
export function scopeDeclaredBy(name: SyntaxNode): SyntaxNode | undefined {
  const { role, parent } = patternAround(name)
  if (/\.params?$|^FunctionExpression\.id$/.test(role)) return parent
  if (!DECLARED.test(role)) return undefined
  return closest(parent.parent, parent.parent.kind === 'var' ? isFunction : ({ type }) => BLOCK.test(type))
}

/** Lists the uses of a name within `scope`, and its declarations. */
export const occurrencesOf = (name: string | undefined, scope: SyntaxNode): SyntaxNode[] =>
  nodesWithin(scope).filter(
    (node) =>
      name !== undefined && node.name === name && (node.parent.computed || !/\.(key|property)$/.test(node.role)),
  )

export const isReference = ({ type, role, parent }: SyntaxNode): boolean =>
  type === 'Identifier' && (parent.computed === true || !/\.(key|property)$/.test(role))

const declarations = new WeakMap<SyntaxNode, ReadonlyMap<string | undefined, SyntaxNode>>()

/** Returns the identifier that declares `use`. Returns undefined for a global, and for anything but an identifier. */
export function bindingOf(use: SyntaxNode | undefined, scope = use?.parent): SyntaxNode | undefined {
  if (use?.type !== 'Identifier' || scope === undefined) return undefined
  const declared = declarations.getOrInsertComputed(scope, () => {
    const names = nodesWithin(scope).filter((node) => node.type === 'Identifier' && scopeDeclaredBy(node) === scope)
    return new Map(names.map((node) => [node.name, node]))
  })
  return declared.get(use.name) ?? (scope.parent === scope ? undefined : bindingOf(use, scope.parent))
}

export const referencesTo = (binding: SyntaxNode): SyntaxNode[] =>
  occurrencesOf(binding.name, scopeDeclaredBy(binding) ?? binding).filter(
    (use) => use.start !== binding.start && bindingOf(use) === binding,
  )

export const isAssignee = (node: SyntaxNode): boolean => WRITTEN.test(patternAround(node).role)

/** Returns the first value of a variable that is declared by itself, as in `const name = value`. */
export const initialValueOf = (binding: SyntaxNode | undefined): SyntaxNode | undefined =>
  binding?.role === 'VariableDeclarator.id' ? (binding.parent.init ?? undefined) : undefined
