/** Tells where the members of a new object or collection come from. A shallow copy shares them with its source. */
import { bindingOf } from './bindings.js'
import type { CallChain } from './call-chain.js'
import { calleeNameOf, keyName, nodesWithin, type SyntaxNode } from './tree.js'

/** A member of `source`. A computed key is `undefined`. */
interface CopiedMember {
  readonly source: SyntaxNode
  readonly key: string | undefined
}

const SAME_ELEMENTS =
  /^(values|from|slice|filter|concat|sort|reverse|toSorted|toReversed|toSpliced|with|toArray|take|drop|union|intersection|difference)$/

const isSpread = ({ type }: SyntaxNode): boolean => type === 'SpreadElement'

/** The expressions that a member was made from, in a literal or by a constructor that keeps its argument. */
export function givenTo(chain: CallChain, container: SyntaxNode, key: string | undefined): SyntaxNode[] {
  const { type, childNodes } = container
  const written = childNodes.filter((each) => !isSpread(each))
  if (type === 'ArrayExpression') {
    const isIndex = /^\d+$/.test(key ?? '') && written.length === container.elements!.length
    return isIndex ? written.slice(Number(key), Number(key) + 1) : written
  }
  if (type === 'ObjectExpression')
    return written.flatMap((each) => (key === undefined || keyName(each) === key ? each.childNodes.slice(-1) : []))
  if (type !== 'NewExpression' || key === undefined) return []
  const nodes = chain.definitionsOf(container.callee!).flatMap((each) => nodesWithin(each))
  const { params = [] } = (nodes.find(({ kind }) => kind === 'constructor')?.value ?? {}) as Partial<SyntaxNode>
  const isKept = (name: SyntaxNode): boolean =>
    nodes.some(
      ({ left, right }) =>
        left?.object?.type === 'ThisExpression' && keyName(left) === key && bindingOf(right) === name,
    )
  return params.flatMap((parameter, i) => {
    const declared = (parameter.parameter as SyntaxNode | undefined) ?? parameter
    const name = declared.left ?? declared
    const isField = declared !== parameter && name.name === key
    return ((isField || isKept(name)) && (container.arguments![i] ?? declared.right)) || []
  })
}

/** The members of other values that the member `key` of a shallow copy may be. */
export function copiedBy(container: SyntaxNode, key: string | undefined): CopiedMember[] {
  const { type, childNodes } = container
  if (type === 'ArrayExpression')
    return childNodes.filter(isSpread).map((spread) => ({ source: spread.childNodes[0]!, key: undefined }))
  if (type === 'ObjectExpression') {
    // A later member or spread may replace what an earlier spread has copied.
    const last = childNodes.findLast((each) => isSpread(each) || key === undefined || (keyName(each) ?? key) === key)
    return last !== undefined && isSpread(last) ? [{ source: last.childNodes[0]!, key }] : []
  }
  const source = SAME_ELEMENTS.test(calleeNameOf(container)) ? operandOf(container) : undefined
  return source === undefined ? [] : [{ source, key: undefined }]
}

/** Whether `container` is an object literal that cannot have the member `key`. */
export const omits = ({ type, childNodes }: SyntaxNode, key: string | undefined): boolean =>
  type === 'ObjectExpression' && childNodes.every((each) => (keyName(each) ?? key) !== key)

/** The collection whose keys and values a call returns in pairs. */
export const pairedBy = (call: SyntaxNode): SyntaxNode | undefined =>
  calleeNameOf(call) === 'entries' ? operandOf(call) : undefined

/** The collection in `rows.values()` or `Object.values(rows)`. A second argument of `Array.from` maps it to another. */
function operandOf({ callee, arguments: given }: SyntaxNode): SyntaxNode | undefined {
  if (!/^(Object|Array|Iterator)$/.test(callee?.object?.name ?? '')) return callee?.object
  return given!.length === 1 ? given![0] : undefined
}
