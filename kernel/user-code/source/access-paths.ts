/** Says which data an expression reads, through members, destructuring and local constants. */
import { bindingOf, initialValueOf } from './bindings.js'
import { calleeNameOf, keyName, type SyntaxNode, stringOf } from './tree.js'

/** Names are resolved to this depth, since definitions may be circular. */
const ALIASES_MAX = 4

/**
 * The keys that lead to a value, such as `context`, `config` and `batch` for a `batch` that was destructured from `context.config`.
 * An entry under a computed key has the path of its collection. Empty for a value that is computed.
 */
export function accessPathOf(node: SyntaxNode | undefined, aliases = 0): string[] {
  const within = (owner: SyntaxNode | undefined, key: string | undefined): string[] =>
    accessPathOf(owner, aliases).concat(key ?? [])
  if (node?.type === 'MemberExpression') return within(node.object, keyName(node))
  if (node?.operator === '??') return accessPathOf(node.left, aliases)
  if (calleeNameOf(node) === 'get') return within(node!.callee!.object, stringOf(node!.arguments![0]))
  if (node?.type !== 'Identifier') return []
  const binding = aliases < ALIASES_MAX ? bindingOf(node) : undefined
  const path = binding === undefined ? [] : pathOfPattern(binding, aliases + 1)
  return path.length > 0 ? path : [node.name!]
}

function pathOfPattern(pattern: SyntaxNode, aliases: number): string[] {
  const { role, parent } = pattern
  if (role === 'Property.value') return pathOfPattern(parent.parent, aliases).concat(keyName(parent) ?? [])
  if (role === 'AssignmentPattern.left') return pathOfPattern(parent, aliases)
  return accessPathOf(initialValueOf(pattern), aliases)
}

export const isSum = ({ type, operator }: SyntaxNode): boolean =>
  type === 'BinaryExpression' && (operator === '+' || operator === '-')

/** The operands that an expression adds or subtracts. A local constant is listed both as its name and as its own terms. */
export function termsOf(node: SyntaxNode, aliases = 0): SyntaxNode[] {
  if (isSum(node)) return [node.left!, node.right!].flatMap((side) => termsOf(side, aliases))
  const value = aliases < ALIASES_MAX ? initialValueOf(bindingOf(node)) : undefined
  return value === undefined ? [node] : [node, ...termsOf(value, aliases + 1)]
}
