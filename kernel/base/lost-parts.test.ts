/// <reference lib="esnext.temporal" />
import * as fc from 'fast-check'
import { Map as ImmutableMap, Set as ImmutableSet, List, OrderedMap, Record } from 'immutable'
import { expect, test } from 'vitest'
import { findLostPart, lostByStringify, lostByToJson } from './lost-parts.js'

class Wallet {
  readonly owner = 'ann'
  #balance = 5
  balance = (): number => this.#balance
}
class Order {
  readonly id = 1
  describe(): string {
    return `#${this.id}`
  }
}
class Ack {}

test('among plain data, Maps, Sets and big integers, a loss is found exactly if JSON changes the value', async () => {
  const leaves = [fc.string(), fc.integer(), fc.constantFrom(null, true, Number.NaN, Infinity, 1n)]
  const values = fc.anything({ withMap: true, withSet: true, values: leaves, key: fc.constantFrom('a', 'b') })
  const { isDeepStrictEqual } = process.getBuiltinModule('node:util')
  const agree = (value: unknown): void => {
    const text = JSON.stringify(value, (_, part) => (typeof part === 'bigint' ? null : part))
    const isKept = isDeepStrictEqual(JSON.parse(text), value)
    for (const rule of [lostByStringify, lostByToJson])
      expect(findLostPart(value, 'value', rule) === undefined).toBe(isKept)
  }
  await fc.assert(fc.property(values, agree), { seed: 1, numRuns: 300 })
})

test.each<[unknown, string]>([
  [{ lease: Temporal.Duration.from('PT30S') }, 'config.lease is a Temporal.Duration'],
  [{ rules: [{ 'not before': new Date(0) }] }, 'config.rules[0]["not before"] is a Date'],
  [Record({ names: ImmutableMap({ a: /x/ }) })(), 'config.names.a is a RegExp'],
  [{ backoff: List([() => 1]) }, 'config.backoff[0] is a function'],
  [{ order: OrderedMap({ b: 1, a: 2 }) }, 'config.order is an OrderedMap'],
  [{ order: new Order() }, 'config.order is an Order'],
  [{ list: [undefined] }, 'config.list[0] is undefined'],
])('toJson loses a part of %o', (value, loss) => {
  expect(findLostPart(value, 'config', lostByToJson)).toBe(loss)
})

test('toJson keeps the collections of Immutable, and an undefined field counts as absent', () => {
  const value = { a: Record({ b: ImmutableMap([[List([1]), ImmutableSet('c')]]) })(), d: undefined }
  expect(findLostPart(value, 'config', lostByToJson)).toBeUndefined()
})

test('JSON.stringify loses an object that hides its content, and keeps one that shows it', () => {
  const lossOf = (part: unknown) => findLostPart({ part }, 'body', lostByStringify)
  const cycle: unknown[] = []
  cycle.push(cycle)
  for (const part of [
    /a/,
    new Error('a'),
    new URLSearchParams('a=1'),
    [1].values(),
    Uint8Array.of(1),
    List([new Set()]),
    cycle,
  ])
    expect(lossOf(part)).toMatch(/^body\.part\S* is an? /)
  expect(lossOf(new Wallet())).toBe('body.part is a Wallet')
  for (const part of [new Order(), new Ack(), new Date(0), Temporal.Duration.from('PT1S'), List([1])])
    expect(lossOf(part)).toBeUndefined()
})
