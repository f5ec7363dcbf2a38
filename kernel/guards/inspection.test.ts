import { inspect } from 'node:util'
import { List, Map, Range, Record, Set } from 'immutable'
import { expect, test } from 'vitest'
import { installGuards } from './run-guarded.js'
import { trapUnknownReads } from './unknown-fields.js'

installGuards()
const printed = (value: unknown): string => inspect(value, { breakLength: Infinity, compact: true })

test('a state is printed as its fields, at any depth', () => {
  const state = Record({ term: 41, log: List([Record({ acks: Map({ a: Set([1]) }) })()]) })()
  expect(printed(state)).toBe("Record { term: 41, log: List [ Record { acks: Map(1) { 'a' => Set(1) { 1 } } } ] }")
})

test('a plain object inside a collection keeps its fields, and an endless Seq ends', () => {
  expect(printed(List([{ id: 1 }]))).toBe('List [ { id: 1 } ]')
  expect(printed(Range(0, Infinity))).toMatch(/^List \[ 0, 1, .* more items \]$/)
})

test('the computed members of a view are printed as their values', () => {
  const view = trapUnknownReads({
    get time() {
      return 3
    },
  })
  expect(printed(view)).toBe('{ time: 3 }')
})
