/** The keys of a register history with their versions, indexed for predicate reads. */
import { initialOf, isList, isRecord } from '../../../kernel/base/index.js'
import { Numbering } from '../../../kernel/base/integers/index.js'
import { HistoryError, showValue, type Value, valueKey } from '../../history/index.js'
import {
  comparisonsOf,
  coversKey,
  isLargeInteger,
  LARGE_INTEGER_HINT,
  matchesRow,
  predicateText,
  type RowPredicate,
} from '../../history/predicates.js'
import { type KeyedRow, rowsByFieldName } from '../../history/row-steps.js'
import { digitCountOf, isNumeral } from './numerals.js'
import type { TransactionHistory } from './observations.js'

type Ordered = number | string

export class KeyIndex {
  readonly keys = new Numbering<Value>()
  /** Number of versions that `matchingKeys` has tested. */
  tested = 0
  /** Per key id: its initial value and all values that were not certainly rolled back. */
  readonly #versions: Value[][] = []
  readonly #sorted = new Map<string, Ordered[]>()
  readonly #byValue = new Map<string, number[]>()
  /** Whether all keys and range bounds in the steps are strings. */
  readonly #hasOnlyTextKeys: boolean
  readonly #numberKey: Value | undefined
  readonly #numeralKey: Value | undefined
  readonly #largeKey: Value | undefined
  /** Set if every key is a list or an object. */
  readonly #compoundKey: Value | undefined
  readonly #digitCounts: ReadonlySet<number>

  constructor(private readonly history: TransactionHistory) {
    const names = new Set(isRecord(history.initial) ? Object.keys(history.initial) : [])
    const boundTypes = new Set<string>()
    for (const { status, accesses } of history.transactions) {
      for (const { type, key, value } of accesses) {
        if (type !== 'predicate-read') {
          const id = this.#add(key)
          if (type === 'write' && status !== 'aborted') this.#versions[id]!.push(value ?? null)
          continue
        }
        for (const [name, low] of comparisonsOf(key as RowPredicate)) if (name === 'keys') boundTypes.add(typeof low)
        const named = rowsByFieldName(value)
        if (named !== undefined) for (const [name] of named) names.add(name)
        else if (isList(value)) for (const row of value) this.#add((row as KeyedRow)[0])
      }
    }
    const types = new Set([...boundTypes, ...this.keys.values.map((key) => typeof key)])
    this.#hasOnlyTextKeys = types.size === 1 && types.has('string')
    for (const name of names) this.#add(this.#keyNamed(name))
    this.#numberKey = this.keys.values.find((key) => typeof key === 'number')
    this.#numeralKey = this.keys.values.find(isNumeral)
    this.#largeKey = this.keys.values.find(isLargeInteger)
    this.#compoundKey = this.keys.values.every((key) => typeof key === 'object') ? this.keys.values[0] : undefined
    this.#digitCounts = new Set(this.keys.values.map(digitCountOf))
  }

  #add(key: Value): number {
    const id = this.keys.of(key)
    this.#versions[id] ??= [initialOf(this.history.initial, key) ?? null]
    return id
  }

  /** Objects have only string keys, so the field "1" may stand for the key 1. */
  #keyNamed(name: string): Value {
    if (this.#hasOnlyTextKeys || this.keys.find(name) !== undefined) return name
    try {
      const key = JSON.parse(name) as Value
      return key !== null && typeof key !== 'string' && valueKey(key) === name ? key : name
    } catch {
      return name
    }
  }

  rowsOf(result: Value): readonly KeyedRow[] {
    const named = rowsByFieldName(result)
    return named?.map(([name, value]) => [this.#keyNamed(name), value]) ?? (result as readonly KeyedRow[])
  }

  /**
   * Returns the ids of the keys that have a matching version.
   * @throws HistoryError at `position` if a comparison would fail only because of a type, such as a number written as a string
   */
  matchingKeys(predicate: RowPredicate, position: number): readonly number[] {
    const comparisons = comparisonsOf(predicate)
    for (const [name, low, high = low] of comparisons) {
      if (name !== 'keys') continue
      this.#expectComparable(low, position)
      if (low !== high) this.#expectNumericOrder([low, high], position)
    }
    const equality = comparisons.find(([name]) => name === '=')
    const isArithmetic = comparisons.some(([name]) => name === 'mod')
    const ids = equality === undefined ? this.coveredKeys(predicate) : this.#keysWithValue(equality[1])
    return ids.filter((id) => {
      const [key, versions] = [this.keys.values[id]!, this.#versions[id]!]
      this.tested += versions.length
      const text = isArithmetic ? versions.find((value) => value !== null && typeof value !== 'number') : undefined
      if (text !== undefined)
        throw new HistoryError({
          position,
          expected: `numbers as values, for the predicate ${predicateText(predicate)}`,
          got: `${showValue(text)} at key ${showValue(key)}`,
        })
      return versions.some((value) => matchesRow(predicate, key, value))
    })
  }

  /** Returns the ids of the keys within a predicate's key ranges. O(log keys + result). */
  coveredKeys(predicate: RowPredicate): readonly number[] {
    const range = comparisonsOf(predicate).findLast((comparison) => comparison[0] === 'keys')
    if (range === undefined) return [...this.#versions.keys()]
    const [, low, high] = range
    const keys = typeof low === 'number' || typeof low === 'string' ? this.#between(low, high as Ordered) : [low]
    return keys.flatMap((key) => (coversKey(predicate, key) ? (this.keys.find(key) ?? []) : []))
  }

  #between(low: Ordered, high: Ordered): readonly Value[] {
    const sorted = this.#sorted.getOrInsertComputed(typeof low, () =>
      (this.keys.values.filter((key) => typeof key === typeof low) as Ordered[]).sort((a, b) => (a < b ? -1 : 1)),
    )
    let [first, end] = [0, sorted.length]
    while (first < end) {
      const middle = (first + end) >> 1
      if (sorted[middle]! < low) first = middle + 1
      else end = middle
    }
    while (end < sorted.length && sorted[end]! <= high) end += 1
    return sorted.slice(first, end)
  }

  #expectComparable(bound: Value, position: number): void {
    if (typeof bound === 'object') return
    const mistyped = typeof bound === 'number' ? this.#numeralKey : isNumeral(bound) ? this.#numberKey : undefined
    const key = mistyped ?? this.#compoundKey
    if (key === undefined) return
    throw new HistoryError({
      position,
      expected: 'keys and the bounds of key ranges to be both numbers or both strings',
      got: `the bound ${showValue(bound)} and the key ${showValue(key)}`,
    })
  }

  /** A range of numbers would silently miss rows if large integers, which are text, sort differently as text. */
  #expectNumericOrder(bounds: readonly Value[], position: number): void {
    const large = bounds.find(isLargeInteger) ?? this.#largeKey
    if (large === undefined) return
    if (!bounds.every((bound) => typeof bound === 'number' || isNumeral(bound) || isLargeInteger(bound))) return
    const counts = new Set([...this.#digitCounts, ...bounds.map(digitCountOf)])
    if (counts.size === 1 && !counts.has(0)) return
    throw new HistoryError({
      position,
      expected:
        'large integers in key ranges only if all keys and bounds are positive and have the same number of digits',
      got: String(large),
      hint: LARGE_INTEGER_HINT,
    })
  }

  #keysWithValue(value: Value): readonly number[] {
    if (this.#byValue.size === 0)
      for (const [id, versions] of this.#versions.entries())
        for (const name of new Set(versions.map(valueKey))) this.#byValue.getOrInsertComputed(name, () => []).push(id)
    return this.#byValue.get(valueKey(value)) ?? []
  }
}
