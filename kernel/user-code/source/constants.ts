/**
 * Finds the numbers in a model's source that may limit a size, such as that of a batch. What a number limits is read from how the
 * code uses it, and never from its name. The only names that count are those of libraries: `size`, `slice`, and the context's `now`.
 */
import type { SourceLocation } from '../../base/errors.js'
import { accessPathOf, isSum, termsOf } from './access-paths.js'
import { referencesTo } from './bindings.js'
import { ConstantValues, type SettingLookup, settingPathOf } from './constant-values.js'
import { calleeNameOf, isFunction, keyName, type SyntaxNode, stringOf } from './tree.js'
import type { UsedCode } from './used-code.js'

/**
 * - `collection`: it cuts a collection, or is compared with the size of one;
 * - `counter`: it bounds a number that the code steps by one;
 * - `unknown`: it bounds something else, which may be a sum of sizes, but also an id or an amount.
 */
export type Limited = 'collection' | 'counter' | 'unknown'

interface Limit {
  readonly limits: Limited
  /** The key of the number or the collection with which it is compared, if there is only one. */
  readonly key?: string
}

export interface SizeConstant extends Limit {
  readonly value: number
  /** The expression at the place of its use, such as `BATCH_SIZE`. */
  readonly code: string
  readonly location: SourceLocation
  /** Present if the configuration gives it. */
  readonly field?: string
}

export interface SourceConstants {
  /** One for each use. A deadline, a radix, and a number that is only stored or sent are not among them. */
  readonly sizes: readonly SizeConstant[]
  /** The largest number in the code, whatever its use. 0 if there is none. */
  readonly largest: number
}

/** The methods of arrays and of Immutable's collections whose arguments count items. */
const CUTS = /^(slice|splice|toSpliced|take|takeLast|skip|skipLast|setSize)$/
/** The calls of helpers through which a number is followed. */
const CALLS_MAX = 3

export function findConstants(code: UsedCode, settingAt: SettingLookup): SourceConstants {
  const values = new ConstantValues(code.chain, settingAt)
  const reader = new ConstantReader(code, values)
  const constants = code.nodes.filter((node) => Number.isFinite(values.of(node)))
  const sizes = constants.flatMap((node) => {
    const value = Math.abs(values.of(node))
    if (!Number.isInteger(value) || Number.isFinite(values.of(node.parent))) return []
    const [owner, name] = settingPathOf(node)
    const field = owner === 'config' ? name : undefined
    const written = { code: code.chain.textOf(node), location: code.chain.locate(node), ...(field && { field }) }
    return reader.limitedBy(node).map((limit) => ({ value, ...limit, ...written }))
  })
  return { sizes, largest: constants.reduce((most, node) => Math.max(most, values.of(node)), 0) }
}

const lastKeyOf = (node: SyntaxNode): string | undefined => accessPathOf(node).at(-1)

const isSize = (node: SyntaxNode): boolean =>
  /^(size|length)$/.test(lastKeyOf(node) ?? '') || (node.callee?.object !== undefined && calleeNameOf(node) === 'count')

/** The key of a number, or of the collection whose size the expression is. */
const measuredKeyOf = (node: SyntaxNode): string | undefined => accessPathOf(node).at(isSize(node) ? -2 : -1)

class ConstantReader {
  /** The keys of the numbers to which the code adds one, and of those from which it subtracts one. */
  readonly #rising: ReadonlySet<string | undefined>
  readonly #falling: ReadonlySet<string | undefined>

  constructor(
    private readonly code: UsedCode,
    private readonly values: ConstantValues,
  ) {
    this.#rising = new Set(code.nodes.flatMap((node) => keysSteppedBy(node, '+')))
    this.#falling = new Set(code.nodes.flatMap((node) => keysSteppedBy(node, '-')))
  }

  /** What the value of this expression limits, in each place to which it flows. */
  limitedBy(node: SyntaxNode, calls = 0): Limit[] {
    const { role, parent } = node
    const { operator = '' } = parent
    if (isSum(parent) || (parent.type === 'UnaryExpression' && operator === '-')) return this.limitedBy(parent, calls)
    if (role === 'AssignmentPattern.right') return this.#limitedThrough(parent.left!, calls)
    if (role === 'CallExpression.arguments') return this.#limitedByArgument(node, calls)
    // A countdown starts at its limit.
    if (role === 'Property.value') return this.#falling.has(keyName(parent)) ? [{ limits: 'counter' }] : []
    if (parent.type !== 'BinaryExpression') return []
    const bounded = this.#bounded(node, [parent.left!, parent.right!])
    if (/^[<>]=?$/.test(operator)) return bounded
    // Other numbers that are tested for equality or wrapped around are ids, codes and radixes.
    const mayBound = /^([!=]==?|&)$/.test(operator) || (operator === '%' && node === parent.right)
    return mayBound ? bounded.filter(({ limits }) => limits !== 'unknown') : []
  }

  #limitedByArgument(argument: SyntaxNode, calls: number): Limit[] {
    const { callee, arguments: all } = argument.parent
    const name = calleeNameOf(argument.parent)
    if (callee!.object?.name === 'Math') return /^(min|max)$/.test(name) ? this.#bounded(argument, all!) : []
    const helpers = this.code.chain.definitionsOf(callee!).filter(isFunction)
    if (helpers.length === 0) return CUTS.test(name) ? [{ limits: 'collection' }] : []
    return helpers.flatMap(({ params }) => {
      const parameter = params![all!.indexOf(argument)]
      return parameter === undefined ? [] : this.#limitedThrough(parameter.left ?? parameter, calls)
    })
  }

  #limitedThrough(parameter: SyntaxNode, calls: number): Limit[] {
    return calls < CALLS_MAX ? referencesTo(parameter).flatMap((use) => this.limitedBy(use, calls + 1)) : []
  }

  /** What `limit` bounds among the operands of a comparison. If one of them reads the clock, it is a deadline, and bounds no size. */
  #bounded(limit: SyntaxNode, operands: readonly SyntaxNode[]): Limit[] {
    const terms = operands.flatMap((each) => termsOf(each))
    if (terms.some((term) => lastKeyOf(term) === 'now')) return []
    const others = terms.filter((term) => term !== limit && Number.isNaN(this.values.of(term)))
    if (others.length === 0) return []
    const keys = new Set(others.map(measuredKeyOf))
    const [key] = keys.size === 1 ? keys : []
    const isCounter = others.some((term) => this.#rising.has(lastKeyOf(term)))
    return [{ limits: others.some(isSize) ? 'collection' : isCounter ? 'counter' : 'unknown', ...(key && { key }) }]
  }
}

/** The keys of the number that this node steps by one, as `count + 1`, `count += 1` and `count++` do. */
function keysSteppedBy(node: SyntaxNode, sign: '+' | '-'): string[] {
  const { operator, left, right, argument } = node
  const isByOne = (operator === sign || operator === `${sign}=`) && right?.value === 1
  const stepped = operator === sign + sign ? (argument as SyntaxNode) : isByOne ? left : undefined
  if (stepped === undefined) return []
  const call = node.role === 'ArrowFunctionExpression.body' ? node.parent.parent : undefined
  if (!/^update(In)?$/.test(calleeNameOf(call))) return accessPathOf(stepped).slice(-1)
  // In `update('count', (n) => n + 1)`, the call says which number it is.
  const [keys] = call!.arguments!
  const written = (keys!.elements ?? [keys]).flatMap((key) => stringOf(key) ?? [])
  return [...accessPathOf(call!.callee!.object), ...written].slice(-1)
}
