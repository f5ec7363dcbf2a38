import { describe, expect, test } from 'vitest'
import { scaleBudgets, scaleToStart } from './background-budgets.js'

const plan = (changes = {}) =>
  ({
    runs: 100,
    searchStates: 20_000,
    proofStates: 400_000,
    guided: { steps: 10_000, isRequested: false },
    defaults: { runs: true, states: true },
    ...changes,
  }) as never

describe('the budgets of a simulation with background work', () => {
  test('fall in proportion for runs, and with the square for searches', () => {
    expect(scaleBudgets(plan(), 2)).toMatchObject({
      runs: 50,
      searchStates: 5_000,
      proofStates: 100_000,
      guided: { steps: 2_500 },
    })
  })

  test('keep thirty runs, and leave out a search that is shorter than a run', () => {
    expect(scaleBudgets(plan(), 20)).toMatchObject({ runs: 30, searchStates: 0, proofStates: 1_000, guided: undefined })
  })

  test('stay as the user gave them', () => {
    const given = { defaults: { runs: false, states: false }, guided: { steps: 10_000, isRequested: true } }
    expect(scaleBudgets(plan(given), 20)).toMatchObject({
      runs: 100,
      searchStates: 20_000,
      proofStates: 400_000,
      guided: given.guided,
    })
  })
})

test('a large service keeps its runs, and its searches shrink in proportion', () => {
  expect(scaleToStart(plan(), 10)).toMatchObject({
    runs: 100,
    searchStates: 2_000,
    guided: { steps: 1_000 },
    window: 1,
  })
  expect(scaleToStart(plan({ window: 4, defaults: { runs: false, states: false } }), 10)).toMatchObject({
    searchStates: 20_000,
    window: 4,
  })
})

test('costly runs divide the default number of runs, but not one that the user gave', () => {
  expect(scaleToStart(plan(), 10, 3).runs).toBe(34)
  expect(scaleToStart(plan({ defaults: { runs: false, states: true } }), 10, 3).runs).toBe(100)
})
