/**
 * Finds the calls of esbuild's `keepNames` helper that give a function the name that it has anyway. Inside a handler, each is a
 * call of V8's runtime for every closure that is made.
 */
import type { AnyNode, CallExpression } from 'acorn'

type Range = Pick<AnyNode, 'start' | 'end'>

/** If the file has a `__name` of its own, esbuild renames one of the two. */
const HELPER = /^var __name = \(target, value\) => __defProp\d*\(target, "name", /m

/** Returns the ranges of `code` that can be left out, among these nodes of its tree. */
export function findRedundantNames(code: string, nodes: readonly AnyNode[]): Range[] {
  if (!HELPER.test(code)) return []
  return nodes.flatMap((node): Range[] => {
    switch (node.type) {
      case 'VariableDeclarator':
        return rangesAroundFunction(node.init, node.id)
      case 'Property':
        return node.computed ? [] : rangesAroundFunction(node.value, node.key)
      case 'ExpressionStatement': {
        const call = node.expression
        return isNaming(call) && gives(call, call.arguments[0]!) ? [{ start: call.start, end: call.end }] : []
      }
      default:
        return []
    }
  })
}

const isNaming = (node: AnyNode | null | undefined): node is CallExpression =>
  node?.type === 'CallExpression' && node.callee.type === 'Identifier' && node.callee.name === '__name'

/** Whether the name that the call gives is that of the identifier. */
const gives = ({ arguments: [, name] }: CallExpression, identifier: AnyNode): boolean =>
  identifier.type === 'Identifier' && name?.type === 'Literal' && name.value === identifier.name

/** An arrow function takes its name from the variable or key that it initialises. */
function rangesAroundFunction(call: AnyNode | null | undefined, owner: AnyNode): Range[] {
  if (!isNaming(call) || !gives(call, owner)) return []
  const named = call.arguments[0]!
  if (named.type !== 'ArrowFunctionExpression') return []
  return [
    { start: call.start, end: named.start },
    { start: named.end, end: call.end },
  ]
}
