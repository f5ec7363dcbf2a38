/** Works out the value of a constant expression, such as `TTL` or `30 * DAY`, without running the code. */
import { accessPathOf } from './access-paths.js'
import { isReference } from './bindings.js'
import type { CallChain } from './call-chain.js'
import type { SyntaxNode } from './tree.js'

/** Returns the number that the protocol has under these keys, of which the first is `config` or `rules`. */
export type SettingLookup = (path: readonly string[]) => number | undefined

const OPERATORS: Readonly<Record<string, (a: number, b: number) => number>> = {
  '+': (a, b) => a + b,
  '-': (a, b) => a - b,
  '*': (a, b) => a * b,
  '/': (a, b) => a / b,
  '**': (a, b) => a ** b,
  '<<': (a, b) => a << b,
  '>>': (a, b) => a >> b,
}

/** The keys of what the expression reads, from the context's `config` or `rules` on. Empty if it reads neither. */
export function settingPathOf(node: SyntaxNode): string[] {
  const path = accessPathOf(node)
  const start = path.findIndex((key) => key === 'config' || key === 'rules')
  return start < 0 ? [] : path.slice(start)
}

export class ConstantValues {
  readonly #values = new Map<SyntaxNode, number>()

  constructor(
    private readonly chain: CallChain,
    private readonly settingAt: SettingLookup = () => undefined,
  ) {}

  /** `NaN` unless the expression is a constant number. */
  of(node: SyntaxNode): number {
    if (!this.#values.has(node)) {
      // A definition that leads back to this node finds the first entry.
      this.#values.set(node, Number.NaN)
      this.#values.set(node, this.#evaluate(node))
    }
    return this.#values.get(node)!
  }

  #evaluate(node: SyntaxNode): number {
    const { type, operator = '', value } = node
    if (type === 'Literal') return typeof value === 'number' ? value : Number.NaN
    if (type === 'UnaryExpression' && operator === '-') return -this.of(node.argument as SyntaxNode)
    if (type === 'BinaryExpression') {
      const [left, right] = [this.of(node.left!), this.of(node.right!)]
      // A shift would turn `NaN` into 0.
      return Number.isNaN(left + right) ? Number.NaN : (OPERATORS[operator]?.(left, right) ?? Number.NaN)
    }
    // As in `config.batch ?? 100`.
    if (operator === '??') return this.of(node.left!) || this.of(node.right!)
    if (type !== 'MemberExpression' && !isReference(node)) return Number.NaN
    const [definition, ...others] = this.chain.definitionsOf(node)
    const defined = definition && others.length === 0 ? this.of(definition) : Number.NaN
    return Number.isNaN(defined) ? (this.settingAt(settingPathOf(node)) ?? Number.NaN) : defined
  }
}
