import { expect, test } from 'vitest'
import { kafkaPartition, rangePartition, ringOf, sparkPartition, tokenOwner } from './partitioners.js'

test('for a negative hash, Kafka drops the sign bit and Spark takes the positive remainder', () => {
  expect(kafkaPartition('foobar', 50)).toBe((2 ** 31 - 790332482) % 50)
  expect(sparkPartition('ABC', 200)).toBe(200 - (757602832 % 200))
  expect(sparkPartition(null, 200)).toBe(42)
})

test('a range includes its split key, and keys compare as strings', () => {
  expect([null, '', 'Z', ' z', 'g', 'm', 'n', 'z'].map((key) => rangePartition(key, ['g', 'n']))).toEqual([
    0, 0, 0, 0, 1, 1, 2, 2,
  ])
})

test('a token belongs to the first node at or after it on the ring', () => {
  const ring = ringOf(1, 5, 3)
  expect(ring).toHaveLength(15)
  for (const [i, { token, node }] of ring.entries()) {
    expect(tokenOwner(token, ring)).toBe(node)
    expect(tokenOwner(token + 1n, ring)).toBe(ring[(i + 1) % ring.length]!.node)
  }
})
