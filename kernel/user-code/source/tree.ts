/** A syntax tree in ESTree's format, with links upwards and without type assertions, and the questions that guards ask of it. */

type Child = 'callee' | 'id' | 'init' | 'key' | 'left' | 'object' | 'property' | 'right' | 'source' | 'test'
type ChildList = 'arguments' | 'elements' | 'params' | 'properties'

export interface SyntaxNode extends Readonly<Partial<Record<Child, SyntaxNode> & Record<ChildList, SyntaxNode[]>>> {
  readonly type: string
  readonly start: number
  readonly end: number
  readonly name?: string
  readonly operator?: string
  readonly [field: string]: unknown
  /** The program is its own parent. */
  readonly parent: SyntaxNode
  /** The field that holds this node, such as `CallExpression.callee`. */
  readonly role: string
  readonly childNodes: SyntaxNode[]
}

/** These have the value of the expression inside them. */
const WRAPPER = /^(TS(As|Satisfies|NonNull|Instantiation)Expression|TSTypeAssertion|ChainExpression)$/

/** Converts a part of the parser's output in place. */
export function linkTree(value: unknown, parent?: SyntaxNode, role = ''): SyntaxNode {
  const node = value as SyntaxNode & Record<string, unknown>
  if (Array.isArray(value)) return value.map((each) => linkTree(each, parent, role)) as never
  if (typeof node?.type !== 'string') return node
  if (WRAPPER.test(node.type)) {
    linkTree(node.typeAnnotation, parent, 'typeAnnotation')
    return linkTree(node.expression, parent, role)
  }
  const fields = Object.keys(node)
  Object.assign(node, { parent: parent ?? node, role, childNodes: [] })
  parent?.childNodes.push(node)
  for (const field of fields) node[field] = linkTree(node[field], node, `${node.type}.${field}`)
  return node
}

/** Lists a node and all nodes below it, parents first. */
export function nodesWithin(node: SyntaxNode, nodes: SyntaxNode[] = []): SyntaxNode[] {
  nodes.push(node)
  for (const child of node.childNodes) nodesWithin(child, nodes)
  return nodes
}

/** Returns the innermost node that passes the test, from `node` upwards, or else the program. */
export const closest = (node: SyntaxNode, test: (node: SyntaxNode) => boolean): SyntaxNode =>
  test(node) || node.parent === node ? node : closest(node.parent, test)

export const contains = (outer: SyntaxNode, inner: SyntaxNode): boolean =>
  closest(inner, (node) => node === outer) === outer

export const isFunction = ({ type }: SyntaxNode): boolean => /^(Arrow)?Function(Expression|Declaration)$/.test(type)

/** Lists the expressions that a function returns. */
export const returnedBy = (host: SyntaxNode): SyntaxNode[] =>
  host.expression === true
    ? [host.body as SyntaxNode]
    : nodesWithin(host).filter(
        ({ role, parent }) => role === 'ReturnStatement.argument' && closest(parent, isFunction) === host,
      )

/** Returns the value of a string literal, or of a template without placeholders. */
export function stringOf(node: SyntaxNode | undefined): string | undefined {
  if (node?.type === 'TemplateLiteral' && node.childNodes.length === 1) return stringOf(node.childNodes[0])
  const value = node?.type === 'TemplateElement' ? (node.value as { cooked: unknown }).cooked : node?.value
  return typeof value === 'string' ? value : undefined
}

/** Returns the name of a member that is declared, destructured or accessed, provided that it is written out. */
export function keyName(node: SyntaxNode | undefined): string | undefined {
  const key = node?.key ?? node?.property
  return stringOf(key) ?? (node?.computed ? undefined : key?.name)
}

export const calleeNameOf = (node: SyntaxNode | undefined): string => node?.callee?.name ?? keyName(node?.callee) ?? ''

/** Returns what `node` is compared with, if it is an operand of `===`, `!==`, `==` or `!=`. */
export const comparandOf = ({ role, parent }: SyntaxNode): SyntaxNode | undefined =>
  /^[!=]==?$/.test(parent.operator ?? '') ? parent[role.endsWith('.left') ? 'right' : 'left'] : undefined

/** Whether nothing can use the value of an expression. `void` counts as a use, because it shows intent. */
export function isDiscarded({ role, parent }: SyntaxNode): boolean {
  if (/^(LogicalExpression\.right|ConditionalExpression\.(consequent|alternate))$/.test(role))
    return isDiscarded(parent)
  if (role !== 'ArrowFunctionExpression.body') return role === 'ExpressionStatement.expression'
  const method = parent.role === 'CallExpression.arguments' && calleeNameOf(parent.parent)
  return method === 'forEach' || ((method === 'map' || method === 'flatMap') && isDiscarded(parent.parent))
}

export const ITERATION = /^(forEach|map|flatMap|filter|find|every|some)$/

export const isIteration = (call: SyntaxNode): boolean =>
  call.callee?.object !== undefined && ITERATION.test(calleeNameOf(call))

/** Returns the call that iterates with the function around `node`, provided that nothing uses its result. */
export function discardedLoopAround(node: SyntaxNode): SyntaxNode | undefined {
  const { role, parent: call } = closest(node, isFunction)
  return role === 'CallExpression.arguments' && isIteration(call) && isDiscarded(call) ? call : undefined
}
