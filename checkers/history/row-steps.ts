/** Reads the steps `insert`, `delete` and `rp`, and the operation `init`. */
import { isList, isRecord, sameValue, showValue, type Value, valueKey } from '../../kernel/base/index.js'
import { HistoryError } from './error.js'
import type { Operation } from './operation.js'
import { isLargeInteger, isPredicate, LARGE_INTEGER_HINT, PREDICATE_FORMS, type RowPredicate } from './predicates.js'
import { accessTypeOf, isStep, type Step } from './steps.js'
import type { Access } from './transactions.js'

/**
 * One step of a transaction, whose operation has a list of steps as its value. The invocation has nil in place of each
 * result. `rp` is a predicate read: it returns every matching row, as `[key, value]` pairs or as an object.
 */
export type TransactionStep =
  | readonly ['r' | 'w' | 'append' | 'insert', key: Value, value: Value]
  | readonly ['delete', key: Value]
  | readonly ['rp', RowPredicate, rows: readonly (readonly [Value, Value])[] | Readonly<Record<string, Value>> | null]

/** @throws HistoryError at `position` for a step whose meaning would have to be guessed */
export function accessOfStep(step: Step, isOk: boolean, position: number): Access {
  const [name, key, value = null] = step
  const type = accessTypeOf(step)
  const refuse = (expected: string, hint?: string) => {
    const got = showValue(step.map((part) => part ?? null))
    return new HistoryError({ position, expected, got, ...(hint === undefined ? {} : { hint }) })
  }
  const opaque = opaqueTypeIn(step)
  if (opaque !== undefined)
    throw new HistoryError({
      position,
      expected: `numbers, strings, booleans, arrays and plain objects in the step ${name}`,
      got: `an object of type ${opaque}`,
      hint: 'convert it first: [...map], date.toISOString(), await promise',
    })
  if (name === 'delete' && value !== null) throw refuse('["delete", key], after a read if the row was returned')
  if (name === 'insert' && value === null && isOk) throw refuse('an inserted value other than nil, which means no row')
  if (name === 'insert' || name === 'delete') return { type, key, value, statement: name }
  if (name !== 'rp') return type === 'read' && !isOk ? { type, key } : { type, key, value }
  const predicate = key === true ? 'true' : key
  if (!isPredicate(predicate))
    throw refuse(
      `a predicate: ${PREDICATE_FORMS}`,
      wordsOf(predicate).some(isLargeInteger) ? LARGE_INTEGER_HINT : undefined,
    )
  if (!isOk) return { type, key: predicate }
  if (!isRecord(value) && !isPairs(value))
    throw refuse('the rows of a predicate read: [key, value] pairs, a map, or []')
  return { type, key: predicate, value }
}

/** Finds a built-in object without fields, such as a `Map` or a `Date`. It would be read as `{}`, whatever it holds. */
function opaqueTypeIn(value: unknown): string | undefined {
  if (typeof value !== 'object' || value === null || ArrayBuffer.isView(value)) return undefined
  const parts: readonly unknown[] = Array.isArray(value) ? value : Object.values(value)
  for (const part of parts) {
    const type = opaqueTypeIn(part)
    if (type !== undefined) return type
  }
  if (parts.length > 0 || Array.isArray(value)) return undefined
  const type = Object.prototype.toString.call(value).slice('[object '.length, -1)
  return type === 'Object' ? undefined : type
}

export type KeyedRow = readonly [key: Value, value: Value]

const isPairs = (rows: Value): rows is readonly KeyedRow[] =>
  isList(rows) && rows.every((row) => isList(row) && row.length === 2)

export const hasRepeatedKey = (rows: readonly KeyedRow[]): boolean =>
  rows.length > 1 && new Set(rows.map(([key]) => (typeof key === 'number' ? key : valueKey(key)))).size < rows.length

/** Whether a value can be the contents of a table. Unlike the result of a query, those have each key once. */
export const isRows = (rows: Value): boolean => isRecord(rows) || (isPairs(rows) && !hasRepeatedKey(rows))

