import { describe, expect, test } from 'vitest'
import { stateLimitOf } from './state-limit.js'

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
