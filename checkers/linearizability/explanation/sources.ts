/** The values that operations on a single-value object read and write, and the read-from relation between them. */
import { type Operation, type Value, valueKey } from '../../history/index.js'
import { callOf, isCompleted } from '../search/index.js'
import type { SequentialSpecification } from '../specifications/index.js'
import { type NamedOperation, operationNamer } from './evidence.js'

export const INITIAL_WRITER = -1

/** Maximum number of candidate writers. A value with more has an unknown source. */
const CANDIDATE_WRITERS_MAX = 16

export interface RegisterAccess {
  readonly operation: NamedOperation
  readonly found?: Value
  readonly left?: Value
}

export function accessesOf<State>(
  specification: SequentialSpecification<State>,
  operations: readonly Operation[],
): readonly RegisterAccess[] | undefined {
  const name = operationNamer(specification)
  const accesses: RegisterAccess[] = []
  for (const operation of operations) {
    const { kind, values } = specification.operations[operation.f]!
    if (values === undefined && kind !== 'read') return undefined
    accesses.push({ operation: name(operation), ...values?.(callOf(specification, operation)) })
  }
  return accesses
}

export interface Writers {
  readonly byValue: ReadonlyMap<string, readonly number[]>
  /** If not, every value may be the initial one. */
  readonly isInitialKnown: boolean
}

/** Maps each operation that certainly took effect to the writer that it read from, if that is certain. */
export type ValueSources = ReadonlyMap<number, number | undefined>

export function writersOf(accesses: readonly RegisterAccess[], initial: readonly Value[] | undefined): Writers {
  const writers = new Map<string, number[]>(initial?.map((value) => [valueKey(value), [INITIAL_WRITER]]))
  for (const [i, { left }] of accesses.entries()) {
    if (left === undefined) continue
    const known = writers.get(valueKey(left))
    if (known) known.push(i)
    else writers.set(valueKey(left), [i])
  }
  return { byValue: writers, isInitialKnown: initial !== undefined }
}

function writersFor({ byValue }: Writers, value: Value, reader: number): readonly number[] {
  return (byValue.get(valueKey(value)) ?? []).filter((writer) => writer !== reader)
}

/** @param seenBy receives a witness for each indeterminate operation that is shown to have taken effect */
export function valueSourcesOf(
  accesses: readonly RegisterAccess[],
  writers: Writers,
  candidates: readonly number[],
  seenBy: Map<number, number>,
): ValueSources {
  const sources = new Map<number, number | undefined>()
  const certain = candidates.filter((i) => isCompleted(accesses[i]!.operation))
  for (const reader of certain) {
    const source = sourceOf(accesses, writers, reader)
    sources.set(reader, source)
    if (source === undefined || source === INITIAL_WRITER || sources.has(source)) continue
    if (!isCompleted(accesses[source]!.operation)) seenBy.set(source, reader)
    // Its value was read, so it took effect even if it is indeterminate. If it is outside the analysed range, its own
    // source stays unknown.
    if (!candidates.includes(source)) sources.set(source, undefined)
    else if (!certain.includes(source)) certain.push(source)
  }
  return sources
}

function sourceOf(accesses: readonly RegisterAccess[], writers: Writers, reader: number): number | undefined {
  const { operation, found } = accesses[reader]!
  if (found === undefined) return undefined
  if (!writers.isInitialKnown && !isReplaced(accesses, INITIAL_WRITER, operation)) return undefined
  const all = writersFor(writers, found, reader)
  if (all.length === 1) return all[0]
  const possible = all.filter((i) => i === INITIAL_WRITER || !precedes(operation, accesses[i]!.operation))
  if (possible.length > CANDIDATE_WRITERS_MAX) return undefined
  const fresh = possible.filter((i) => !isReplaced(accesses, i, operation))
  return fresh.length === 1 ? fresh[0] : undefined
}

/** Whether real time alone puts another write between a writer and a reader. */
function isReplaced(accesses: readonly RegisterAccess[], writer: number, reader: Operation): boolean {
  return accesses.some(({ operation, left }, i) => {
    if (i === writer || left === undefined || !precedes(operation, reader)) return false
    return writer === INITIAL_WRITER || precedes(accesses[writer]!.operation, operation)
  })
}

export function precedes(a: Operation, b: Operation): boolean {
  return isCompleted(a) && a.completed! < b.invoked
}
