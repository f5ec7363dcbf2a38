import * as fc from 'fast-check'
import { expect, test } from 'vitest'
import { forAll } from './experiment.js'
import { experiments } from './index.js'

test('an exception is a bug, not a counterexample', () => {
  const broken = forAll('anything', fc.nat(), () => {
    throw new Error('broken')
  })
  expect(() => broken(1)).toThrow('broken')
})

test('a measurement depends only on the seed', () => {
  const measure = experiments['hash-nulls']
  expect(measure(1)).toEqual(measure(1))
  expect(measure(1)).not.toEqual(measure(2))
})

test.each([
  ['salted-too-few-copies', [1, 1]],
  ['retry-other-order', [2, 1]],
  ['z-order-unshuffled', [2, 1]],
] as const)('the counterexample of %s is shrunk to %j rows with plain keys', (name, sizes) => {
  const inputs = experiments[name](1).exhibit!.tables.slice(0, 2)
  expect(inputs.map(({ rows }) => rows.length)).toEqual(sizes)
  for (const [, key] of inputs.flatMap(({ rows }) => rows)) expect(key).toMatch(/^'[a-d]'$/)
})

test('shrinking keeps the NULL key that a counterexample needs', () => {
  const [orders, customers] = experiments['salted-concat-ws'](1).exhibit!.tables
  expect([orders!.rows, customers!.rows]).toEqual([[['o1', 'NULL']], [['c1', 'NULL']]])
})
