/**
 * Makes stack traces locate the reads of fields in any browser. Firefox reports a read at the preceding call or at the start
 * of the statement, so `a.b` becomes `a[$key("b")]`, whose call is mapped back to `b`. Lines keep their numbers.
 */
import type { AnyNode, MemberExpression, ObjectPattern, Program } from 'acorn'
import { full } from 'acorn-walk'

/** The identity function, which the rewritten code needs in its scope. */
export const KEY_FUNCTION = '$key'

interface Edit {
  readonly start: number
  readonly end: number
  readonly text: string
  /** The offset at which V8 would report the original code. */
  readonly origin: number
}

export interface RewrittenCode {
  readonly code: string
  /** Maps an offset of `code` to one of the original. */
  readonly toOriginal: (offset: number) => number
}

const insert = (at: number, text: string, origin: number): Edit => ({ start: at, end: at, text, origin })
const keyOf = (name: string): string => `[${KEY_FUNCTION}(${JSON.stringify(name)})]`

function memberEdits({ property, computed, optional }: MemberExpression, code: string): Edit[] {
  const { start, end } = property
  if (computed) {
    const bracket = code.lastIndexOf('[', start - 1)
    return [insert(start, `${KEY_FUNCTION}((`, bracket), insert(end, '))', bracket)]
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

function editsOf(program: Program, code: string): Edit[] {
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

export function exposeReadPositions(program: Program, original: string): RewrittenCode {
  const placed: { readonly at: number; readonly edit: Edit }[] = []
  let [code, copied] = ['', 0]
  for (const edit of editsOf(program, original).sort((a, b) => a.start - b.start || a.end - b.end)) {
    code += original.slice(copied, edit.start)
    placed.push({ at: code.length, edit })
    code += edit.text
    copied = edit.end
  }
  const toOriginal = (offset: number): number => {
    const last = placed.findLast(({ at }) => at <= offset)
    if (last === undefined) return offset
    const beyond = offset - last.at - last.edit.text.length
    return beyond < 0 ? last.edit.origin : last.edit.end + beyond
  }
  return { code: code + original.slice(copied), toOriginal }
}
