/** The numbers that some code mentions, and so may compare a time with. */
import { isSum } from './access-paths.js'
import { ConstantValues } from './constant-values.js'
import { isFunction, returnedBy, type SyntaxNode } from './tree.js'
import type { UsedCode } from './used-code.js'

/** Names and calls are followed to this depth, since definitions may be circular. */
const DEFINITIONS_MAX = 4
/** A term may have several definitions, whose combinations multiply. */
const OFFSETS_MAX = 16

const isComparison = ({ type, operator = '' }: SyntaxNode): boolean =>
  type === 'BinaryExpression' && /^([<>]=?|[!=]==?)$/.test(operator)

/** The constants, and then the offset of each sum and comparison: that of `time + SKEW < since + TTL` is `SKEW - TTL`. */
export function constantsIn({ chain, nodes }: UsedCode): number[] {
  const values = new ConstantValues(chain)
  const sourcesOf = (node: SyntaxNode): SyntaxNode[] => {
    if (node.type === 'ConditionalExpression') return node.childNodes.slice(1)
    if (node.type === 'CallExpression') return chain.definitionsOf(node.callee!).filter(isFunction).flatMap(returnedBy)
    return chain.definitionsOf(node).filter((each) => each !== node)
  }
  const offsetsOf = (node: SyntaxNode, depth: number): number[] => {
    if (Number.isFinite(values.of(node))) return [values.of(node)]
    if (isSum(node) || isComparison(node)) {
      const [left, right] = [offsetsOf(node.left!, depth), offsetsOf(node.right!, depth)]
      const sums = left.flatMap((a) => right.map((b) => (node.operator === '+' ? a + b : a - b)))
      return [...new Set(sums)].slice(0, OFFSETS_MAX)
    }
    const sources = depth < DEFINITIONS_MAX ? sourcesOf(node) : []
    return sources.length === 0 ? [0] : sources.flatMap((source) => offsetsOf(source, depth + 1))
  }
  return [
    ...nodes
      .flatMap((node) => [node, ...chain.definitionsOf(node)].map((each) => values.of(each)))
      .filter(Number.isFinite),
    ...nodes.filter((node) => node.type === 'BinaryExpression').flatMap((node) => offsetsOf(node, 0)),
  ]
}