/**
 * Returns the rows of a query if their keys are field names, so that "1" may stand for the key 1. No object can hold
 * a JSON map that repeats a field, so the reader turns that into pairs of names.
 */
export function rowsByFieldName(rows: Value | undefined): readonly (readonly [string, Value])[] | undefined {
  if (!isList(rows)) return isRecord(rows) ? Object.entries(rows) : undefined
  const pairs = rows as readonly (readonly [string, Value])[]
  return pairs.every(([key]) => typeof key === 'string') && hasRepeatedKey(pairs) ? pairs : undefined
}

/**
 * Returns the key ranges in which an indeterminate transaction may have made writes that the history does not show: a
 * completion could have added them after a predicate read, or filled in a placeholder.
 */
export function unknownWritesOf(input: Value, accesses: readonly Access[]): readonly RowPredicate[] {
  if (isList(input) && input.length === 0) return ['true']
  return accesses.flatMap(({ type, key, value, statement }): RowPredicate[] => {
    if (type === 'predicate-read') return [key as RowPredicate]
    if (type === 'read') return []
    if (key === null) return ['true']
    return value === null && statement !== 'delete' ? [['keys', key, key]] : []
  })
}

export const isInit = (f: Value, value: Value): boolean =>
  f === 'init' && (isRecord(value) || (isList(value) && !value.some(isStep) && isRows(value)))

/**
 * Returns the rows of Elle's `init` operation, as an object.
 * @throws HistoryError unless it succeeded before any other operation began
 */
export function initialRowsOf(operations: readonly Operation[]): Value | undefined {
  const init = operations.findLast(({ f, input }) => isInit(f, input))
  if (init === undefined) return undefined
  const { index, status, input, invoked, completed = invoked } = init
  if (index > 0 || status !== 'ok' || completed > (operations[1]?.invoked ?? Infinity))
    throw new HistoryError({
      position: invoked,
      expected: 'one init operation, which succeeds before any transaction begins',
      got: status === 'ok' ? 'one that another operation precedes or overlaps' : `one that ended as ${status}`,
    })
  const rows = isInit('init', init.output ?? null) ? init.output! : input
  const [declared, found] = [rowsAsRecord(input), rowsAsRecord(rows)]
  if (!sameValue(declared, {}) && !sameValue(declared, found))
    throw new HistoryError({
      position: completed,
      expected: `the rows that init was invoked with, ${showValue(declared)}`,
      got: showValue(found),
    })
  return found
}

export function rowsAsRecord(rows: Value): Value {
  if (!isList(rows)) return rows
  const pairs = rows as readonly (readonly [Value, Value])[]
  return Object.fromEntries(pairs.map(([key, value]) => [typeof key === 'string' ? key : valueKey(key), value]))
}

const UNSUPPORTED: readonly (readonly [feature: string, names: RegExp])[] = [
  ['aggregates', /^(count|sum|avg|min|max|aggregate|exists|distinct|group([-_ ]?by)?)$/i],
  ['joins', /^(\w+[-_ ])?join$/i],
  ['limits', /^(limit|offset|top|first)$/i],
]

/** Returns the SQL feature that a transaction's step uses and no checker supports: `aggregates`, `joins` or `limits`. */
export function unsupportedFeatureOf(step: Value): string | undefined {
  if (!isList(step)) return undefined
  const [name = null, predicate = null, rows = null, ...options] = step
  if (name === 'rp' && typeof rows === 'number') return 'aggregates'
  const words = name === 'rp' ? [isPredicate(predicate) ? null : predicate, options].flatMap(wordsOf) : [String(name)]
  return UNSUPPORTED.find(([, names]) => words.some((word) => names.test(word)))?.[0]
}

function wordsOf(value: Value): string[] {
  if (typeof value === 'string') return [value]
  if (isList(value)) return value.flatMap(wordsOf)
  return isRecord(value) ? Object.keys(value) : []
}
