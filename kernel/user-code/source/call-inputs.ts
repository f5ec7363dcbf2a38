/** Finds the inputs of a call on which an expression depends: the parameters of the functions around it, their members, and choices. */
import { bindingOf, initialValueOf, isAssignee, isReference, referencesTo } from './bindings.js'
import { closest, isFunction, isIteration, keyName, nodesWithin, type SyntaxNode } from './tree.js'

export interface CallInput {
  /** A parameter, or a call of `choose`. */
  readonly parameter: SyntaxNode
  /** The members that are read of it, such as `id` for `message.id`. */
  readonly path: readonly string[]
}

/** Whether one of `keys` is the input, or contains it. */
export const isAmong = ({ parameter, path }: CallInput, keys: readonly CallInput[]): boolean =>
  keys.some((key) => key.parameter === parameter && key.path.every((member, i) => member === path[i]))

/** Follows local variables. `seen` has those that are being followed. */
export function inputsOf(expression: SyntaxNode, seen: ReadonlySet<SyntaxNode> = new Set()): CallInput[] {
  const nodes = nodesWithin(expression)
  return nodes.filter(isReference).flatMap((use) => {
    if (use.role === 'CallExpression.callee' && use.name === 'choose') return [{ parameter: use.parent, path: [] }]
    const binding = bindingOf(use)
    if (binding === undefined || seen.has(binding) || nodes.includes(binding)) return []
    return isFunction(closest(binding.parent, isFunction))
      ? inputsOfLocal(binding, membersReadOf(use), new Set([...seen, binding]))
      : []
  })
}

function inputsOfLocal(pattern: SyntaxNode, path: readonly string[], seen: ReadonlySet<SyntaxNode>): CallInput[] {
  const { role, parent } = pattern
  if (role === 'Property.value') return inputsOfLocal(parent.parent, [keyName(parent) ?? '', ...path], seen)
  if (/^(ArrayPattern|RestElement|AssignmentPattern)\./.test(role)) return inputsOfLocal(parent, [], seen)
  if (role.endsWith('.params'))
    return isIteration(parent.parent) ? inputsOf(parent.parent.callee!.object!, seen) : [{ parameter: pattern, path }]
  const loop = parent.parent.parent
  const first = /^For(In|Of)Statement$/.test(loop.type) ? loop.right : initialValueOf(pattern)
  const assigned = referencesTo(pattern).flatMap((use) => (isAssignee(use) && use.parent.right) || [])
  // An alias of an input, as in `const { id } = message`, depends only on the members that are read of it.
  const members = first !== undefined && /^(Identifier|MemberExpression)$/.test(first.type) ? path : []
  return [
    ...(first === undefined ? [] : inputsOf(first, seen)).map((input) => ({
      ...input,
      path: [...input.path, ...members],
    })),
    ...assigned.flatMap((value) => inputsOf(value, seen)),
  ]
}

/** The members that are read in a chain such as `message.order.id`, up to a method or a computed key. */
function membersReadOf({ role, parent }: SyntaxNode): string[] {
  const key =
    role === 'MemberExpression.object' && parent.role !== 'CallExpression.callee' ? keyName(parent) : undefined
  return key === undefined ? [] : [key, ...membersReadOf(parent)]
}
