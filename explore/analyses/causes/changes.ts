/** The changes of one expression that are tried on a counterexample. They are applied by the probes, without reloading. */
import { isRecord } from 'immutable'
import { hasPlainPrototype } from '../../../kernel/base/index.js'
import {
  calleeNameOf,
  comparandOf,
  keyName,
  type SyntaxNode,
  stringOf,
} from '../../../kernel/user-code/source/index.js'
import { lineTextOf } from './durable-line.js'
import type { Evaluation } from './executions.js'
import { isComparison, isNegation, type Site, textOf } from './instrument.js'

export interface ExpressionChange {
  readonly site: Site
  /** The source of the expression that takes the place of the site. */
  readonly replacement: string
  apply(value: unknown, operands: readonly unknown[]): unknown
}

type Edit = readonly [replacement: string, apply: ExpressionChange['apply']]

const ORDERS: Readonly<Record<string, (a: number, b: number) => boolean>> = {
  '<': (a, b) => a < b,
  '<=': (a, b) => a <= b,
  '>': (a, b) => a > b,
  '>=': (a, b) => a >= b,
  '===': (a, b) => a === b,
  '!==': (a, b) => a !== b,
}
/** Methods that return a changed copy of their receiver. */
const UPDATE =
  /^((set|update|merge|delete|remove)(In)?|add|push|union|subtract|filter(Not)?|concat|take|skip|slice|clear|sort(By)?)$/
/** Arguments and keys whose strings are names, which the kernel would refuse to see changed. */
const NAME_SLOT = /^(set|get|update)(In)?#0$|^(type|f)$/
const OTHER_STRINGS_MAX = 4

/** Lists the changes of the expressions in a log, in order of their first evaluation. `sites` are those of the whole model. */
export function listChanges(log: readonly Evaluation[], sites: readonly Site[]): ExpressionChange[] {
  const evaluations = new Map<Site, Evaluation[]>()
  for (const each of log)
    if (each.site.kind === 'value') evaluations.getOrInsertComputed(each.site, () => []).push(each)
  const strings = new Map<string | undefined, Set<string>>()
  for (const site of sites)
    if (site.kind === 'value' && stringOf(site.node) !== undefined)
      strings.getOrInsertComputed(slotOf(site), () => new Set()).add(stringOf(site.node)!)
  return [...evaluations].flatMap(([site, seen]) =>
    [...operatorEdits(seen[0]!), ...valueEdits(site, seen), ...stringEdits(site, strings)].map(
      ([replacement, apply]): ExpressionChange => ({ site, replacement, apply }),
    ),
  )
}

function operatorEdits({ site, value, operands = [] }: Evaluation): Edit[] {
  const { node } = site
  const [first, second] = site.operands.map(textOf)
  if (isComparison(node) && operands.length === 2 && typeof operands[0] === 'number')
    return Object.entries(ORDERS)
      .filter(([operator]) => operator !== node.operator)
      .map(([operator, test]) => [`${first} ${operator} ${second}`, (_, [a, b]) => test(a as number, b as number)])
  if (site.operands[0]?.node !== (node.callee ?? node).object || first === undefined) return []
  const method = calleeNameOf(node)
  if (first === 'Math' && /^(max|min)$/.test(method) && operands.length === node.arguments!.length + 1) {
    const other = method === 'max' ? 'min' : 'max'
    return [[textOf(site).replace(method, other), (_, [, ...all]) => Math[other](...(all as number[]))]]
  }
  if (UPDATE.test(method)) return [[first, (_, [receiver]) => receiver]]
  if (node.callee !== undefined || typeof value !== 'number') return []
  return numericFields(operands[0])
    .filter((field) => field !== keyName(node))
    .map((field) => [`${first}.${field}`, (_, [owner]) => Reflect.get(owner as object, field)])
}

function numericFields(owner: unknown): string[] {
  const isPlain = typeof owner === 'object' && owner !== null && hasPlainPrototype(owner)
  const entries = isRecord(owner) ? [...owner] : isPlain ? Object.entries(owner) : []
  return entries.flatMap(([field, value]) => (typeof value === 'number' ? [String(field)] : []))
}

function valueEdits(site: Site, seen: readonly Evaluation[]): Edit[] {
  const [{ value }] = seen as [Evaluation]
  // Forcing the operand of `!` has the same effect.
  if (typeof value === 'boolean' && !isNegation(site.node))
    return [...new Set(seen.map((each) => !each.value))].map((forced) => [String(forced), () => forced])
  if (typeof value !== 'number') return []
  const isLiteral = site.node.type === 'Literal'
  const text = /^(Logical|Conditional)/.test(site.node.type) ? `(${textOf(site)})` : textOf(site)
  const shifted = [1, -1].map(
    (by): Edit => [isLiteral ? String(value + by) : `${text} ${by > 0 ? '+' : '-'} 1`, (n) => (n as number) + by],
  )
  return isLiteral || seen.every((each) => each.value === 0) ? shifted : [['0', () => 0], ...shifted]
}

/** A string may become another that the model uses in the same position. */
function stringEdits(site: Site, strings: ReadonlyMap<string | undefined, ReadonlySet<string>>): Edit[] {
  const [own, slot] = [stringOf(site.node), slotOf(site)]
  if (own === undefined || slot === undefined || NAME_SLOT.test(slot)) return []
  const others = [...strings.get(slot)!].filter((other) => other !== own).slice(0, OTHER_STRINGS_MAX)
  return others.map((other) => [`'${other}'`, () => other])
}

function slotOf({ node }: Site): string | undefined {
  const { role, parent } = node
  if (role === 'Property.value') return keyName(parent)
  if (role !== 'CallExpression.arguments') return keyName(comparandOf(node))
  const [method, position] = [calleeNameOf(parent), parent.arguments!.indexOf(node)]
  return (method === 'set' && position === 1 && stringOf(parent.arguments![0])) || `${method}#${position}`
}

/** Returns a change as a text edit that can be made in only one way: of the expression, or of as much around it as that takes. */
export function editOf({ site, replacement }: ExpressionChange): { expression: string; replacement: string } {
  const { source, node } = site
  const text = source.text!
  const line = lineTextOf({ source, line: source.locate(node).line })
  const isAmbiguous = ({ start, end }: SyntaxNode): boolean => line.split(text.slice(start, end)).length > 2
  let outer = node
  while (isAmbiguous(outer) && !text.slice(outer.parent.start, outer.parent.end).includes('\n')) outer = outer.parent
  const isOperand = /^(Binary|Unary|Member)Expression$/.test(node.parent.type) && !isComparison(node.parent)
  const value = isOperand && replacement.includes(' ') ? `(${replacement})` : replacement
  const own = node.parent.shorthand ? `${node.name}: ${value}` : value
  return {
    expression: textOf({ ...site, node: outer }),
    replacement: text.slice(outer.start, node.start) + own + text.slice(node.end, outer.end),
  }
}
