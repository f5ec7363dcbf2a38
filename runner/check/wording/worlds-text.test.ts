import { expect, test } from 'vitest'
import { twoPhaseCommit } from '../../../models/two-phase-commit/index.js'
import type { TargetOutcome } from '../target-outcome.js'
import { worldNeeds } from './worlds-text.js'

function needsOf(smallest: object, timeouts: number): string[] {
  const steps = Array.from({ length: timeouts }, () => ({ event: { type: 'timeout' } }))
  const counterexamples = new Map([['a property', { steps, property: { kind: 'always' } }]])
  const outcome = { target: { protocol: twoPhaseCommit }, world: { smallest }, counterexamples }
  return worldNeeds(outcome as unknown as TargetOutcome)
}

test('a world needs only the timeouts that its counterexample uses', () => {
  expect(needsOf({ timeouts: 13 }, 9)).toEqual(['9 timeouts'])
  expect(needsOf({ timeouts: 13 }, 1)).toEqual([])
})

test('another number is needed whatever the timeouts', () => {
  expect(needsOf({ participants: 6, timeouts: 6 }, 1)).toEqual(['6 participants'])
})
