/** Instruments a bundle so that it reports every value on which its control flow can depend. */
import { type AnyNode, parse } from 'acorn'
import { forEachChild } from '../../../runner/compiler/index.js'
import { CAUGHT_GLOBAL } from '../guest/environment/boundary.js'

/** Declares the observer for all scripts of a context. A `for…of` loop reports its position, which no variable holds. */
export const OBSERVER_DECLARATION = `let __observe
  const __positions = function* (items) { let i = 0; for (const item of items) { __observe(i++); yield item } }
  const __asyncPositions = (items) => {
    const key = items[Symbol.asyncIterator] == null ? Symbol.iterator : Symbol.asyncIterator
    const inner = items[key]()
    let i = 0
    return { [key]: () => ({ next: () => (__observe(i++), inner.next()), return: inner.return?.bind(inner) }) }
  }
  ;(observe) => { __observe = observe }`

/** For each type of node, the children whose values it reads. */
const OPERANDS: Readonly<Record<string, readonly string[]>> = {
  AwaitExpression: ['argument'],
  BinaryExpression: ['left', 'right'],
  CallExpression: ['arguments'],
  ConditionalExpression: ['test'],
  DoWhileStatement: ['test'],
  ForStatement: ['test'],
  IfStatement: ['test'],
  LogicalExpression: ['left', 'right'],
  MemberExpression: ['object', 'property'],
  NewExpression: ['arguments'],
  SpreadElement: ['argument'],
  SwitchCase: ['test'],
  SwitchStatement: ['discriminant'],
  UnaryExpression: ['argument'],
  WhileStatement: ['test'],
}
/** Observed where they are created, so that their age is known. */
const CREATIONS = /^(Array|New|Object)Expression$/
const NOT_VALUES = /^(Literal|PrivateIdentifier|SpreadElement|Super)$/

function isOperand(node: AnyNode, parent: AnyNode, key: string): boolean {
  if (NOT_VALUES.test(node.type) || !OPERANDS[parent.type]?.includes(key)) return false
  if (parent.type === 'UnaryExpression') return parent.operator !== 'typeof' && parent.operator !== 'delete'
  return parent.type !== 'MemberExpression' || key === 'object' || parent.computed
}

/** `code` already has its countdowns and reports of caught errors, which are not observed. Line numbers do not change. */
export function observeValues(code: string): string {
  const insertions: [offset: number, text: string][] = []

  /** `linkOf` is set if `node` is a leading part, such as `a?.b`, of an optional chain or of the class in a `new`. */
  function visit(node: AnyNode, parent: AnyNode, key: string, linkOf?: 'chain' | 'new'): void {
    if (node.type === 'LogicalExpression' && code.startsWith('--__countdown', node.start)) return
    if (node.type === 'CallExpression' && code.startsWith(`${CAUGHT_GLOBAL}(`, node.start)) return
    // A call around a link of `a?.b.c` would end the short circuit, and one in `new a.B()` would become the class.
    const isLink = linkOf === 'new' || (linkOf === 'chain' && /^(Call|Member)Expression$/.test(node.type))
    const isObserved = !isLink && (CREATIONS.test(node.type) || isOperand(node, parent, key))
    const isIterated = parent.type === 'ForOfStatement' && key === 'right'
    const positions = 'await' in parent && parent.await ? '__asyncPositions' : '__positions'
    const wrapper = isIterated ? positions : isObserved ? '__observe' : undefined
    if (wrapper !== undefined) insertions.push([node.start, ` ${wrapper}((`])
    const childLinkOf = (childKey: string) => {
      if (node.type === 'ChainExpression') return 'chain'
      if (node.type === 'NewExpression' && childKey === 'callee') return 'new'
      return childKey === 'callee' || childKey === 'object' ? linkOf : undefined
    }
    forEachChild(node, (child, childKey) => visit(child, node, childKey, childLinkOf(childKey)))
    if (wrapper !== undefined) insertions.push([node.end, '))'])
  }

  const program = parse(code, { ecmaVersion: 'latest', sourceType: 'commonjs', preserveParens: true })
  visit(program, program, '')
  insertions.sort(([a], [b]) => a - b)
  const pieces = insertions.map(([offset, text], i) => code.slice(insertions[i - 1]?.[0] ?? 0, offset) + text)
  return pieces.join('') + code.slice(insertions.at(-1)?.[0] ?? 0)
}
