/**
 * Tells which processes a call such as `at.get(id)` or `at.of(relay)` reads. The answer can make a model an error, so there is one
 * only if the source leaves no doubt. The parameter of a helper has none, since the helper may serve several kinds of process.
 */
import { bindingOf, initialValueOf, isAssignee, referencesTo } from './bindings.js'
import { calleeNameOf, isIteration, keyName, type SyntaxNode, stringOf } from './tree.js'

/** A process by its id, or all those of the sequence that has these labels. */
export type NamedProcess = { readonly id: unknown } | { readonly labels: readonly string[] }

/** Returns `undefined` if the call may read any process. */
export function processesReadBy(call: SyntaxNode): NamedProcess[] | undefined {
  const [first] = call.arguments!
  if (calleeNameOf(call) !== 'of') return namedById(first)
  const sequence = constantOf(first)
  return calleeNameOf(sequence) === 'sequence' ? allKnown([namedByDefinition(sequence!.arguments![0])]) : undefined
}

const allKnown = <T>(lists: readonly (T[] | undefined)[]): T[] | undefined =>
  lists.length > 0 && lists.every((list) => list !== undefined) ? lists.flat() : undefined

/** Follows a name that is never assigned again to its value. */
function constantOf(node: SyntaxNode | undefined): SyntaxNode | undefined {
  const binding = bindingOf(node)
  return binding === undefined || referencesTo(binding).some(isAssignee) ? node : (initialValueOf(binding) ?? node)
}

/** A string, a number, or a list of them. */
function literalOf(node: SyntaxNode | undefined): unknown {
  if (node?.type !== 'ArrayExpression')
    return stringOf(node) ?? (typeof node?.value === 'number' ? node.value : undefined)
  const parts = node.elements!.map((each) => literalOf(constantOf(each)))
  return parts.includes(undefined) ? undefined : parts
}

function namedById(given: SyntaxNode | undefined): NamedProcess[] | undefined {
  const node = constantOf(given)
  const id = literalOf(node)
  if (id !== undefined) return [{ id }]
  if (node?.type === 'ConditionalExpression')
    return allKnown(([node.consequent, node.alternate] as SyntaxNode[]).map(namedById))
  const binding = bindingOf(node)
  return binding === undefined || referencesTo(binding).some(isAssignee) ? undefined : namedByList(listBehind(binding))
}

/** Returns the list whose elements a name stands for, in `list.some((name) => …)` or `for (const name of list)`. */
function listBehind(binding: SyntaxNode): SyntaxNode | undefined {
  const { parent } = binding
  if (binding.role === 'VariableDeclarator.id')
    return parent.parent.role === 'ForOfStatement.left' ? parent.parent.parent.right : undefined
  const isCallback = parent.role === 'CallExpression.arguments' && isIteration(parent.parent)
  return isCallback && parent.params?.[0] === binding ? parent.parent.callee!.object : undefined
}

function namedByList(given: SyntaxNode | undefined): NamedProcess[] | undefined {
  const binding = bindingOf(given)
  const uses = binding === undefined ? [] : referencesTo(binding)
  const mayGrow = (use: SyntaxNode): boolean =>
    isAssignee(use) || /^(push|unshift|splice)$/.test(keyName(use.parent) ?? '')
  if (uses.some(mayGrow)) return undefined
  const list = constantOf(given)
  const written = list?.type === 'ArrayExpression' ? allKnown(list.elements!.map(namedById)) : undefined
  // The ids of a computed list are not known, but the sequence that takes it as `for` is.
  const definitions = uses.filter(({ role, parent }) => role === 'Property.value' && keyName(parent) === 'for')
  return written ?? allKnown(definitions.map(({ parent }) => namedByDefinition(parent.parent)))
}

function namedByDefinition(definition: SyntaxNode | undefined): NamedProcess[] | undefined {
  const steps = definition?.properties?.find((each) => keyName(each) === 'steps')?.value as SyntaxNode | undefined
  const labels = constantOf(steps)?.properties?.map(keyName)
  return labels?.every((label) => label !== undefined) ? [{ labels }] : undefined
}
