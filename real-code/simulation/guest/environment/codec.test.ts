import { deepStrictEqual } from 'node:assert'
import * as fc from 'fast-check'
import { expect, test } from 'vitest'
import { decodeValue, encodeValue } from './codec.js'

const transmit = (value: unknown) => decodeValue(JSON.parse(JSON.stringify(encodeValue(value, 'message'))))

test('any supported value arrives unchanged', async () => {
  const values = fc.anything({
    key: fc.oneof(fc.constantFrom('$type', 'value', '__proto__', 'toString', 'toJSON'), fc.string()),
    withBigInt: true,
    withMap: true,
    withNullPrototype: true,
    withSet: true,
    withTypedArray: true,
    maxDepth: 3,
  })
  await fc.assert(
    fc.property(values, (value) => deepStrictEqual(transmit(value), value)),
    { numRuns: 300 },
  )
})

test.each([
  [[undefined, -0, Number.NaN, -Infinity, { absent: undefined }, new Date(5), '\ud800']],
  [[Buffer.from('abc').subarray(1), new Uint16Array([1, 2, 3]).subarray(1), new Uint8Array([1]).buffer]],
  [Object.assign(new RangeError('outer', { cause: new Error('inner') }), { code: 'E_RANGE', limit: 5n })],
  [new AggregateError([new TypeError('first')], 'all failed')],
])('%o arrives unchanged', (value) => {
  deepStrictEqual(transmit(value), value)
})

test('an invalid date stays invalid', () => {
  expect((transmit(new Date(Number.NaN)) as Date).getTime()).toBeNaN()
})

test('an error of a custom class keeps its name, its fields and its built-in base class', () => {
  class Conflict extends TypeError {
    override readonly name = 'Conflict'
    readonly status = 409
  }
  const copy = transmit(new Conflict('taken'))
  expect(copy).toBeInstanceOf(TypeError)
  expect(copy).toMatchObject({ name: 'Conflict', message: 'taken', status: 409 })
})

const cycle: { next?: object } = {}
cycle.next = [cycle]

test.each([
  [{ 'on done': [() => {}] }, 'message["on done"][0] is a function'],
  [new Map([['a', { id: Symbol() }]]), 'message.values()[0].id is a symbol'],
  [{ total: new (class Money {})() }, 'message.total is an instance of Money'],
  [{ reply: Promise.resolve() }, 'message.reply is an instance of Promise'],
  [new (class Registry extends Map {})(), 'message is an instance of Registry'],
  [Object.assign(new Set(), { owner: 1 }), 'message is a Set with properties of its own'],
  [Array(2), 'message is an array with holes'],
  [{ [Symbol('tag')]: 1 }, 'message is an object with the key Symbol(tag)'],
  [cycle, 'message.next[0] is a circular reference'],
])('refuses %o', (value, message) => {
  expect(() => transmit(value)).toThrow(message)
})
