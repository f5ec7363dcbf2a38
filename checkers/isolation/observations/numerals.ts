/** Detects a number that is also written as a string, as SQL drivers do for large integer types. */
import { isList, isRecord } from '../../../kernel/base/index.js'
import { HistoryError, showValue, type Value } from '../../history/index.js'
import { comparisonsOf, isLargeInteger, type RowPredicate } from '../../history/predicates.js'
import { type KeyedRow, rowsByFieldName } from '../../history/row-steps.js'
import type { TransactionHistory } from './observations.js'

/** Whether a value is a number written as a string, also with padding: a SQL decimal arrives as "10.50". */
export const isNumeral = (value: Value): boolean =>
  typeof value === 'string' && /^-?\d+(\.\d+)?(e[+-]\d+)?$/.test(value) && !isLargeInteger(value)

/** Returns the length of a string of digits, or else 0. Strings of one length are in the order of their numbers. */
export const digitCountOf = (value: Value): number =>
  typeof value === 'string' && /^\d+$/.test(value) ? value.length : 0

type Visit = (what: 'key' | 'value', item: Value | undefined, position: number) => void

/**
 * A predicate would tell 1 from "1", and so miss rows without any sign of it.
 * @throws HistoryError; `position` is the transaction index
 */
export function expectConsistentNumbers(history: TransactionHistory): void {
  const numerals = { key: new Map<Value, Value>(), value: new Map<Value, Value>() }
  visitItems(history, (what, item = null) => {
    if (isNumeral(item)) numerals[what].set(Number(item), item)
  })
  if (numerals.key.size + numerals.value.size === 0) return
  visitItems(history, (what, item = null, position) => {
    if (!numerals[what].has(item)) return
    const got = `the ${what}s ${showValue(item)} and ${showValue(numerals[what].get(item)!)}`
    throw new HistoryError({ position, expected: `each ${what} to be always a number or always a string`, got })
  })
}

function visitItems({ initial, transactions }: TransactionHistory, visit: Visit): void {
  for (const value of isRecord(initial) ? Object.values(initial) : [initial]) visit('value', value, 0)
  for (const [position, { accesses }] of transactions.entries()) {
    const visitRow = (key: Value | undefined, value: Value | undefined) => {
      visit('key', key, position)
      visit('value', value, position)
    }
    for (const { type, key, value } of accesses) {
      if (type !== 'predicate-read') {
        visitRow(key, value)
        continue
      }
      for (const [name, operand] of comparisonsOf(key as RowPredicate)) if (name === '=') visitRow(undefined, operand)
      const named = rowsByFieldName(value)
      if (named !== undefined) for (const [, each] of named) visitRow(undefined, each)
      else if (isList(value)) for (const row of value as readonly KeyedRow[]) visitRow(...row)
    }
  }
}
