/** fast-check's own runner is the reference. */
import * as fc from 'fast-check'
import { expect, test } from 'vitest'
import { runDetails } from '../../test/searches/run-details.js'
import { drawValues, findDraw } from './index.js'

const lists = fc.array(fc.integer(), { maxLength: 20 })
const SEEDS = [0, 1, -5, 2 ** 31 + 7, 2 ** 40 + 3]

test.each(SEEDS)('seed %i gives the values of fast-check, from any start', async (seed) => {
  const expected = await fc.sample(lists, { seed, numRuns: 1_100 })
  expect(drawValues(lists, { seed, count: 1_100 })).toEqual(expected)
  expect(drawValues(lists, { seed, start: 990, count: 20 })).toEqual(expected.slice(990, 1_010))
})

test('batches give the same values in any order, also between those of another seed', () => {
  const all = [7, 8].map((seed) => drawValues(lists, { seed, count: 60 }))
  for (const [which, start] of [
    [0, 10],
    [0, 30],
    [0, 5],
    [0, 30],
    [1, 40],
    [0, 50],
    [1, 0],
  ] as const)
    expect(drawValues(lists, { seed: 7 + which, start, count: 10 })).toEqual(all[which]!.slice(start, start + 10))
})

test.each(SEEDS)('seed %i fails and shrinks as in fast-check', async (seed) => {
  const fails = (list: number[]) => list.filter((each) => each > 1_000).length > 3
  const expected = await runDetails(
    fc.property(lists, (list) => !fails(list)),
    { seed },
  )
  const found = findDraw(lists, { seed, count: 100 }, fails)!
  expect(found.index).toBe(expected.numRuns - 1)
  expect(found.shrink(fails)).toEqual({ value: expected.counterexample![0], shrinks: expected.numShrinks })
})

test('an error is not taken for a failure, and the global settings are restored after it', () => {
  const settings = fc.readConfigureGlobal()
  const throws = () => {
    throw new Error('own')
  }
  expect(() => findDraw(lists, { seed: 1, count: 1 }, throws)).toThrow('own')
  expect(fc.readConfigureGlobal()).toBe(settings)
  expect(findDraw(lists, { seed: 1, count: 50 }, () => false)).toBeUndefined()
})
