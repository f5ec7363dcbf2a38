/** Checks of a property's source: its predicates, and the functions that they use. */
import type { SourceLocation } from '../../base/errors.js'
import { bindingOf, initialValueOf, isAssignee, isReference, scopeDeclaredBy } from './bindings.js'
import { CallChain, type CallSite } from './call-chain.js'
import { declarationOf } from './declaration.js'
import { loadSource, type SourceFile } from './file.js'
import { matchesWithImports } from './imports.js'
import { isChanged, isNativeCollection, UPSERT } from './lint.js'
import {
  calleeNameOf,
  closest,
  contains,
  discardedLoopAround,
  ITERATION,
  isDiscarded,
  isFunction,
  isIteration,
  keyName,
  nodesWithin,
  type SyntaxNode,
  stringOf,
} from './tree.js'

interface Named {
  readonly name: string
}

/** A property has up to two predicates. Its name and options decide no answer, and are left out. */
export const predicatesOf = (chain: CallChain): SyntaxNode[] =>
  [1, 2].flatMap((index) => chain.argumentAt(index)).filter(({ type }) => type !== 'ObjectExpression')

function codeOf(
  { name }: Named,
  site: CallSite | undefined,
  isDeep = false,
): { chain: CallChain; nodes: SyntaxNode[] } {
  const chain = new CallChain(site, name, isDeep)
  return { chain, nodes: chain.codeFrom(predicatesOf(chain)) }
}

export interface OuterVariable {
  readonly name: string
  readonly location: SourceLocation
  /** Whether only a helper changes it, with `set` or `getOrInsert`, as one does that memoises its results. */
  readonly mayBeCache: boolean
}

/** Finds the variables that outlive a call of the property, and that it both changes and reads. */
export function findPropertyVariables(
  property: Named,
  site: CallSite | undefined = declarationOf(property),
): OuterVariable[] {
  const { chain, nodes } = codeOf(property, site)
  const uses = nodes.filter((node) => isReference(node) && isFunction(closest(node, isFunction)))
  const variables = new Set(uses.flatMap((use) => (isChanged(use, true) && bindingOf(use)) || []))
  return [...variables].flatMap((variable) => {
    const scope = scopeDeclaredBy(variable)
    if (variable.role !== 'VariableDeclarator.id' || scope === undefined || !contains(scope, chain.call!)) return []
    const own = uses.filter((use) => use.name === variable.name && bindingOf(use) === variable)
    const changes = own.filter((use) => isChanged(use, isNativeCollection(initialValueOf(variable))))
    const isOnlyWritten = (use: SyntaxNode): boolean =>
      changes.includes(use) && isDiscarded(closest(use, ({ role }) => role !== 'MemberExpression.object').parent)
    if (changes.length === 0 || own.every(isOnlyWritten)) return []
    const isStore = (method = ''): boolean => method === 'set' || UPSERT.test(method)
    const mayBeCache = changes.every((use) => isStore(keyName(use.parent)) && !contains(chain.call!, use))
    return { name: variable.name!, location: chain.locate(variable), mayBeCache }
  })
}

interface Slip {
  readonly problem: string
  readonly advice: string
}

export type LocatedSlip = Slip & { readonly location: SourceLocation }

/** Finds the tests whose outcome is fixed, or cannot reach the property's answer. */
export function findConstantTests(
  property: Named,
  site: CallSite | undefined = declarationOf(property),
): LocatedSlip[] {
  const { chain, nodes } = codeOf(property, site)
  const textOf = (node: SyntaxNode): string => chain.textOf(node)
  const slips = nodes.flatMap((node) => {
    const slip = findLostReturn(node) ?? findUnusedTest(node) ?? findFixedComparison(node, textOf)
    return slip === undefined ? [] : { ...slip, location: chain.locate(node) }
  })
  return [...slips, ...usedPromises.getOrInsertComputed(property, () => findUsedPromises(property, site))]
}

/** Following imports is too slow to repeat for every configuration. */
const usedPromises = new WeakMap<Named, LocatedSlip[]>()

const mentions = new WeakMap<SourceFile, boolean>()

const mentionsPromises = ({ file }: SourceLocation): boolean =>
  mentions.getOrInsertComputed(loadSource(file), () =>
    matchesWithImports(file, /\b(async|fromAsync|Promise)\b|\.then\b/),
  )

/** A predicate cannot wait for a promise, so any use of one is a slip. Starting something and dropping its promise is none. */
function findUsedPromises(property: Named, site: CallSite | undefined): LocatedSlip[] {
  if (![site?.location ?? [], site?.callers ?? []].flat().some(mentionsPromises)) return []
  const { chain, nodes } = codeOf(property, site, true)
  const isAsync = (node: SyntaxNode): boolean =>
    chain.definitionsOf(node).some((value) => [value, ...(value.arguments ?? [])].some((each) => each.async === true))
  return nodes.flatMap((call) => {
    const { callee, parent } = call
    if (callee === undefined || isDiscarded(call) || parent.operator === 'void') return []
    const host = closest(call, isFunction)
    if (!isFunction(host) || host.async === true || /^(then|catch|finally)$/.test(keyName(parent) ?? '')) return []
    const isBuiltIn = (callee.object ?? callee).name === 'Promise' || /^(then|fromAsync)$/.test(calleeNameOf(call))
    const makesPromise = isBuiltIn || isAsync(callee) || (isIteration(call) && call.arguments!.some(isAsync))
    if (!makesPromise) return []
    const problem = `${calleeNameOf(call)}(…) makes a promise, which counts as true, and which a property cannot await`
    return { problem, advice: 'remove async, and return the value itself', location: chain.locate(call) }
  })
}

