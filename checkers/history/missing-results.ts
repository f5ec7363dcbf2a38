/** Finds the successful operations whose result was not recorded, and takes such results from another log of the same run. */
import { sameValue, type Value } from '../../kernel/base/index.js'
import { type EventView, viewOfEvents } from './event-view.js'
import { accessTypeOf, isLogStepList, isTransaction, type Step } from './steps.js'
import { ABSENT, type EventTable } from './table.js'

/** Unlike a read or a dequeue, these never return nil. */
const ALWAYS_WITH_RESULT: readonly Value[] = ['drain', 'generate']
const ADDITIONS: readonly Value[] = ['add', 'broadcast', 'append']
const WRITES: readonly Value[] = ['write', 'put']
const DELIVERIES: readonly Value[] = ['dequeue', 'receive', 'deliver']
const READS: readonly Value[] = ['read', 'get', 'final-read', 'contains']

const valueAt = (table: EventTable, position: number): Value =>
  table.values[position] === ABSENT ? null : table.valueOf(table.values[position]!)

const readsOf = (value: Value): readonly Step[] =>
  isTransaction(value) ? value.filter((step) => accessTypeOf(step).endsWith('read')) : []

/** An empty poll has an empty map. */
export const hasPollWithoutResult = (steps: Value): boolean =>
  isLogStepList(steps) &&
  (steps as readonly (readonly Value[])[]).some(([name, result = null]) => name === 'poll' && result === null)

/** The positions of the matching `ok` events. O(events). */
function findCompletions(
  events: EventView,
  matches: (input: Value, output: Value, position: number) => boolean,
): number[] {
  const positions: number[] = []
  events.forEachSuccess((at, invoked) => {
    if (matches(events.valueAt(invoked) ?? null, events.valueAt(at) ?? null, at)) positions.push(at)
  })
  return positions
}

/** The positions at which a transaction commits without the results of its reads. */
export function findUnrecordedReads(events: EventView): number[] {
  const positions = findCompletions(events, (input, output) => output === null && readsOf(input).length > 0)
  // A log with one entry for each transaction may have all its results in the request, where nil is then a result too.
  const hasResults = (input: Value): boolean => readsOf(input).some(([, , result]) => result !== null)
  return positions.length > 0 && findCompletions(events, hasResults).length > 0 ? [] : positions
}

interface BlankReads {
  /** The positions of those without a value. */
  readonly absent: readonly number[]
  /** Also of those with nil, as which an empty cell or a missing field of a timed operation is read. */
  readonly nil: readonly number[]
  /** Whether the last read of some key is among them. */
  readonly isLastNil: boolean
}

/**
 * The reads of a set, a list or a counter that succeed without a result, after an addition to it has. A register is different: many
 * encoders leave out a nil, which it can hold.
 */
export function findBlankReads(events: EventView): BlankReads {
  const keyAt = (at: number): unknown => events.keyIdAt(at)
  const added = new Set<unknown>()
  const reads = findCompletions(events, (_input, _output, at) => {
    const name = events.nameAt(at)
    if (ADDITIONS.includes(name)) added.add(keyAt(at))
    return READS.includes(name) && added.has(keyAt(at))
  })
  const isNil = (at: number): boolean => (events.valueAt(at) ?? null) === null
  return {
    absent: reads.filter((at) => events.valueAt(at) === undefined),
    nil: reads.filter(isNil),
    isLastNil: [...new Map(reads.map((at) => [keyAt(at), at])).values()].some(isNil),
  }
}

interface AmbiguousResults {
  readonly positions: readonly number[]
  /** Whether the last read of some register is among them. */
  readonly hasLastRead: boolean
}

/**
 * The deliveries, and the reads of a written register, that succeed without a value. Nil is a result of theirs, so the
 * encoder may have left out a nil, or the client may have recorded nothing.
 */
export function findAmbiguousResults(events: EventView): AmbiguousResults {
  const written = new Set<unknown>()
  const lastReads = new Map<unknown, number>()
  const isAbsent = (at: number): boolean => events.valueAt(at) === undefined
  const positions = findCompletions(events, (_input, _output, at) => {
    const [name, key] = [events.nameAt(at), events.keyIdAt(at)]
    if (WRITES.includes(name)) written.add(key)
    const readsRegister = READS.includes(name) && written.has(key)
    if (readsRegister) lastReads.set(key, at)
    return isAbsent(at) && (readsRegister || DELIVERIES.includes(name))
  })
  return { positions, hasLastRead: [...lastReads.values()].some(isAbsent) }
}

/** The positions of the `ok` events that may lack their result. That includes a final read of nil. */
export const findMissingResults = (table: EventTable): number[] =>
  findCompletions(viewOfEvents(table), (input, output, at) => {
    if (hasPollWithoutResult(output ?? input)) return true
    if (output !== null) return false
    return (
      table.finals.has(at) ||
      (table.values[at] === ABSENT && READS.includes(table.valueOf(table.names[at]!))) ||
      readsOf(input).length > 0 ||
      ALWAYS_WITH_RESULT.includes(table.valueOf(table.names[at]!))
    )
  })

/** Whether both have the same events, apart from the results that `table` lacks. */
export function isSameRun(table: EventTable, other: EventTable): boolean {
  if (table.length !== other.length) return false
  const agree = (column: 'processes' | 'names', at: number): boolean =>
    table.valueOf(table[column][at]!) === other.valueOf(other[column][at]!)
  for (let at = 0; at < table.length; at += 1)
    if (table.types[at] !== other.types[at] || !agree('processes', at) || !agree('names', at)) return false
  const contradicts = (input: Value, output: Value, at: number): boolean =>
    output !== null &&
    !hasPollWithoutResult(output) &&
    !sameValue(input, output) &&
    !sameValue(output, valueAt(other, at))
  return findCompletions(viewOfEvents(table), contradicts).length === 0
}

/** Copies the values at `positions` from a log of the same run. Returns the number that have changed. */
export function copyResults(table: EventTable, from: EventTable, positions: readonly number[]): number {
  const differing = positions.filter((at) => !sameValue(valueAt(table, at), valueAt(from, at)))
  for (const at of differing) table.replaceValue(at, valueAt(from, at))
  return differing.length
}
