import { describe, expect, test } from 'vitest'
import { type StateLimits, stateLimitOf, type WorkCounts } from './state-limit.js'

const calling = (calls: number) => ({ countCalls: () => calls })

describe('the extended search of a machine', () => {
  const limits = { states: 200_000, extendedStates: 2_000_000 }
  const limitAt = (states: number, levels: readonly number[], calls = 1_000) =>
    stateLimitOf(limits, { states, levels }, calling(calls))

  test('has all its states while they are cached and its levels widen slowly, or narrow', () => {
    expect(limitAt(200_000, [26_000, 36_000, 46_000])).toBe(2_000_000)
    expect(limitAt(1_500_000, [90_000, 80_000, 70_000])).toBe(2_000_000)
  })

  test('ends where its levels show that they cannot suffice, but never before the usual limit', () => {
    expect(limitAt(150_000, [20_000, 40_000, 80_000])).toBe(200_000)
    expect(limitAt(1_100_000, [90_000, 91_000, 92_000])).toBe(1_100_000)
  })

  test('gets few more states if each calls an action', () => {
    expect(limitAt(200_000, [9_000, 8_000, 7_000], 2_000_000 - 15)).toBe(210_000)
  })
})

test('a limit on calls ends a search where it stands, and counts the levels of a chain', () => {
  const limits = { states: 1_000_000, callsMax: 1_000 }
  expect(stateLimitOf(limits, { states: 500, levels: [1, 499] }, calling(900))).toBe(1_000_000)
  expect(stateLimitOf(limits, { states: 500, levels: [1, 499] }, calling(1_100))).toBe(500)
  expect(stateLimitOf(limits, { states: 500, levels: Array(500).fill(1) }, calling(900))).toBe(500)
})

describe('a budget of states', () => {
  const limitAt = (counts: WorkCounts, limits: StateLimits = { states: 200_000 }) =>
    stateLimitOf(limits, { states: 50_000, levels: [1, 49_999] }, counts)
  const costly = [
    calling(3_000_000),
    { countInFlightMax: () => 5_000 },
    { countValueWork: () => 300_000 },
    { countInFlightMax: () => 300, listsNetwork: () => true },
  ]

  test('is whole for an ordinary model, however small it is', () => {
    expect(limitAt({ ...calling(1_000_000), countInFlightMax: () => 200, countValueWork: () => 1_000 })).toBe(200_000)
    expect(stateLimitOf({ states: 2_000 }, { states: 900, levels: [1, 899] }, calling(90_000))).toBe(2_000)
  })

  test('ends early after many calls, many messages in flight, or large values', () => {
    expect(costly.map((counts) => limitAt(counts))).toEqual(costly.map(() => 50_000))
  })

  test('differs from a number of states that the user asked for, and from no limit', () => {
    for (const counts of costly) {
      expect(limitAt(counts, { states: 200_000, isExact: true })).toBe(200_000)
      expect(limitAt(counts, {})).toBeGreaterThan(2 ** 31)
    }
  })
})
