import { Map, Record, Set } from 'immutable'
import { expect, test } from 'vitest'
import { randomSource } from '../../../test/protocols/runs.js'
import {
  countDistinct,
  ERROR_PERCENT,
  mergeSketches,
  SKETCH_SIZE,
  SketchBuilder,
  sketchOf,
  thresholdOf,
} from './distinct.js'
import { Fingerprints, toUint53 } from './fingerprint.js'

/** Fingerprints of the numbers `from` to `to - 1`. */
const numbers = (from: number, to: number): number[] => {
  const fingerprints = new Fingerprints()
  return Array.from({ length: to - from }, (_, i) => {
    const { a, b } = fingerprints.of(from + i)
    return toUint53(a, b)
  })
}

test('the count is exact below the sketch size, and ignores duplicates', () => {
  for (const n of [0, 1, 2, 1000, SKETCH_SIZE - 1])
    expect(countDistinct(sketchOf([...numbers(0, n), ...numbers(0, n)]))).toEqual({ count: n, isEstimate: false })
})

test('larger counts are estimates within the stated error', () => {
  for (const [from, n] of [
    [0, SKETCH_SIZE + 1000],
    [1e6, 50_000],
    [5e6, 200_000],
    [9e6, 400_000],
  ] as const) {
    const { count, isEstimate } = countDistinct(sketchOf(numbers(from, from + n)))
    expect(isEstimate).toBe(true)
    expect((Math.abs(count - n) / n) * 100).toBeLessThan(ERROR_PERCENT)
  }
})

test('a streamed sketch equals the sketch of the whole list, for any order and threshold', () => {
  const all = numbers(0, 60_000)
  const whole = sketchOf(all)
  const builder = new SketchBuilder()
  for (const fingerprint of [...all].reverse()) for (let i = 0; i < 2; i++) builder.add(fingerprint)
  expect(builder.sketch()).toEqual(whole)
  // Values above the threshold of another sketch can be skipped.
  const [first, rest] = [sketchOf(all.slice(0, 40_000)), new SketchBuilder()]
  rest.reset(thresholdOf(first))
  for (const fingerprint of all.slice(40_000)) rest.add(fingerprint)
  expect(rest.sketch().length).toBeLessThan(SKETCH_SIZE)
  expect(mergeSketches(first, rest.sketch())).toEqual(whole)
  builder.reset()
  expect(builder.sketch()).toEqual(sketchOf([]))
})

test('sketches of parts merge to the sketch of the whole, in any order', () => {
  const all = numbers(0, 30_000)
  const parts = [all.slice(0, 12_000), all.slice(10_000, 20_000), all.slice(15_000), []].map(sketchOf)
  for (let seed = 0; seed < 5; seed++) {
    const { nextInt } = randomSource(seed)
    const shuffled = [...parts].sort(() => nextInt(0, 1) * 2 - 1)
    expect(shuffled.reduce(mergeSketches)).toEqual(sketchOf(all))
  }
})

test('fingerprints depend on content, not on construction order', () => {
  const fingerprints = new Fingerprints()
  const text = (value: unknown) => JSON.stringify(fingerprints.of(value))
  const [Point, Other] = [Record({ x: 0, y: 0 }), Record({ y: 0, x: 0 })]
  const different = [
    null,
    true,
    false,
    0,
    1,
    -1,
    0.5,
    2 ** 40,
    2 ** 41,
    '',
    '0',
    'ab',
    'ba',
    Set([1, 2]),
    Set([1, 3]),
    Set(),
    Map([[1, 2]]),
    Map([[2, 1]]),
    Map(),
    Point({ x: 1, y: 2 }),
    Point({ x: 2, y: 1 }),
    Point({ x: 1, y: 1 }),
    Point({ x: 2, y: 2 }),
    ...[...'acegikmoqs'].map((letter) => letter.repeat(7)),
  ].map(text)
  expect(new globalThis.Set(different).size).toBe(different.length)
  expect(text(Set(['a', 'b', 'c']))).toBe(text(Set(['c', 'a', 'b'])))
  expect(text(Map([...'abc'].map((key) => [key, 1] as const)))).toBe(
    text(Map([...'cab'].map((key) => [key, 1] as const))),
  )
  expect(text(Point({ x: 1 }))).toBe(text(Other({ x: 1 })))
  expect(text(-0)).toBe(text(0))
})
