/**
 * Detects impossible values: those never inserted, or already removed as often as they were inserted. Counting follows
 * return order, so a reported operation is wrong in every linearization.
 */
import { type Operation, type Value, valueKey } from '../../history/index.js'
import { callOf, type Problem } from '../search/index.js'
import type { SequentialSpecification, ValueEffects } from '../specifications/index.js'
import { type Conflict, operationNamer } from './evidence.js'
import { initialValuesOf, isCollection } from './initial-values.js'

export type ImpossibleValue = Exclude<Conflict, { readonly type: 'cycle' | 'missing' }>
type NeverInserted = Exclude<ImpossibleValue, { type: 'taken-again' }>

/** The values that an operation inserts and removes, if the specification provides them for all operations. */
export function valueEffectsOf<State>(
  specification: SequentialSpecification<State>,
  operation: Operation,
  status = operation.status,
): ValueEffects | undefined {
  const { kind, traffic, values } = specification.operations[operation.f]!
  const call = { ...callOf(specification, operation), status }
  if (traffic !== undefined) return traffic(call)
  if (values === undefined) return kind === 'read' ? {} : undefined
  const { found, left } = values(call)
  return { ...(left === undefined ? {} : { puts: [left] }), ...(found === undefined ? {} : { finds: [found] }) }
}

interface ValueUses {
  readonly puts: Operation[]
  readonly takes: Operation[]
}

/**
 * Finds the first operation to return an impossible value. For a register, the value must also not be written later.
 * No value is known to be impossible if the initial ones are unknown.
 */
export function findImpossibleValue<State>(
  specification: SequentialSpecification<State>,
  { all, operations }: Pick<Problem<State>, 'all' | 'operations'>,
): ImpossibleValue | undefined {
  const usesByValue = new Map<string, ValueUses>()
  const usesOf = (value: Value): ValueUses => {
    const key = valueKey(value)
    return usesByValue.getOrInsertComputed(key, () => ({ puts: [], takes: [] }))
  }
  const seen: { readonly operation: Operation; readonly traffic: ValueEffects }[] = []
  if (all.some((operation) => attemptedEffectsOf(specification, operation) === undefined)) return undefined
  for (const operation of operations) {
    const effects = valueEffectsOf(specification, operation)!
    for (const value of effects.puts ?? []) usesOf(value).puts.push(operation)
    if (operation.status === 'ok') seen.push({ operation, traffic: effects })
  }
  seen.sort((a, b) => a.operation.completed! - b.operation.completed!)
  const name = operationNamer(specification)
  const isRegister = !isCollection(specification)
  const initialKeys = initialValuesOf(specification, operations)?.map(valueKey)
  if (initialKeys === undefined) return undefined
  for (const { operation, traffic: effects } of seen) {
    for (const value of [...(effects.finds ?? []), ...(effects.takes ?? [])]) {
      const { puts, takes } = usesOf(value)
      const others = puts.filter((put) => put !== operation)
      const before = others.filter(({ invoked }) => invoked < operation.completed!)
      const initially = initialKeys.filter((key) => key === valueKey(value)).length
      if (before.length + initially === 0) {
        const [late] = others
        // For a register, the two-operation cycle is the explanation.
        if (late !== undefined && isRegister) continue
        const attempt = failedPut(specification, all, value, operation.completed!)
        return {
          type: isRegister ? 'never-written' : 'never-put-in',
          operation: name(operation),
          value,
          ...(attempt === undefined ? {} : { attempt: name(attempt) }),
          ...(late === undefined ? {} : { late: name(late) }),
        }
      }
      if (!effects.takes?.includes(value)) continue
      const times = before.length + initially
      if (takes.length >= times) {
        const named = { puts: before.map(name), takes: takes.map(name) }
        return { type: 'taken-again', operation: name(operation), value, times, ...named }
      }
      takes.push(operation)
    }
  }
  return undefined
}

/** Finds a failed operation that would have inserted the value. This is often the actual bug. */
function failedPut<State>(
  specification: SequentialSpecification<State>,
  all: readonly Operation[],
  value: Value,
  before: number,
): Operation | undefined {
  return all.find((each) => each.status === 'fail' && each.invoked < before && mayPut(specification, each, value))
}

function mayPut<State>(specification: SequentialSpecification<State>, operation: Operation, value: Value): boolean {
  const effects = attemptedEffectsOf(specification, operation)
  const key = valueKey(value)
  return effects === undefined || effects.puts?.some((put) => valueKey(put) === key) === true
}

/** The traffic of an operation, treating a failed one as if it had succeeded. */
function attemptedEffectsOf<State>(
  specification: SequentialSpecification<State>,
  operation: Operation,
): ValueEffects | undefined {
  return valueEffectsOf(specification, operation, operation.status === 'fail' ? 'info' : operation.status)
}

/**
 * Extends an invalid core with any operations that may explain the origin of an impossible value. They failed or were
 * invoked too late, so the core stays invalid.
 */
export function withOrigin<State>(
  specification: SequentialSpecification<State>,
  all: readonly Operation[],
  part: readonly Operation[],
): readonly Operation[] {
  let current = part
  let first: NeverInserted | undefined
  for (;;) {
    const conflict = findImpossibleValue(specification, { all: current, operations: current })
    if (conflict === undefined || conflict.type === 'taken-again' || conflict.attempt || conflict.late) return current
    const { operation, value } = conflict
    first ??= conflict
    // The results of late operations are irrelevant: they cannot make the offending operation legal.
    const begin = conflict === first ? operation.completed! : -1
    const isOrigin = ({ index, invoked, status }: Operation) =>
      status !== 'fail' && invoked > begin && index !== operation.index
    const origin =
      failedPut(specification, all, value, operation.completed!) ??
      all.find((each) => isOrigin(each) && mayPut(specification, each, value))
    if (origin === undefined || current.some(({ index }) => index === origin.index)) return current
    // The origin's process had completed its earlier operations, which the core may show as pending.
    const before = new Map(all.flatMap((each) => (each.process === origin.process ? [[each.index, each]] : [])))
    current = [...current.map((each) => before.get(each.index) ?? each), origin].sort((a, b) => a.index - b.index)
  }
}

/** Whether any of the `finders` observed a value that the other operations inserted. */
export function isSuppliedBy<State>(
  specification: SequentialSpecification<State>,
  finders: readonly Operation[],
  others: readonly Operation[],
): boolean {
  const effects = others.map((each) => valueEffectsOf(specification, each))
  const puts = new Set(effects.flatMap((each) => each?.puts ?? []).map(valueKey))
  // An operation without traffic information may have inserted any value.
  const mayInsertAnything = effects.includes(undefined)
  return finders.some((each) => {
    const { finds = [], takes = [] } = valueEffectsOf(specification, each) ?? {}
    return [...finds, ...takes].some((value) => mayInsertAnything || puts.has(valueKey(value)))
  })
}
