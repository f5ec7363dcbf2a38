/**
 * Makes stack traces locate the reads of fields in any browser. Firefox reports a read at the preceding call or at the start
 * of the statement, so `a.b` becomes `a[$key("b")]`, whose call is mapped back to `b`.
 */
import type { AnyNode, MemberExpression, ObjectPattern, Program } from 'acorn'
import { full } from 'acorn-walk'
import { type Edit, insert } from './edits.js'

/** The declaration that the rewritten code needs. */
export const KEY_FUNCTION = 'function $key(key) { return key }'

const keyOf = (name: string): string => `[$key(${JSON.stringify(name)})]`

function memberEdits({ property, computed, optional }: MemberExpression, code: string): Edit[] {
  const { start, end } = property
  if (computed) {
    const bracket = code.lastIndexOf('[', start - 1)
    return [insert(start, '$key((', bracket), insert(end, '))', bracket)]
  }
  if (property.type !== 'Identifier') return []
  const dot = code.lastIndexOf('.', start)
  const key = { start, end, text: keyOf(property.name), origin: start }
  return optional ? [key] : [{ start: dot, end: dot + 1, text: '', origin: start }, key]
}

const patternEdits = ({ properties }: ObjectPattern): Edit[] =>
  properties.flatMap((property) => {
    if (property.type !== 'Property' || property.computed || property.key.type !== 'Identifier') return []
    const { start, end, name } = property.key
    return property.shorthand
      ? insert(start, `${keyOf(name)}: `, start)
      : { start, end, text: keyOf(name), origin: start }
  })

/** The origin of each edit is the offset at which V8 reports the original code. */
export function readPositionEdits(program: Program, code: string): Edit[] {
  const nodes: AnyNode[] = []
  full(program, (node) => nodes.push(node as AnyNode))
  // The call of a method has the position of its name, and the guards look for such calls in a handler's text.
  const callees = new Set(nodes.map((node) => node.type === 'CallExpression' && !node.optional && node.callee))
  return nodes.flatMap((node) => {
    if (node.type === 'MemberExpression') return callees.has(node) ? [] : memberEdits(node, code)
    if (node.type === 'ObjectPattern') return patternEdits(node)
    if (node.type !== 'CallExpression' || node.callee.type !== 'Identifier') return []
    // Firefox reports the call of a function at its parenthesis.
    const start = code.indexOf('(', node.callee.end)
    return { start, end: start + 1, text: '(', origin: node.callee.start }
  })
}
