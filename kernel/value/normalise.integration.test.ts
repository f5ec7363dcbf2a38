import * as fc from 'fast-check'
import { is, List, Map, Record, Set } from 'immutable'
import { expect, test } from 'vitest'
import { canonicalText, toJson } from '../base/json.js'
import { normaliseValue } from './normalise.js'

const Pair = Record({ left: null as unknown, right: null as unknown })

/** A value, and a value equal to it that was built in another order. */
const references: fc.Arbitrary<readonly [unknown, unknown]> = fc.letrec<{ value: readonly [unknown, unknown] }>(
  (tie) => {
    const many = fc.array(tie('value'), { maxLength: 12 })
    const lefts = (pairs: readonly (readonly [unknown, unknown])[]) => pairs.map(([left]) => left)
    const rights = (pairs: readonly (readonly [unknown, unknown])[]) => pairs.map(([, right]) => right)
    return {
      value: fc.oneof(
        { depthSize: 'small' },
        fc
          .oneof(fc.integer({ min: -20, max: 20 }), fc.string({ maxLength: 3 }), fc.boolean(), fc.constant(null))
          .map((x) => [x, x] as const),
        many.map((pairs) => [Set(lefts(pairs)), Set(rights(pairs).reverse())] as const),
        many.map((pairs) => [List(lefts(pairs)), List(rights(pairs))] as const),
        fc
          .tuple(tie('value'), tie('value'))
          .map(([[a, b], [c, d]]) => [Pair({ left: a, right: c }), Pair({ right: d, left: b })] as const),
        // Keys must be unique, or the later of two equal keys would win.
        fc
          .uniqueArray(fc.tuple(tie('value'), fc.nat()), {
            maxLength: 12,
            selector: ([[key]]) => canonicalText(toJson(key)),
          })
          .map(
            (entries) =>
              [
                Map(entries.map(([[key], n]) => [key, n])),
                Map(entries.map(([[, key], n]) => [key, n] as const).reverse()),
              ] as const,
          ),
      ),
    }
  },
).value

test('normalisation changes only the iteration order, and makes it the same for equal values', async () => {
  await fc.assert(
    fc.property(references, ([left, right]) => {
      expect(is(left, right)).toBe(true)
      expect(is(normaliseValue(left), left)).toBe(true)
      expect(JSON.stringify(normaliseValue(left))).toBe(JSON.stringify(normaliseValue(right)))
      expect(toJson(normaliseValue(left))).toEqual(toJson(left))
    }),
    { seed: 5, numRuns: 100 },
  )
})

test('equal values have equal JSON text, and different values different text', async () => {
  await fc.assert(
    fc.property(references, references, ([left, right], [other]) => {
      const text = (value: unknown) => canonicalText(toJson(value))
      expect(text(left)).toBe(text(right))
      expect(text(left) === text(other)).toBe(is(left, other))
    }),
    { seed: 5, numRuns: 100 },
  )
})

test('plain objects list their fields by name, the type first', () => {
  expect(Object.keys(normaliseValue({ to: 1, type: 'x', at: { b: 1, a: 2 }, gone: undefined }))).toEqual([
    'type',
    'at',
    'to',
  ])
  expect(JSON.stringify(normaliseValue({ list: [{ b: 1, a: 2 }] }))).toBe('{"list":[{"a":2,"b":1}]}')
})

test('a large collection gets the order that filling it by content gives, even if hashes collide', async () => {
  // The first four strings have one hash.
  const keys = ['AaAa', 'AaBB', 'BBAa', 'BBBB', ...'abcdefghijklmnopqrstuvwxyz']
  const property = fc.property(fc.shuffledSubarray(keys), fc.subarray(keys, { maxLength: 6 }), (added, removed) => {
    const expected = [...Set(added.filter((key) => !removed.includes(key)).sort())]
    expect([...normaliseValue(Set(added).subtract(removed))]).toEqual(expected)
    expect([...normaliseValue(Map(added.map((key) => [key, 0])).deleteAll(removed)).keys()]).toEqual(expected)
  })
  await fc.assert(property, { seed: 1, numRuns: 60 })
})

test('a large collection is not copied, unless one of its parts is', () => {
  const numbers = Array.from({ length: 20 }, (_, i) => i)
  const map = Map<unknown, unknown>(numbers.map((i) => [i, i]))
  expect(normaliseValue(map)).toBe(map)
  const nested = [map.set(Set([2, 1]), Set([2, 1])), Set<unknown>(numbers).add(Set([2, 1]))]
  for (const collection of nested) expect(String(normaliseValue(collection))).not.toContain('Set { 2, 1 }')
})
