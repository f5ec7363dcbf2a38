/** The numbers that some code mentions, such as `TTL` or `30 * DAY`, worked out without running it. */
import type { SyntaxNode } from './tree.js'
import type { UsedCode } from './used-code.js'

const OPERATIONS: Readonly<Record<string, (a: number, b: number) => number>> = {
  '+': (a, b) => a + b,
  '-': (a, b) => a - b,
  '*': (a, b) => a * b,
  '/': (a, b) => a / b,
  '**': (a, b) => a ** b,
}

/** Definitions may be circular. */
const DEPTH_MAX = 12

export function constantsIn({ chain, nodes }: UsedCode): number[] {
  const evaluate = (node: SyntaxNode, depth: number): number => {
    if (typeof node.value === 'number') return node.value
    if (depth === DEPTH_MAX) return Number.NaN
    const operation = node.type === 'BinaryExpression' ? OPERATIONS[node.operator!] : undefined
    if (operation !== undefined) return operation(evaluate(node.left!, depth + 1), evaluate(node.right!, depth + 1))
    const isName = node.type === 'Identifier' || node.type === 'MemberExpression'
    const definition = isName ? chain.definitionsOf(node).find((each) => each !== node) : undefined
    return definition === undefined ? Number.NaN : evaluate(definition, depth + 1)
  }
  return nodes.map((node) => evaluate(node, 0)).filter(Number.isFinite)
}
