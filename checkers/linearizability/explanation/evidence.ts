/** Structured evidence for a linearizability verdict. */
import { hasPlainPrototype } from '../../../kernel/base/index.js'
import { type History, type Operation, showValue, type Value } from '../../history/index.js'
import { callOf } from '../search/index.js'
import { isBuiltInOperation, type SequentialSpecification, tryExplaining } from '../specifications/index.js'

/** An operation with its display text, such as `write(1)` or `read()→0`. The outcome is in `status`. */
export interface NamedOperation extends Operation {
  readonly text: string
}

/** One object's operations in an order that the specification accepts and real time allows. */
export interface Linearization {
  readonly key?: Value
  /** Omits indeterminate operations that need not have taken effect. */
  readonly order: readonly NamedOperation[]
  /** The final state, as a clause: `the register holds 1`. */
  readonly state: string
}

export interface LinearizableEvidence {
  readonly type: 'linearizable' | 'sequentially-consistent'
  readonly specification: string
  /** Omits objects that were checked without an order, if finding one is too expensive. */
  readonly linearizations: readonly Linearization[]
}

export type Obstacle =
  | { readonly type: 'specification'; readonly operation: NamedOperation; readonly why: string }
  /** It would enable `after`, but was invoked only after that had returned. */
  | { readonly type: 'real-time'; readonly operation: NamedOperation; readonly after: NamedOperation }
  /** It is indeterminate and the specification rejects it here, so it need not have taken effect. */
  | { readonly type: 'no-use'; readonly operation: NamedOperation }

/** A partial linearization, with the obstacle for each completed operation that could come next. */
export interface Prefix {
  readonly order: readonly NamedOperation[]
  /** The number of trailing indeterminate operations, which need not have taken effect. */
  readonly idle: number
  /** The state before the trailing indeterminate operations. */
  readonly state: string
  readonly obstacles: readonly Obstacle[]
}

/** The operations of a prefix that certainly took effect, or that such an operation depends on. */
export const neededOf = ({ order, idle }: Prefix): readonly NamedOperation[] => order.slice(0, order.length - idle)

/**
 * `from` must precede `to`.
 *
 * - `real-time`: `from` returned before `to` was invoked.
 * - `process`: the same, within one client.
 * - `value`, `read-from`: `to` read the value that `from` wrote.
 * - `value`, `overwritten`: `from` read a value, and `to` is a write that follows that value's writer.
 * - `value`, `older`: `seenBy` read from `to`, and `from` is another write that precedes `seenBy`, and hence `to`.
 */
export interface ConflictEdge {
  readonly from: NamedOperation
  readonly to: NamedOperation
  readonly type: 'real-time' | 'process' | 'value'
  readonly because?: 'read-from' | 'overwritten' | 'older'
  readonly value?: Value
  /** For `overwritten`: the value's writer. Absent for the initial value. */
  readonly writer?: NamedOperation
  /** For `older`: the value's reader. */
  readonly seenBy?: NamedOperation
  /** The edges that prove the premise (`writer` before `to`, or `from` before `seenBy`). */
  readonly since?: readonly ConflictEdge[]
}

export function operationsOfEdge({ from, to, writer, seenBy, since = [] }: ConflictEdge): readonly NamedOperation[] {
  return [from, to, ...(writer ? [writer] : []), ...(seenBy ? [seenBy] : []), ...since.flatMap(operationsOfEdge)]
}

/** An indeterminate operation that took effect, because another operation read its value. */
export interface ObservedEffect {
  readonly operation: NamedOperation
  readonly shownBy: NamedOperation
}

