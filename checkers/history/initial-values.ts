/** Finds reads that only an initial value can explain. */
import {
  type History,
  initialOf,
  isList,
  isRecord,
  sameValue,
  showValue,
  type Value,
  valueKey,
} from '../../kernel/base/index.js'
import { isRefusedSwap } from './built-in.js'
import { type Operation, pairOperations } from './operation.js'
import type { FormatDefaults } from './recorded.js'
import { accessTypeOf, hasRowStep, isTransaction, type Step } from './steps.js'
import { attemptedSteps } from './transactions.js'

export interface InitialValues {
  /** The result of the first such read, and the position of its completion. */
  readonly value: Value
  readonly position: number
  /** Whether the read began before any write of its key had returned. Otherwise its value was never written. */
  readonly isBeforeWrites: boolean
  /** Settings of `initial` to try: that value for every key, then each key's own. A table gets only the latter. */
  readonly candidates: readonly Value[]
}

interface KeyAccess {
  readonly isRead: boolean
  readonly key: Value
  readonly value: Value
}

interface KeyWrites {
  /** Position of the earliest acknowledgement. */
  acknowledgedAt: number
  /** By value: the position of its first invocation. A failed write counts, since reading it is an anomaly of its own. */
  readonly invokedAt: Map<string, number>
}

const READS: readonly string[] = ['read', 'get', 'final-read']

/** O(operations and steps). */
export function findInitialValues(history: History, defaults: FormatDefaults): InitialValues | undefined {
  const operations = pairOperations(history)
  if (operations[0]?.f === 'init') return undefined
  const writesByKey = indexWrites(operations, history)
  const byKey = new Map<string, Omit<InitialValues, 'candidates'>>()
  for (const operation of operations)
    for (const { isRead, key, value } of accessesOf(operation, history)) {
      if (!isRead || byKey.has(nameOf(key)) || isEmpty(value)) continue
      if (sameValue(value, initialOf(defaults.initial, key) ?? null)) continue
      const writes = writesByKey.get(nameOf(key))
      const writtenAt = writes === undefined ? Infinity : writtenFrom(writes, value)
      const isBeforeWrites = operation.invoked < (writes?.acknowledgedAt ?? Infinity)
      if (isBeforeWrites ? writtenAt > operation.completed! : writtenAt === Infinity)
        byKey.set(nameOf(key), { value, position: operation.completed!, isBeforeWrites })
    }
  const [first] = byKey.values()
  if (first === undefined) return undefined
  const perKey = Object.fromEntries([...byKey].map(([name, { value }]) => [name, value]))
  // One value for every key would put every row into the table.
  if (history.some(({ value = null }) => hasRowStep(value)))
    return { ...first, candidates: [{ ...(isRecord(defaults.initial) ? defaults.initial : {}), ...perKey }] }
  return { ...first, candidates: byKey.has(nameOf(null)) ? [first.value] : [first.value, perKey] }
}

/** How a caller declares initial values, and how it refers to an event. */
interface InitialValueWords {
  readonly place: string
  option(initial: Value): string
}

/** Returns the hint for a violation, or `undefined` unless `passing`, a candidate, removes the violation. */
export function describeInitialValues(
  { value, isBeforeWrites }: InitialValues,
  passing: Value | undefined,
  { place, option }: InitialValueWords,
): string | undefined {
  if (passing === undefined) return undefined
  const read = `${showValue(value)} was read${place}, ${isBeforeWrites ? 'before any write' : 'and never written'}`
  return `${read} (if it was there from the start, judge with ${option(passing)})`
}

/** The position from which the writes can explain a value. A list or a set may have been written element by element. */
function writtenFrom({ invokedAt }: KeyWrites, value: Value): number {
  const positionOf = (written: Value): number => invokedAt.get(valueKey(written)) ?? Infinity
  if (!isList(value)) return positionOf(value)
  const ofElements = value.reduce<number>((latest, element) => Math.max(latest, positionOf(element)), 0)
  return Math.min(positionOf(value), ofElements)
}

const nameOf = (key: Value): string => (typeof key === 'string' ? key : valueKey(key))
const isEmpty = (value: Value): boolean => value === null || (Array.isArray(value) && value.length === 0)

function indexWrites(operations: readonly Operation[], history: History): ReadonlyMap<string, KeyWrites> {
  const byKey = new Map<string, KeyWrites>()
  for (const operation of operations)
    for (const { isRead, key, value } of accessesOf(operation, history)) {
      if (isRead) continue
      const writes = byKey.getOrInsertComputed(nameOf(key), () => ({ acknowledgedAt: Infinity, invokedAt: new Map() }))
      if (operation.status === 'ok') writes.acknowledgedAt = Math.min(writes.acknowledgedAt, operation.completed!)
      writes.invokedAt.getOrInsertComputed(valueKey(value), () => operation.invoked)
    }
  return byKey
}

function rowsAsReads(rows: Value): Step[] {
  const pairs: readonly Value[] = isList(rows) ? rows : isRecord(rows) ? Object.entries(rows) : []
  return pairs.filter(isList).map(([key = null, value = null]) => ['r', key, value])
}

/** Any operation that is not a read is taken to write its argument. */
function accessesOf(operation: Operation, history: History): readonly KeyAccess[] {
  const { f, key = null, input, output = null, status, invoked, completed = invoked } = operation
  const isOk = status === 'ok'
  const steps = isOk ? output : attemptedSteps(input, history[completed]!.value)
  if (isTransaction(steps) && steps.length > 0)
    return steps
      .flatMap((step) => (step[0] === 'rp' ? rowsAsReads(step[2]) : [step]))
      .map((step) => ({ isRead: accessTypeOf(step) === 'read', key: step[1], value: step[2] ?? null }))
      .filter(({ isRead }) => isOk || !isRead)
  if (READS.includes(f)) return isOk ? [{ isRead: true, key, value: output }] : []
  if (f !== 'cas' || !Array.isArray(input)) return [{ isRead: false, key, value: input }]
  if (isRefusedSwap(output)) return []
  const write = { isRead: false, key, value: input[1] ?? null }
  return isOk ? [{ isRead: true, key, value: input[0] ?? null }, write] : [write]
}
