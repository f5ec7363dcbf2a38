import * as fc from 'fast-check'
import { expect, test } from 'vitest'
import { comparableText, pack, unpack } from './values.js'

const values = fc.anything({
  withBigInt: true,
  withMap: true,
  withSet: true,
  withTypedArray: true,
  key: fc.constantFrom('a', 'b', 'c d'),
  values: [
    fc.string(),
    fc.integer(),
    fc.boolean(),
    fc.constantFrom(null, undefined, Number.NaN, Infinity, 2 ** 60, new Date(5), Buffer.from('ab')),
  ],
})

test('a value arrives as it was sent', async () => {
  await fc.assert(
    fc.property(values, (value) => void expect(unpack(pack(value, 'value'))).toStrictEqual(value)),
    { seed: 1, numRuns: 500 },
  )
})

test('the order of keys and members does not count, and that of a list does', () => {
  expect(comparableText({ a: new Set([1, 2]), b: 1 })).toBe(comparableText({ b: 1, a: new Set([2, 1]) }))
  expect(comparableText([1, 2])).not.toBe(comparableText([2, 1]))
})

test('values that JSON would confuse are told apart', () => {
  const confused = [
    new Map([['a', 1]]),
    new Map([['a', 2]]),
    new Set([1]),
    {},
    null,
    undefined,
    Number.NaN,
    '1',
    1,
    Uint8Array.of(1),
    [1].values(),
  ]
  expect(new Set(confused.map(comparableText)).size).toBe(confused.length)
})

test('a value that may hide its content is refused, since all such values would look equal', () => {
  class Text {
    #text = 'a'
    length = this.#text.length
  }
  expect(() => comparableText({ text: new Text() })).toThrow('got an instance of Text')
  expect(() => comparableText([() => 1])).toThrow('got a function')
  expect(() => comparableText({ text: Promise.resolve('a') })).toThrow('got an instance of Promise')
})
