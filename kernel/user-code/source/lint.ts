/** Checks of the source for mistakes that leave no trace at run time. They are heuristics, so they only warn. */
import { type ModelWarning, makeWarning } from '../diagnostics.js'
import { bindingOf, initialValueOf, isAssignee, occurrencesOf, scopeDeclaredBy } from './bindings.js'
import type { SourceFile } from './file.js'
import { parseFunction } from './parse.js'
import { calleeNameOf, closest, isDiscarded, isFunction, keyName, type SyntaxNode, stringOf } from './tree.js'

const UPDATE = /^(push|unshift|pop|shift|add|clear|(set|update|merge|mergeDeep|delete|remove)(In)?)$/
export const MUTATION = /^(push|pop|shift|unshift|splice|fill|copyWithin|add|set|getOrInsert(Computed)?|delete|clear)$/
/** These store a value only if its key is missing. Immutable has no methods of these names. */
export const UPSERT = /^getOrInsert(Computed)?$/

export interface StateFields {
  readonly all: ReadonlySet<string | undefined>
  /** Fields that hold an Immutable Record or collection. */
  readonly immutable: ReadonlySet<string | undefined>
}

/** Finds statements that discard a transition, or an updated copy of a state or of one of its collections. */
export function findDiscardedResults(source: SourceFile, fields: StateFields): ModelWarning[] {
  return source.nodes.flatMap((call) => {
    const advice = call.type === 'CallExpression' && isDiscarded(call) && adviseOnDiscarded(call, fields)
    if (!advice) return []
    const callee = source.text!.slice(call.callee!.start, call.callee!.end).replace(/\s+/g, '')
    return makeWarning('dropped-update', `the result of ${callee}(…) is discarded; ${advice}`, source.locate(call))
  })
}

function adviseOnDiscarded(call: SyntaxNode, fields: StateFields): string | false {
  const [name, receiver, first] = [calleeNameOf(call), call.callee!.object, call.arguments![0]]
  if (receiver === undefined) return /^(next|choose)$/.test(name) && first !== undefined && 'is a return missing?'
  const field = stringOf(first?.elements?.[0] ?? first) ?? keyName(first?.properties?.[0])
  const isState = receiver.object ? fields.immutable.has(keyName(receiver)) : fields.all.has(field)
  return UPDATE.test(name) && isState && !mayBeMutable(receiver) && 'Immutable values return an updated copy'
}

/** Whether a chain of members starts at a plain object, a native collection, a mutable draft or anything but a variable. */
function mayBeMutable(node: SyntaxNode): boolean {
  if (node.type !== 'Identifier') return node.object === undefined || mayBeMutable(node.object)
  const binding = bindingOf(node)
  const value = initialValueOf(binding)
  if (value === undefined) return calleeNameOf(binding?.parent.parent) === 'withMutations'
  return /^(Object|Array|New)Expression$/.test(value.type) || /^(asMutable|toJS|toObject)$/.test(calleeNameOf(value))
}

/**
 * Finds module-level variables that a handler changes. They are not part of any state, and the purity check misses a write
 * that only another handler reads.
 */
export function findSharedState(source: SourceFile, handlers: ReadonlyMap<string, unknown>): ModelWarning[] {
  const changed = source.nodes.filter((node) => node.type === 'Identifier' && isChanged(node, true))
  const variables = changed.flatMap((use) => (isFunction(closest(use, isFunction)) && bindingOf(use)) || [])
  return [...new Set(variables)].flatMap((variable) => {
    const isMutable = isNativeCollection(initialValueOf(variable))
    if (variable.role !== 'VariableDeclarator.id' || scopeDeclaredBy(variable)?.type !== 'Program') return []
    const changes = (handler: SyntaxNode | undefined): boolean =>
      handler !== undefined &&
      occurrencesOf(variable.name, handler).some((use) => isChanged(use, isMutable) && !bindingOf(use))
    const [location] = [...handlers].find(([, handler]) => changes(parseFunction(String(handler)))) ?? []
    if (location === undefined) return []
    const message = `${location} changes the module-level variable '${variable.name}', which searches neither store nor restore; keep it in a node's state or an observer`
    return makeWarning('shared-state', message, source.locate(variable))
  })
}

/** Whether a variable or a part of it is assigned, or a method changes it in place. */
export function isChanged(use: SyntaxNode, isMutable: boolean): boolean {
  const chain = closest(use, ({ role }) => role !== 'MemberExpression.object')
  const isCall = chain.object === use && chain.role === 'CallExpression.callee'
  return isAssignee(chain) || (isMutable && isCall && MUTATION.test(keyName(chain) ?? ''))
}

/** A `Map` or `Set` that the file declares or imports is Immutable's. */
export function isNativeCollection(value: SyntaxNode | undefined): boolean {
  if (value?.type !== 'NewExpression') return value?.type === 'ArrayExpression'
  const { object, name = '' } = value.callee!
  return object?.name === 'globalThis' || (/^(Map|Set)$/.test(name) && !bindingOf(value.callee))
}