const COMPARISON = /^([!=]==?|[<>]=?)$/
const TEST = /^(has|includes|equals|is|isEmpty|isSubsetOf|isSupersetOf|isDisjointFrom)$/
/** Methods that change nothing by themselves. */
const QUERY =
  /^(get|getIn|has|includes|equals|is|isEmpty|isSubset|isSubsetOf|isSupersetOf|isDisjointFrom|count|first|last|keys|values|entries|valueSeq|keySeq|stateOf|isUp)$/

const isComparison = (node: SyntaxNode): boolean => node.type === 'BinaryExpression' && COMPARISON.test(node.operator!)

const mayAssert = (node: SyntaxNode): boolean =>
  node.type === 'ThrowStatement' || /^(assert|expect)/.test(node.name ?? '')

/** A call of anything unknown may have an effect. */
const mayHaveEffect = (code: SyntaxNode): boolean =>
  nodesWithin(code).some((node) => {
    if (node.callee === undefined) return isAssignee(node) || mayAssert(node) || node.operator === 'delete'
    const name = calleeNameOf(node)
    return !QUERY.test(name) && !(ITERATION.test(name) && node.arguments!.every(isFunction))
  })

/**
 * `return false` also ends Immutable's `forEach` early. So it is a slip only if the loop can have no other outcome: it has no
 * effect, or a constant is returned right after it.
 */
function findLostReturn(node: SyntaxNode): Slip | undefined {
  const inner = node.role === 'ReturnStatement.argument' ? discardedLoopAround(node.parent) : undefined
  if (inner === undefined || node.name === 'undefined') return undefined
  let loop = inner
  for (let outer = discardedLoopAround(loop); outer !== undefined; outer = discardedLoopAround(loop)) loop = outer
  const host = closest(loop, isFunction)
  const rest = nodesWithin(host).filter(({ start, type }) => start >= loop.end && type.endsWith('Statement'))
  const result = rest.length === 1 && rest[0]!.type === 'ReturnStatement' ? rest[0]!.childNodes[0]?.value : undefined
  if (result !== undefined && node.value === result) return undefined
  // The next turn of a loop around it may read what it assigns, and a function that it calls for its result may throw.
  const isRepeated = closest(loop, (each) => each === host || /^(For|While|DoWhile)/.test(each.type)) !== host
  const hasOtherOutcome = nodesWithin(loop).some((each) => mayAssert(each) || (isRepeated && isAssignee(each)))
  const isOverruled = typeof result === 'boolean' && !hasOtherOutcome && !mayHaveEffect(node)
  if (!isOverruled && inner.arguments!.some(mayHaveEffect)) return undefined
  return {
    problem: `a return inside .${calleeNameOf(inner)}(…) leaves only the callback, so its value is lost`,
    advice: 'return the result of .every(…) or .some(…), or use a for…of loop',
  }
}

function findUnusedTest(node: SyntaxNode): Slip | undefined {
  const isQuantifier = /^(every|some)$/.test(calleeNameOf(node)) && node.arguments![0]?.expression === true
  const isTest = isComparison(node) || isQuantifier || TEST.test(calleeNameOf(node))
  if (!isTest || !isDiscarded(node) || mayHaveEffect(node)) return undefined
  return { problem: 'the result of a test is not used', advice: 'return it, with .every(…) in place of .forEach(…)' }
}

function findFixedComparison(node: SyntaxNode, textOf: (node: SyntaxNode) => string): Slip | undefined {
  const { left, right, operator } = node
  if (left === undefined || right === undefined) return undefined
  if (isComparison(node) && left.object !== undefined && textOf(left) === textOf(right) && !mayHaveEffect(node))
    return { problem: `${textOf(left)} is compared with itself`, advice: 'one side should read another value' }
  if (node.type !== 'LogicalExpression' || !isComparison(left) || stringOf(left.right) === undefined) return undefined
  const subject = textOf(left.left!)
  if (operator === '||' && stringOf(right))
    return { problem: `${textOf(node)} is never false`, advice: `compare ${subject} with each value` }
  const other = isComparison(right) && textOf(right.left!) === subject ? stringOf(right.right) : undefined
  if (other === undefined || other === stringOf(left.right) || left.operator !== right.operator) return undefined
  if (mayHaveEffect(node)) return undefined
  if (operator === '||' && left.operator!.startsWith('!'))
    return { problem: `${textOf(node)} is always true`, advice: 'use && in place of ||' }
  if (operator === '&&' && left.operator!.startsWith('='))
    return { problem: `${textOf(node)} is always false`, advice: 'use || in place of &&' }
  return undefined
}
