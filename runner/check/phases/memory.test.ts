import { expect, test } from 'vitest'
import type { CheckState } from '../check-state.js'
import { phaseMemory } from './memory.js'

const counter = () => phaseMemory(() => ({ runs: 0 }))

test('a phase finds its value again in the same check, and shares it with no other check or phase', () => {
  const [state, restarted] = [{} as CheckState, {} as CheckState]
  const [own, other] = [counter(), counter()]
  own(state).runs += 5
  expect([own(state).runs, own(restarted).runs, other(state).runs]).toEqual([5, 0, 0])
})
