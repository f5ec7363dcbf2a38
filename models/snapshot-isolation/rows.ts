/**
 * Transactions on a table with integer keys: range reads and inserts. The database stores a row as a list of one
 * element, under its key as a string, so versions and conflicts work as they do for lists.
 */
import { type List, type Map, Range, Record, Set } from 'immutable'
import { type Access, validateTransactions } from '../shared/list-append.js'

/** `rp` reads the rows with keys from `low` to `high`, inclusive, and completes with their `[key, value]` pairs. */
export type RowAccess =
  readonly ['rp', readonly ['keys', low: number, high: number], null] | readonly ['insert', number, number]

export type Steps = readonly (Access | RowAccess)[]

export const readRange = (low: number, high: number): RowAccess => ['rp', ['keys', low, high], null]
export const insertRow = (key: number, value: number): RowAccess => ['insert', key, value]

/** The rows that exist, by key. */
export type Rows = Map<string, List<number>>

/** A step that reads from `key` to `lastKey`; `value` is `null` until it has an answer. */
export const RangeRead = Record({ f: 'rp' as const, key: '', lastKey: '', value: null as Rows | null })
export type RangeRead = ReturnType<typeof RangeRead>

/** A read set lists every key of a range, so ranges must be small. */
const RANGE_KEYS_MAX = 100

/** Every key of a range, whether or not it has a row. */
export const keysOfRange = ({ key, lastKey }: { readonly key: string; readonly lastKey: string }): Set<string> =>
  Set(Range(Number(key), Number(lastKey) + 1).map(String))

export const rowsToJson = (rows: Rows): number[][] =>
  rows
    .toArray()
    .map(([key, row]) => [Number(key), row.last()!])
    .sort(([a], [b]) => a! - b!)

const isRowStep = (step: unknown): step is readonly unknown[] =>
  Array.isArray(step) && (step[0] === 'rp' || step[0] === 'insert')

function isWellFormed(step: unknown): boolean {
  if (!isRowStep(step)) return false
  const [f, target, value = null] = step
  if (f === 'insert') return Number.isSafeInteger(target) && typeof value === 'number'
  if (value !== null || !Array.isArray(target) || target.length !== 3 || target[0] !== 'keys') return false
  const [, low, high] = target
  return Number.isSafeInteger(low) && Number.isSafeInteger(high) && low <= high && high - low < RANGE_KEYS_MAX
}

/** The `flaw` validator of `clients`. A history is either of lists or of rows, so the two kinds of step do not mix. */
export function validateSteps(clients: readonly (readonly unknown[])[]): string | undefined {
  const transactions = clients.flat()
  if (!transactions.flat().some(isRowStep)) return validateTransactions(clients)
  const odd = transactions.find((steps) => !Array.isArray(steps) || !steps.every(isWellFormed))
  if (odd !== undefined)
    return (
      `only transactions such as [["rp",["keys",1,2],null],["insert",1,10]], with integer keys and at most ` +
      `${RANGE_KEYS_MAX} in a range, got ${JSON.stringify(odd)}`
    )
  const keys = (transactions as Steps[]).flat().flatMap(([f, key]) => (f === 'insert' ? [key] : []))
  const twice = keys.find((key, i) => keys.indexOf(key) < i)
  return twice === undefined ? undefined : `transactions that insert each key once, got ${twice} twice`
}
