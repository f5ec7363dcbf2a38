/** Prepares one object's operations for the search, classifying them as required, optional or irrelevant. */
import type { Operation, Value } from '../../history/index.js'
import type { Call, OperationSpecification, SequentialSpecification } from '../specifications/index.js'
import { Transitions } from './transitions.js'

export interface Problem<State> {
  readonly specification: SequentialSpecification<State>
  /** The object's key. Absent if the specification does not partition or the operations have no key. */
  readonly key?: Value
  readonly all: readonly Operation[]
  /** The operations to place, in invocation order. The other arrays are parallel to this one. */
  readonly operations: readonly Operation[]
  readonly calls: readonly number[]
  /** Completed operations must be placed; indeterminate ones are optional. */
  readonly required: readonly boolean[]
  /** Operations that do not change the state. */
  readonly eager: readonly boolean[]
  /** Operations that only add to the state. */
  readonly grows: readonly boolean[]
  readonly transitions: Transitions<State>
  /** The number of completed operations that could have contradicted the specification. */
  readonly observations: number
}

/** One object's problem. O(n). */
export function problemOf<State>(
  specification: SequentialSpecification<State>,
  key: Value | undefined,
  all: readonly Operation[],
  shouldStop: () => boolean,
): Problem<State> {
  const transitions = new Transitions(specification, shouldStop, all.length)
  const operations: Operation[] = []
  const calls: number[] = []
  const required: boolean[] = []
  const eager: boolean[] = []
  const grows: boolean[] = []
  let observations = 0
  const narrow = specification.narrowUnfinished?.(all)
  for (const operation of all) {
    const rules = specification.operations[operation.f]!
    const call = callOf(specification, operation)
    if (!constrainsOrder(rules, call)) continue
    const isRequired = isCompleted(operation)
    const searched = isRequired || narrow === undefined || call.status === 'ok' ? call : narrow(call)
    if (searched === undefined) continue
    operations.push(operation)
    calls.push(transitions.callId(searched))
    required.push(isRequired)
    eager.push(leavesState(rules, call))
    grows.push(rules.grows === true)
    if (isRequired && observesState(rules, call)) observations += 1
  }
  const problem: Draft<State> = {
    specification,
    all,
    operations,
    calls,
    required,
    eager,
    grows,
    transitions,
    observations,
  }
  if (key !== undefined) problem.key = key
  return problem
}

type Draft<State> = { -readonly [field in keyof Problem<State>]: Problem<State>[field] }

/** Whether an operation never changes a state that accepts it. */
export function isPassive<State>(specification: SequentialSpecification<State>, operation: Operation): boolean {
  return leavesState(specification.operations[operation.f]!, callOf(specification, operation))
}

function leavesState(rules: Rules, call: Call): boolean {
  if (rules.kind === 'read' || call.status === 'fail') return true
  return call.status === 'ok' && rules.isPassive?.(call) === true
}

/** The state-independent part of an operation's specification. */
type Rules = Pick<OperationSpecification<unknown>, 'kind' | 'failed' | 'saysNothing' | 'observes' | 'isPassive'>

/** False also for an operation that has its result but no end, as the shrinker leaves one that is open at its cut. */
export function isCompleted({ status, completed }: Operation): boolean {
  return (status === 'ok' || status === 'fail') && completed !== undefined
}

function observesState(rules: Rules, call: Call): boolean {
  return call.status === 'fail' || (rules.observes?.(call) ?? rules.kind !== 'write')
}

/** A read with an unknown result fits anywhere, and a plain failure constrains nothing. */
function constrainsOrder(rules: Rules, call: Call): boolean {
  if (call.status === 'fail') return rules.failed === 'constrains'
  if (call.status === 'ok') return rules.saysNothing?.(call) !== true
  return rules.kind !== 'read'
}

export function callOf(specification: { readonly usesProcess?: true }, operation: Operation): Call {
  const { f, key, input, output, status, process, error } = operation
  const call: { -readonly [field in keyof Call]: Call[field] } = { f, input, output, status }
  if (key !== undefined) call.key = key
  if (error !== undefined && status !== 'info') call.error = error
  if (specification.usesProcess) call.process = process
  return call
}