/** A cycle of contradictory operations, or an operation that returned an impossible value. */
export type Conflict =
  | { readonly type: 'cycle'; readonly edges: readonly ConflictEdge[]; readonly effects?: readonly ObservedEffect[] }
  /** `never-written` is for single-value objects, and `never-put-in` for collections. */
  | {
      readonly type: 'never-written' | 'never-put-in'
      readonly operation: NamedOperation
      readonly value: Value
      /** A failed operation that would have written the value. */
      readonly attempt?: NamedOperation
      /** An operation that wrote the value, but was invoked only after this one had returned. */
      readonly late?: NamedOperation
    }
  /** A read of a whole collection lacks a value that was added before it began. */
  | {
      readonly type: 'missing'
      readonly operation: NamedOperation
      readonly value: Value
      readonly put: NamedOperation
      /** Further acknowledged values that the same read lacks. */
      readonly others: readonly Value[]
    }
  | {
      readonly type: 'taken-again'
      readonly operation: NamedOperation
      readonly value: Value
      /** The maximum number of copies of the value. `puts` lists fewer insertions if it was present initially. */
      readonly times: number
      readonly puts: readonly NamedOperation[]
      /** Has `times` entries, all of which returned before `operation`. */
      readonly takes: readonly NamedOperation[]
    }

/** A part of the history that is invalid on its own, regardless of the omitted events. */
export interface Core {
  readonly history: History
  /** For each event, its position in the whole history. */
  readonly positions: readonly number[]
  /** @internal Set if shrinking failed, so that the core has all operations. */
  readonly warning?: string
}

export interface NotLinearizableEvidence {
  readonly type: 'not-linearizable' | 'not-sequentially-consistent'
  readonly specification: string
  /** The violating object. Other objects may not have been checked. */
  readonly key?: Value
  /** The number of operations on that object. */
  readonly operations: number
  readonly initial: string
  /** The smallest contradiction found, if the specification describes the values read and written. */
  readonly conflict?: Conflict
  /** The number of operations that the prefixes draw on: all, or only the core's if no search was run. */
  readonly among: number
  /** The number of those that appear in no order because they failed or have an unknown result. */
  readonly silent: number
  /** Whether the prefixes are of maximum length. False if the search for longer ones was cut short. */
  readonly areLongest: boolean
  /** Up to four; never empty. */
  readonly prefixes: readonly Prefix[]
  /** The smallest invalid part found. Computed on first access. */
  readonly core: Core
}

export type LinearizabilityEvidence = LinearizableEvidence | NotLinearizableEvidence

export function operationNamer<State>(
  specification: SequentialSpecification<State>,
): (operation: Operation) => NamedOperation {
  return (operation) => ({ ...operation, text: textOf(specification, operation) })
}

function textOf<State>(specification: SequentialSpecification<State>, operation: Operation): string {
  const rules = specification.operations[operation.f]!
  const { kind, describe } = rules
  const { key, input, output } = operation
  // Jepsen may invoke a read with its later result, and Go with an empty string.
  const isUnused = kind === 'read' && (isBuiltInOperation(rules) || input === '' || input === output)
  const hasInput = kind === 'write' || (input !== null && !isUnused)
  const parts = [key, hasInput ? input : undefined].filter((part) => part !== undefined)
  const result = kind === 'write' || output === undefined ? '' : `→${showValue(output)}`
  const call = describe && tryExplaining(specification, () => describe(callOf(specification, operation)))
  return call ?? `${operation.f}(${parts.map((part) => showValue(part)).join(', ')})${result}`
}

export function stateText<State>(specification: SequentialSpecification<State>, state: State): string {
  const described = tryExplaining(specification, () => specification.describeState?.(state))
  if (described !== undefined) return described
  // A state with a cycle has no JSON form. It is not plain data, so the search has required a key for it.
  const shown = tryExplaining(specification, () => showState(state)) ?? specification.stateKey?.(state)
  return `the ${specification.name} holds ${shown}`
}

/** Formats plain data as a value, and other states by their own string form or else their fields. */
function showState(state: unknown): string {
  const isOwn = typeof state === 'object' && state !== null && !Array.isArray(state) && !hasPlainPrototype(state)
  const own = isOwn ? String(state) : ''
  if (own !== '' && !own.startsWith('[object ')) return own
  const text = JSON.stringify(state, (_, part: unknown) => {
    if (part instanceof Map || part instanceof Set) return [...part]
    return typeof part === 'bigint' ? String(part) : part
  })
  return text === undefined ? String(state) : showValue(JSON.parse(text) as Value)
}
