/** Rules about how one node's state may change, for `everyStep`. They cost a search nothing, and symbolic search proves them. */

import { is, isList, isMap, isSet } from 'immutable'
import { KINDS } from '../../kernel/base/events/index.js'
import { checkOptionNames } from '../../kernel/base/index.js'
import { describeValue, isSame } from '../../kernel/value/index.js'
import type { IllegalChange, NodeStepRule } from './property-types.js'
import type { EventOf } from './step.js'

interface Nodes {
  readonly nodes: { readonly [role: string]: readonly unknown[] }
}
type NodeState<View extends Nodes, Role extends keyof View['nodes']> = View['nodes'][Role][number]

/** The name of a field, or a function that computes a value from the state. */
type Selector<State> = (keyof State & string) | ((state: State) => unknown)

interface FieldOptions {
  /** The value is not durable, so a crash, a wipe or a restart may change it. Default: false. */
  readonly volatile?: boolean
}

/** Every step that changes the state of a node of the role satisfies `holds`. That includes crashes. */
export function forEachNodeStep<View extends Nodes, Role extends keyof View['nodes'] & string>(
  role: Role,
  holds: (
    before: NodeState<View, Role>,
    after: NodeState<View, Role>,
    event: Extract<EventOf<View>, { readonly node: unknown }>,
  ) => boolean,
): NodeStepRule<View> {
  return { form: 'node', role, holds: holds as unknown as NodeStepRule['holds'] }
}

/**
 * Once the value is set, it never changes. It is not set while it is `null`, `undefined` or `options.unset`. Each entry of
 * a Map or a List is written once.
 */
export function writtenOnce<View extends Nodes, Role extends keyof View['nodes'] & string>(
  role: Role,
  field: Selector<NodeState<View, Role>>,
  options: FieldOptions & { readonly unset?: unknown } = {},
): NodeStepRule<View> {
  checkOptionNames('writtenOnce', options, { volatile: 0, unset: 0 })
  const findRewrite: ChangeFinder = (from, to) =>
    from === null || from === undefined || isEqual(from, options.unset) || isEqual(from, to)
      ? undefined
      : { path: [], from, to }
  // Not recursive: an entry that is itself a collection, such as the batch chosen for a slot, must not grow.
  const find: ChangeFinder = (from, to) => {
    const change = findRewrite(from, to)
    return change !== undefined && hasEntries(from, to) ? findInEntries(from, to, findRewrite) : change
  }
  const rule = fieldRule(role, field, options, 'may be written only once', find)
  return { ...rule, field: { ...rule.field!, unset: { value: options.unset } } }
}

/**
 * The value never decreases. Numbers and booleans have their usual order, and `null` is least. A Set may gain members, a
 * List may be appended to, and each entry of a Map may grow. A selector may return an array, such as `[round, id]`, which
 * is compared lexicographically.
 */
export function neverDecreases<View extends Nodes, Role extends keyof View['nodes'] & string>(
  role: Role,
  field: Selector<NodeState<View, Role>>,
  options: FieldOptions = {},
): NodeStepRule<View> {
  checkOptionNames('neverDecreases', options, { volatile: 0 })
  return fieldRule(role, field, options, 'must never decrease', findDecrease)
}

type ChangeFinder = (from: unknown, to: unknown) => IllegalChange | undefined

/** A selector may build new arrays and plain objects on each call, which `is` compares by identity. */
const isEqual = (a: unknown, b: unknown): boolean =>
  is(a, b) ||
  (Array.isArray(a) && Array.isArray(b)
    ? a.length === b.length && a.every((each, i) => isEqual(each, b[i]))
    : isSame(a, b))

const LOSES_VOLATILE_STATE: readonly string[] = KINDS.flatMap(({ type, erasesState, node }) =>
  erasesState || node?.effect.type === 'recover' ? type : [],
)

function readField(state: Readonly<Record<string, unknown>>, name: string): unknown {
  const value = state[name]
  if (value === undefined && !(name in state)) throw new TypeError(`the state has no field '${name}'`)
  return value
}

function fieldRule(
  role: string,
  field: string | ((state: never) => unknown),
  { volatile = false }: FieldOptions,
  demand: string,
  find: ChangeFinder,
): NodeStepRule<unknown> {
  const select = (state: never): unknown => (typeof field === 'string' ? readField(state, field) : field(state))
  const findChange = (before: never, after: never) => find(select(before), select(after))
  const hasValue = (state: never): boolean => ![undefined, NaN].includes(select(state) as never)
  return {
    form: 'node',
    role,
    holds: (before, after, event) =>
      (volatile && LOSES_VOLATILE_STATE.includes(event.type)) || findChange(before, after) === undefined,
    field: { ...(typeof field === 'string' ? { name: field } : { name: undefined, hasValue }), demand, findChange },
  }
}

const hasEntries = (from: unknown, to: unknown): boolean => (isMap(from) && isMap(to)) || (isList(from) && isList(to))

function findInEntries(from: unknown, to: unknown, find: ChangeFinder): IllegalChange | undefined {
  type Entries = { entries(): Iterable<[unknown, unknown]>; get(key: unknown): unknown }
  for (const [key, value] of (from as Entries).entries()) {
    const change = find(value, (to as Entries).get(key))
    if (change !== undefined) return { ...change, path: [key, ...change.path] }
  }
  return undefined
}

function findDecrease(from: unknown, to: unknown): IllegalChange | undefined {
  if (from === null || from === undefined || isEqual(from, to)) return undefined
  const change = { path: [], from, to }
  if (to === null || to === undefined) return change
  if (isMap(from) && isMap(to)) return findInEntries(from, to, findDecrease)
  if (isList(from) && isList(to))
    return findInEntries(from, to, (a, b) => (isEqual(a, b) ? undefined : { path: [], from: a, to: b }))
  if (isSet(from) && isSet(to)) return from.isSubset(to) ? undefined : change
  if (Array.isArray(from) && Array.isArray(to) && from.length === to.length) {
    const at = from.findIndex((each, i) => !isEqual(each, to[i]))
    const [a, b] = [from[at], to[at]]
    const isLess = typeof a === 'string' && typeof b === 'string' ? b < a : findDecrease(a, b) !== undefined
    return isLess ? change : undefined
  }
  if (Array.isArray(from) && Array.isArray(to))
    throw new UnorderedValues(
      `expected arrays of equal length in neverDecreases, which compares them like [round, id], got lengths ${from.length} and ${to.length}; for a sequence that is only appended to, select a List: the field itself, without toArray(), or List(array)`,
    )
  if (typeof from === typeof to && ['number', 'boolean', 'bigint'].includes(typeof from))
    return (from as number) <= (to as number) ? undefined : change
  throw new UnorderedValues(
    `expected values with an order in neverDecreases, got ${describeValue(from)} and ${describeValue(to)}; select a number, or an array of them, with a function such as (state) => PHASES.indexOf(state.phase)`,
  )
}

/** A mistake in the property rather than a violation of it. */
export class UnorderedValues extends Error {}
